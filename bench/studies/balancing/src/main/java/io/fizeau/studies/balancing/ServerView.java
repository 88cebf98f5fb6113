package io.fizeau.studies.balancing;

/** A client's view of the servers. */
public interface ServerView {
    /** Returns the number of servers. */
    int count();

    /** Returns whether the server can be selected. This is true for at least one server. */
    boolean isUp(int server);

    /** Returns the number of this client's outstanding requests at the server. The count may be stale. */
    int outstanding(int server);
}

package io.fizeau.bench.suite.balance;

import io.fizeau.core.settings.Option;
import io.fizeau.core.settings.Settings;
import java.util.List;

/**
 * Decides which server gets a request. Found by {@link java.util.ServiceLoader}.
 *
 * @implSpec Immutable and thread-safe, with a public constructor without parameters that does nothing.
 */
public interface BalancingPolicy {
    /** {@return the name for the parameter {@code policy}} */
    String name();

    /** {@return the options that a user can give, as in {@code hedged?budget=10%}} */
    default List<Option<?>> options() {
        return List.of();
    }

    /**
     * Makes what decides for one client.
     *
     * @param settings values for {@link #options()}.
     * @param seed the same choices for the same seed.
     */
    Chooser newChooser(Settings settings, long seed);

    /** What a client knows of the servers. */
    interface Servers {
        /** {@return how many there are} */
        int count();

        /** {@return whether a server can be chosen} At least one can. */
        boolean isUp(int server);

        /** {@return the client's own requests to a server that are not answered yet, as far as it knows} */
        int outstanding(int server);
    }

    /** Decides for one client. Used by one thread. On the steady path it allocates nothing. */
    interface Chooser {
        /** No copy. */
        long NEVER = Long.MAX_VALUE;

        /**
         * Chooses a server.
         *
         * @param servers the servers. For a copy, the one that has the request is not up.
         * @return the number of one that is up.
         */
        int choose(Servers servers);

        /** {@return after how many ns without an answer another server gets the last request too; {@link #NEVER} for no copy} */
        default long copyAfterNs() {
            return NEVER;
        }

        /** {@return whether a copy may leave now} Asked when it is due. */
        default boolean mayCopy() {
            return true;
        }

        /** {@return whether the first server that begins with a request ends its copies} */
        default boolean isTied() {
            return false;
        }

        /**
         * Learns from an answer.
         *
         * @param tookNs the time since the request left.
         */
        default void onAnswer(final long tookNs) {}
    }
}

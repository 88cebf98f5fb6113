package io.fizeau.transports.link;

/**
 * The one-way path from one cluster node to another.
 *
 * @param senderId the ID of the sending node, from 0.
 * @param receiverId the ID of the receiving node, from 0.
 */
public record NodePath(int senderId, int receiverId) {
    static NodePath parse(final String text) {
        final String[] ids = text.split(">", 2);
        return new NodePath(Integer.parseInt(ids[0]), Integer.parseInt(ids[1]));
    }

    String text() {
        return senderId + ">" + receiverId;
    }
}

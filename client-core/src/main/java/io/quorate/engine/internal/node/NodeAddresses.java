package io.quorate.engine.internal.node;

import org.jspecify.annotations.Nullable;

/**
 * The two addresses that may lead to a member: its own from the ring state, and the seed that the user gave. The seed
 * may be the name of a whole service, which leads to another node next time; or a tunnel, which is the only way there.
 * So a node that cannot be reached tries them in turn.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class NodeAddresses {

    /** The address from the ring state; null until known. */
    private volatile @Nullable String own;

    /** The address that the user gave, if it differs from the member's own and that has not led to it yet. */
    private volatile @Nullable String seed;

    /** Records the address that the ring state has for the member that was dialled. */
    void identify(final String dialled, final String told) {
        if (!dialled.equals(told)) {
            seed = dialled;
        }
        own = told;
    }

    boolean isIdentified() {
        return own != null;
    }

    boolean isOwn(final String address) {
        return address.equals(own);
    }

    boolean isSeed(final String address) {
        return address.equals(seed);
    }

    /** Records that an address has led to the member. If it is the member's own, the seed is not needed any more. */
    void arrivedAt(final String dialled) {
        if (!isSeed(dialled)) {
            seed = null;
        }
    }

    /** The address to try after one that led nowhere, or null. {@code members} is 0 while there is no ring. */
    @Nullable
    String otherThan(final String dialled, final int members) {
        final String users = seed;
        final String told = own;
        if (users == null || told == null || members == 0) {
            return null;
        }
        if (!dialled.equals(users)) {
            return users;
        }
        // A lone node's own address, such as localhost:7000, may lead to another cluster from here, and no member would
        // object.
        return members == 1 ? null : told;
    }
}

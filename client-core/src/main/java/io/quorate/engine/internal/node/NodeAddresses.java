package io.quorate.engine.internal.node;

import org.jspecify.annotations.Nullable;

/**
 * The two addresses that may lead to a member: its own from the ring state, and a seed at which it has answered. The seed
 * may be the name of a whole service, which leads to another node next time; or a tunnel, which is the only way there.
 * So a node that cannot be reached tries them in turn, until its own address has worked once.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class NodeAddresses {

    /** The address from the ring state; null until known. */
    private volatile @Nullable String own;

    /** The address that the user gave, if it differs from the member's own and that has not led to it yet. */
    private volatile @Nullable String seed;

    /** The seed at which the node was dialled before its name was known. */
    private volatile @Nullable String first;

    private volatile boolean hasArrived;
    private volatile boolean hasOwnWorked;

    /** Records the address that the ring state has for the member that was dialled. */
    void identify(final String dialled, final String told) {
        if (own == null && !dialled.equals(told)) {
            first = dialled;
            seed = dialled;
        }
        own = told;
    }

    /** Records a seed at which the member has answered. Returns false if that is known, or not needed. */
    boolean offer(final String address) {
        if (hasOwnWorked || own == null || isOwn(address) || address.equals(seed)) {
            return false;
        }
        seed = address;
        return true;
    }

    boolean isIdentified() {
        return own != null;
    }

    boolean isOwn(final String address) {
        return address.equals(own);
    }

    boolean isFirstSeed(final String address) {
        return address.equals(first) && !isOwn(address);
    }

    /** Records that an address has led to the member. If it is the member's own, and that is certain, the seed is not needed any more. */
    void arrivedAt(final String dialled, final boolean isCertain) {
        hasArrived = true;
        if (isCertain) {
            hasOwnWorked |= isOwn(dialled);
            seed = hasOwnWorked || own == null ? null : dialled;
        }
    }

    boolean hasArrived() {
        return hasArrived;
    }

    boolean hasOwnWorked() {
        return hasOwnWorked;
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

package io.quorate.quorum.internal;

import io.quorate.transport.ReplicaRequest;

/**
 * The actions that a state machine requests. One implementation serves production and simulation, another exhaustive search.
 *
 * <p><b>Guarantee required of the implementation.</b> No call re-enters the machine before the machine has returned.
 */
public interface Effects {

    /**
     * Sends a request to a replica. Exactly one reply or failure event with the same replica and attempt follows, even if nothing could be sent.
     *
     * @param replica index in the preference list
     * @param attempt number that the event returns
     * @param kind one of the kinds of {@link io.quorate.transport.ReplicaRequest}
     * @param deadlineNs latest instant for the event
     */
    void send(int replica, int attempt, byte kind, long deadlineNs);

    /**
     * Like {@link #send} with attempt 0 for each replica, as the first sends of an operation.
     *
     * @param n the number of replicas
     * @param kind of the requests
     * @param versionMask the replicas that get a {@link ReplicaRequest#READ_VERSION} instead
     * @param deadlineNs of all of them
     */
    default void sendFirst(final int n, final byte kind, final int versionMask, final long deadlineNs) {
        for (int i = 0; i < n; i++) {
            send(i, 0, (versionMask & 1 << i) == 0 ? kind : ReplicaRequest.READ_VERSION, deadlineNs);
        }
    }

    /**
     * Whether the retry budget allows a retry now. The budget limits the retries of all operations together, which would otherwise multiply the
     * load on overloaded nodes.
     *
     * @return false if the retry has to wait
     */
    default boolean mayRepeat() {
        return true;
    }

    /**
     * Whether a retry may exceed the budget, because its node has stopped failing. Otherwise the retries that one fault
     * has left would wait for first sends, which blocked callers never make.
     *
     * @param replica index in the preference list
     * @return true if the retry is sent now
     */
    default boolean hasRecovered(final int replica) {
        return false;
    }

    /**
     * {@return whether a request or its answer can be lost while the connection lasts}
     *
     * @param replica index in the preference list
     */
    default boolean mayLose(final int replica) {
        return true;
    }

    /** Whether a send to a replica may have reached it twice. */
    default boolean mayHaveDuplicated(final int replica) {
        return true;
    }

    /**
     * {@return false if a replica whose answer is an attempt timeout late is known to be only busy}
     *
     * @param replica index in the preference list
     */
    default boolean isSilent(final int replica) {
        return true;
    }

    /**
     * Counts a replica's silence against its node's health. Its sends continue.
     *
     * @param replica index in the preference list
     */
    default void noteSilence(final int replica) {}

    /**
     * Asks for the failure events of a silent replica's sends now, instead of at their deadlines.
     *
     * @param replica index in the preference list
     */
    default void endSends(final int replica) {}

    /**
     * Tells that the replicas which a get has asked are late, and asks whether it may hedge: ask the others too. A
     * budget limits the hedges of all gets together, because replicas are also late when all of them are overloaded.
     *
     * @param isLastChance whether the get would risk its deadline otherwise. It then hedges whatever the answer is, unless it awaits
     *     a large value: further copies of that help only if another replica is faster
     * @return false if the hedge has to wait
     */
    default boolean mayHedge(final boolean isLastChance) {
        return true;
    }

    /**
     * Requests a tick. The earliest request wins, and every tick clears all earlier requests.
     *
     * @param atNs instant on the driver's clock
     */
    void wakeAt(long atNs);

    /** {@return false if an overload leaves a write that has read its version too little time, so that its store would end in doubt} */
    default boolean hasTimeToStore() {
        return true;
    }

    /**
     * Gives the operation a version, through {@link Write#version}. It is unique for this writer and above the given timestamp.
     *
     * @param aboveTimestamp newest timestamp that the operation has seen
     * @param nodeWallMs latest wall clock that a node has reported, 0 if none has
     * @return false, with no effect, if the clocks differ too much for a version that the nodes would accept
     */
    boolean stamp(long aboveTimestamp, long nodeWallMs);

    /**
     * Decides the operation: the caller gets its answer. Called exactly once.
     *
     * @param decision one of the constants of {@link Decision}
     */
    void decide(int decision);

    /**
     * Tells that no send is outstanding. Called exactly once, after {@link #decide}; model checks verify that. The
     * engine asks {@link OperationState#isRetired} instead, because it may reuse a slot only after the machine has
     * returned.
     */
    default void retire() {}
}

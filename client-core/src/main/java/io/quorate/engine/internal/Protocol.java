package io.quorate.engine.internal;

import io.quorate.quorum.internal.GetMachine;
import io.quorate.quorum.internal.PutMachine;
import io.quorate.quorum.internal.QuorumMachine;
import java.util.function.IntBinaryOperator;

/**
 * The state machines of an engine, and how many replicas confirm a get. Clients use {@link #QUORATE}. Simulations replace it with faulty
 * protocols, to prove that their checkers find the errors.
 *
 * <p><b>Threads.</b> Immutable; its parts must be too. <b>Allocation.</b> None.
 *
 * @param get runs gets
 * @param put runs puts and deletes that have their version
 * @param readingPut runs those that read the newest version first
 * @param confirmCount maps n and R to the number of replicas that must hold a get's result
 */
public record Protocol(QuorumMachine get, QuorumMachine put, QuorumMachine readingPut, IntBinaryOperator confirmCount) {

    /** The protocol of every client: C = max(R, n-R+1) replicas hold a get's result, so that every later get sees it. */
    public static final Protocol QUORATE = new Protocol(
            GetMachine.INSTANCE,
            PutMachine.STAMPED,
            PutMachine.READING,
            (replicas, readQuorum) -> Math.max(readQuorum, replicas - readQuorum + 1));
}

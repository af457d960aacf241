package io.quorate.quorum.internal.atomic;

import io.quorate.error.QuorateException;
import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;

/** What a {@link KeyMachine} asks of its driver. No call re-enters the machine. */
public interface KeyEffects {

    long NEEDS_PREPARE = -1;

    /** Begins a phase. Its result follows by the deadline; that of an earlier phase never does. */
    void begin(Phase phase, long deadlineNs);

    /** Sends a phase beside the current one. Nobody needs its result. */
    void send(Phase phase, long deadlineNs);

    /** Whether the key's replicas let rivals queue. */
    boolean hasQueue();

    /** Requests a call of {@link KeyMachine#proceed}. The earliest request wins, and the call clears it. */
    void wakeAt(long atNs);

    /** Makes a ballot that no client has had, above a timestamp unless that is too far in the future. */
    Version newBallot(long aboveTimestamp);

    /** Makes a ballot that no client has had, so much earlier than {@link #newBallot} would. It has another writer id. */
    Version newEarlierBallot(long aboveTimestamp, long earlierNs);

    /** Makes a ballot from the present microsecond, so that it beats a write of the same millisecond without having seen it. */
    Version newPreciseBallot();

    /** When a TTL starts by the replicas' recent clocks, if a set with this ballot may skip its prepare; otherwise {@link #NEEDS_PREPARE}. */
    long startMsOfShortSet(Version ballot);

    /**
     * Whether the client still makes ballots as the writer of this one. It becomes another writer whenever it leaves an
     * operation in doubt, so that lineages keep the attempts of that operation.
     */
    boolean isCurrentWriter(Version ballot);

    long nowNs();

    long wallMs();

    long random();

    /** How long a phase usually takes: a read for a {@link Reader}, and a write for a {@link Proposer}. */
    long roundTripNs();

    void succeed(Proposal proposal, Verdict verdict);

    void fail(Proposal proposal, Reason reason, @Nullable QuorateException error);

    /** Hands a get to the key's {@link Proposer}. */
    void propose(Proposal get);

    /** Hands a get back to a {@link Reader}. */
    void read(Proposal get);

    /** Whether the key had a value when this client last used it. Only a hint. */
    boolean hadValue();

    /** Why an operation has failed. */
    enum Reason {
        /** A phase has failed, with an error. */
        REPLICAS,
        /** Its time is up. The error, if there is one, is that of the last phase that has failed. */
        DEADLINE,
        /** So many other changes have followed its attempt that the state no longer says whether that has applied. */
        OVERTAKEN,
        /** The client's ballots are now below that of its short set, which could then apply after its success. */
        CLOCK_SET_BACK,
        /** The key's state is no envelope that this client can read. */
        UNREADABLE
    }
}

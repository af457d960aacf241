package io.quorate.node;

import io.quorate.node.internal.store.BallotFloor;
import io.quorate.node.internal.store.DueRecords;
import io.quorate.node.internal.store.InFlight;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.transport.PrepareCondition;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaReply;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.internal.fields.ShareMarks;
import io.quorate.transport.internal.fields.TurnFields;
import io.quorate.version.Version;
import io.quorate.version.Versions;
import java.lang.invoke.VarHandle;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one request for an atomic key: it stores or reads one of the key's two records, and <b>then</b> reads the other.
 * That order is all that consensus needs of a replica; there is no lock across the records.
 *
 * <p>A conditional prepare begins as a read. If the state meets its condition, it starts over as a prepare. If that meets a higher
 * promise, it starts over as a read, because the client takes every other reply for one.
 *
 * <p><b>Threads.</b> Each step runs on the thread that has answered the one before. But the step after a store goes to the request's event loop,
 * since an engine has only one thread that writes. A request in a turn stays there, in the engine's order, which a shared sync relies on.
 */
final class AtomicExchange implements ReplySink, Runnable {

    private static final Logger LOG = LoggerFactory.getLogger(AtomicExchange.class);
    private static final byte[] NO_VALUE = {};
    private static final int MAX_INSPECTED_BYTES = 4 << 10;
    private static final int MAX_KEPT_BYTES = 2 * MAX_INSPECTED_BYTES;

    /** The buffers for one record at a time. */
    record Step(NodeRequest request, NodeReply reply) {}

    private final StorageEngine engine;
    private final BallotFloor floor;
    private final DueRecords due;
    private final ContestedKeys contested;
    private final NodeReply answer;
    private final @Nullable PrepareCondition condition;
    private final long timestamp;
    private final long writerId;
    private final byte[] key;
    private final long keyHash;
    private final boolean isShortSet;
    private final boolean isTombstone;
    private final NodeRequest step;
    private final NodeReply stepReply;
    private byte kind;
    private boolean hasCheckedCondition;
    private boolean isSecondStep;
    private int purgeCount;
    private boolean isOldWrite;

    /** Of the state that a set has replaced, if a client may have kept that as a base; otherwise 0. */
    private long replacedBaseTimestamp;

    /** Null unless its write is in flight. */
    private InFlight.@Nullable Group writing;

    /** Empty for a promise or a tombstone. */
    private final byte[] written;

    /** Null unless the key has a queue. */
    private @Nullable TurnRequest turn;

    /** Null unless it is the read of a client that may not write, and has yet to see the state. */
    private @Nullable ReaderExpiry expiry;

    /** Copies what it needs of a request that the node has checked. */
    AtomicExchange(
            final StorageEngine engine,
            final BallotFloor floor,
            final DueRecords due,
            final ContestedKeys contested,
            final ReplicaRequest request,
            final NodeReply answer) {
        this.engine = engine;
        this.floor = floor;
        this.due = due;
        this.contested = contested;
        this.answer = answer;
        this.step = answer.atomicStep().request();
        this.stepReply = answer.atomicStep().reply();
        final boolean isQueued = request.kind() == ReplicaRequest.QUEUED_PREPARE;
        this.kind = isQueued ? ReplicaRequest.PREPARE : request.kind();
        this.timestamp = request.timestamp();
        this.writerId = isQueued ? TurnFields.ballotOf(request.writerId()) : request.writerId();
        this.condition = PrepareCondition.of(request);
        this.key = new byte[request.keyLength()];
        request.bytes().get(request.keyOffset(), key);
        this.keyHash = BallotFloor.hashOf(key);
        this.isShortSet = (request.flags() & ReplicaRequest.FLAG_UNPREPARED) != 0;
        this.isTombstone = kind != ReplicaRequest.ACCEPT || (request.flags() & ReplicaRequest.FLAG_TOMBSTONE) != 0;
        this.purgeCount = floor.purgeCount(keyHash);
        this.written = request.valueLength() == 0 ? NO_VALUE : ShareMarks.copyOfState(request);
    }

    byte[] key() {
        return key;
    }

    long keyHash() {
        return keyHash;
    }

    /** Lets a read write the expiry of the state that it finds. */
    void expireBy(final ReaderExpiry rule) {
        expiry = rule;
    }

    void start() {
        if (kind == ReplicaRequest.READ_PAIR) {
            readState();
        } else if (kind == ReplicaRequest.PREPARE) {
            promise();
        } else if (isShortSet && contested.refuses(keyHash, isOrderedSet(written), floor.wallMs())) {
            fail(
                    ReplicaListener.REFUSED,
                    ReplicaListener.CODE_UNSUPPORTED,
                    "others use the key, so a set must take its turn");
        } else {
            store(AtomicNames.stateOf(key));
        }
    }

    /** Its end goes through the queue, also after a fault. */
    void startFor(final TurnRequest request) {
        turn = request;
        try {
            start();
        } catch (final Throwable e) {
            onFault(e);
        }
    }

    /** For a conditional prepare that must not promise. */
    void startAsRead() {
        hasCheckedCondition = true;
        start();
    }

    private void readState() {
        read(ReplicaRequest.READ, AtomicNames.stateOf(key));
    }

    private void promise() {
        store(AtomicNames.promiseOf(key));
    }

    private long storedWriterId() {
        return condition == null ? writerId : PrepareCondition.removeFrom(writerId);
    }

    private void store(final byte[] name) {
        step.begin(ReplicaRequest.STORE)
                .flags((isTombstone ? ReplicaRequest.FLAG_TOMBSTONE : 0)
                        | (inspectsReplaced() ? ReplicaRequest.FLAG_WANT_PREVIOUS : 0))
                .version(timestamp, storedWriterId())
                .keyAndValue(name, written);

        write(Reserve.NONE);
    }

    private void write(final Reserve reserve) {
        writing = floor.beginWrite();
        if (!isOldWrite && floor.isTooOld(timestamp)) {
            endWrite(false);
            onTooOld(reserve);
            return;
        }
        stepReply.begin(null, this, step);
        stepReply.allow(reserve);
        try {
            final StorageNode node = answer.node();
            if (kind == ReplicaRequest.ACCEPT && node != null) {
                stepReply.noteEndIn(node.feeds(), step);
            }
            if (node != null) {
                node.store().recentWrites().note();
            }
            engine.store(step, stepReply);
        } catch (final Throwable e) {
            onFault(e);
        }
    }

    /**
     * An old tombstone gets no vote, but lets the next read find the replicas in agreement. It must not replace a value,
     * which may have become chosen when the tombstone's promise was purged.
     */
    private void onTooOld(final Reserve reserve) {
        if (kind == ReplicaRequest.PREPARE || written.length > 0) {
            answerTooOld();
            return;
        }
        final Runnable refuse = () -> {
            endWrite(false);
            answerTooOld();
        };
        final Consumer<byte @Nullable []> writeUnlessLive = held -> {
            if (held == null
                    || held.length == 0
                    || (held[0] == AtomicStates.FORMAT && AtomicStates.valueLength(held) < 0)) {
                write(reserve);
            } else {
                refuse.run();
            }
        };
        final byte[] name = AtomicNames.stateOf(key);
        // Nothing may throw between this and the read: an old write that never ends would hold up every purge.
        floor.beginOldWrite();
        isOldWrite = true;
        AtomicReserve.read(engine, name, writeUnlessLive, refuse);
    }

    private void endWrite(final boolean mayBeStored) {
        if (isOldWrite) {
            isOldWrite = false;
            floor.endOldWrite();
        }
        final InFlight.Group group = writing;
        if (group == null) {
            return;
        }
        writing = null;
        group.leave();
        if (mayBeStored && written.length == 0) {
            due.noteTombstone(key, timestamp);
        } else if (mayBeStored) {
            due.noteState(key, written);
        }
    }

    private void read(final byte readKind, final byte[] name) {
        step.begin(readKind).key(name);
        stepReply.begin(null, this, step);
        engine.read(step, stepReply);
    }

    @Override
    public void onReply(final NodeReply reply) {
        // Nothing would bound the large values that stores have replaced, while they wait for their loops.
        final boolean mayWait = writing != null && turn == null && reply.valueLength() <= MAX_KEPT_BYTES;
        if (!mayWait || !answer.tryHandOver(this)) {
            run();
        }
    }

    /** Takes the engine's answer, and goes on. */
    @Override
    public void run() {
        final NodeReply reply = stepReply;
        try {
            if (expiry != null && beginsExpiry(expiry, reply)) {
                return;
            }
            // A store that was put off or repeated has lost its place in the engine's order.
            final boolean hasKeptItsPlace = !isOldWrite && reply.reserve() == Reserve.NONE;
            endWrite(true);
            if (turn != null && !isSecondStep) {
                turn.onStored(reply);
            }
            if (condition != null && !isSecondStep && startsOver(condition, reply)) {
                return;
            }
            final boolean wasSecondStep = isSecondStep;
            isSecondStep = true;
            // A prepare begins with the promise, the others end with it.
            if (wasSecondStep == (kind == ReplicaRequest.PREPARE)) {
                takeState(reply);
            } else {
                final boolean hasPromised = condition != null && kind == ReplicaRequest.PREPARE;
                answer.setHeld(ReplicaReply.STORED, reply.timestamp(), hasPromised ? writerId : reply.writerId());
            }
            final var promise = turn == null || !hasKeptItsPlace ? null : turn.promiseAfterStore();
            if (wasSecondStep) {
                finish();
            } else if (promise != null) {
                final var unused = promise.thenAccept(this::onPromiseAfterStore);
            } else {
                readTwin();
            }
        } catch (final Throwable e) {
            onFault(e);
        }
    }

    /** The read then starts over, so that it still takes the state before the promise. */
    private boolean beginsExpiry(final ReaderExpiry rule, final NodeReply state) {
        expiry = null;
        return state.result() == ReplicaReply.VALUE
                && rule.expires(key, state, () -> {
                    try {
                        readState();
                    } catch (final Throwable e) {
                        onFault(e);
                    }
                });
    }

    private void onPromiseAfterStore(final @Nullable Version promise) {
        try {
            if (promise == null) {
                readTwin();
                return;
            }
            answer.setHeld(ReplicaReply.STORED, promise.timestamp(), promise.writerId());
            finish();
        } catch (final Throwable e) {
            onFault(e);
        }
    }

    /** After the first step of a conditional prepare. */
    private boolean startsOver(final PrepareCondition wanted, final NodeReply reply) {
        if (!hasCheckedCondition) {
            hasCheckedCondition = true;
            // A ballot that cannot win would only disturb.
            if (wanted.holdsFor(reply, floor.wallMs())
                    && Long.compareUnsigned(reply.timestamp(), timestamp) < 0
                    && !floor.isTooOld(timestamp)) {
                kind = ReplicaRequest.PREPARE;
                promise();
                return true;
            }
        } else if (kind == ReplicaRequest.PREPARE
                && (reply.timestamp() != timestamp || reply.writerId() != storedWriterId())) {
            kind = ReplicaRequest.READ_PAIR;
            readState();
            return true;
        }
        return false;
    }

    private void onFault(final Throwable fault) {
        // First, since the rest needs memory, and every purge waits for the end of a write.
        endWrite(true);
        LOG.error("the storage engine failed on a request of kind {}", kind, fault);
        fail(ReplicaListener.MAYBE_APPLIED, ReplicaListener.CODE_NODE_FAULT, "the storage engine failed: " + fault);
    }

    private void readTwin() {
        // The write must be visible to other threads before the key's other record (state or promise) is read.
        VarHandle.fullFence();
        if (kind == ReplicaRequest.PREPARE) {
            readState();
        } else {
            read(ReplicaRequest.READ_VERSION, AtomicNames.promiseOf(key));
        }
    }

    private void takeState(final NodeReply reply) {
        if (kind == ReplicaRequest.ACCEPT) {
            replacedBaseTimestamp = hasReplacedABase(reply) ? reply.previousTimestamp() : 0;
            // The replaced value may be large, and the next step may wait for the disk.
            reply.trim(MAX_KEPT_BYTES);
            // Only its version matters, so a value need not be told from a tombstone.
            answer.setPrevious(ReplicaReply.TOMBSTONE, reply.timestamp(), reply.writerId());
        } else if (reply.result() == ReplicaReply.ABSENT) {
            answer.setPrevious(ReplicaReply.ABSENT, floor.get(), 0);
        } else if (kind == ReplicaRequest.PREPARE
                && reply.result() == ReplicaReply.TOMBSTONE
                && Long.compareUnsigned(reply.timestamp(), floor.get()) <= 0) {
            // It may have arrived late, after a newer one was purged. The client must not conclude that nothing has
            // followed it.
            final byte[] state = AtomicStates.forgottenUpTo(floor.get());
            answer.setPrevious(ReplicaReply.VALUE, reply.timestamp(), reply.writerId());
            answer.setValue(state, 0, state.length);
        } else {
            answer.setPrevious(reply.result(), reply.timestamp(), reply.writerId());
            answer.setValue(reply.bytes(), reply.valueOffset(), reply.valueLength());
        }
    }

    private void finish() {
        // Check the age again: a promise that outranks this ballot may have been purged meanwhile.
        if (kind != ReplicaRequest.READ_PAIR && floor.isTooOld(timestamp)) {
            answerTooOld();
        } else if (kind == ReplicaRequest.READ_PAIR && mayHaveMissedPromise()) {
            purgeCount = floor.purgeCount(keyHash);
            isSecondStep = false;
            answer.clear();
            readState();
        } else if (hasEndedRound()) {
            answer.setHeld(ReplicaReply.STORED, answer.timestamp(), answer.writerId() | AtomicStates.KEPT_BASE_MARK);
            complete();
        } else {
            if (kind != ReplicaRequest.READ_PAIR && !isOrderedSet(written)) {
                mindUnpromisedState();
            }
            complete();
        }
    }

    /** Whether a set has replaced the state of the latest round, whose client may go on without a prepare. */
    private boolean hasEndedRound() {
        return replacedBaseTimestamp != 0
                && replacedBaseTimestamp == answer.timestamp()
                && replacedBaseTimestamp != timestamp;
    }

    /** Clients keep no state that expires. A large set spares the copy of the old value, and goes by its own expiry. */
    private boolean hasReplacedABase(final NodeReply reply) {
        if (!isShortSet || reply.result() != ReplicaReply.STORED || reply.previous() != ReplicaReply.VALUE) {
            return false;
        }
        return inspectsReplaced()
                ? AtomicStates.hasLastingValue(reply)
                : AtomicStates.expiresAtMs(written) == AtomicStates.NEVER;
    }

    private boolean inspectsReplaced() {
        return isShortSet && written.length <= MAX_INSPECTED_BYTES;
    }

    /** It is above all that had finished before its call, so only a stored promise stands against it; see {@code ShortSet}. */
    private boolean isOrderedSet(final byte[] state) {
        return AtomicStates.isOfOrderedSet(state, timestamp, writerId);
    }

    /** A state implies the promise of its ballot, though a set has stored none. A prepare sees that from the state itself. */
    private void mindUnpromisedState() {
        final long stateTimestamp = answer.previousTimestamp();
        final long stateBallot = PrepareCondition.removeFrom(answer.previousWriterId());
        if (answer.previous() == ReplicaReply.ABSENT
                || Versions.compare(stateTimestamp, stateBallot, answer.timestamp(), answer.writerId()) <= 0) {
            return;
        }

        if (kind == ReplicaRequest.ACCEPT) {
            answer.setHeld(ReplicaReply.STORED, stateTimestamp, stateBallot);
        }
        if (isShortSet || Versions.compare(stateTimestamp, stateBallot, timestamp, writerId) <= 0) {
            return;
        }
        if (AtomicStates.isOfShortSet(written, timestamp)) {
            contested.addForGet(keyHash, floor.wallMs());
        } else {
            contested.addForRound(keyHash, floor.wallMs());
        }
    }

    /** Whether a promise against the state that it has read may have been purged since. */
    private boolean mayHaveMissedPromise() {
        return purgeCount != floor.purgeCount(keyHash) && Long.compareUnsigned(answer.timestamp(), floor.get()) <= 0;
    }

    /** Rejects a ballot that is too old. The floor stands in for all purged promises, so the reply looks like a higher promise. */
    private void answerTooOld() {
        answer.setOnlyPromise(floor.youngTimestampAbove(timestamp), -1);
        complete();
    }

    /** The state of a short set that comes without its flag is the write-back of a get, which has no other way to end. */
    private boolean isNewValue() {
        return AtomicStates.valueTimestamp(written) == timestamp
                && (isShortSet || !AtomicStates.isOfShortSet(written, timestamp));
    }

    @Override
    public void onFailure(final NodeReply reply, final int fate, final int code, final @Nullable String detail) {
        endWrite(fate == ReplicaListener.MAYBE_APPLIED);
        if (reply.lackedSpace() && reply.reserve() == Reserve.NONE) {
            AtomicReserve.choose(
                    engine, key, kind == ReplicaRequest.PREPARE ? null : written, isNewValue(), reserve -> {
                        if (reserve == Reserve.NONE) {
                            fail(fate, code, detail);
                        } else {
                            write(reserve);
                        }
                    });
            return;
        }
        fail(isSecondStep && kind == ReplicaRequest.ACCEPT ? ReplicaListener.MAYBE_APPLIED : fate, code, detail);
    }

    private void complete() {
        if (turn == null) {
            answer.complete();
        } else {
            turn.complete();
        }
    }

    private void fail(final int fate, final int code, final @Nullable String detail) {
        if (turn == null) {
            answer.fail(fate, code, detail);
        } else {
            turn.fail(fate, code, detail);
        }
    }
}

package io.quorate.node;

import io.quorate.node.internal.AnswerListener;
import io.quorate.node.internal.StepRunner;
import io.quorate.node.internal.memory.Lookup;
import io.quorate.node.internal.store.InFlight;
import io.quorate.transport.RefusalSink;
import io.quorate.transport.ReplicaListener;
import io.quorate.transport.ReplicaRequest;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.internal.fields.FeedFields;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A reusable reply of a {@link StorageNode}: the storage engine fills it, the caller reads it.
 *
 * <p><b>Threads.</b> Has one owner at a time: the caller of {@link StorageNode#handle}, then the node and its engine,
 * and the caller again from the call to the {@link ReplySink}. An engine that answers on another thread makes that call
 * after all its writes, which publishes them.
 *
 * <p><b>Allocation.</b> None once its buffer has grown to the largest value seen.
 *
 * <p><b>Errors.</b> Throws an {@link IllegalStateException} if it is answered twice, or used for a second request
 * before the first is answered.
 */
public final class NodeReply extends ReplyFields implements RefusalSink {
    private static final Logger LOG = LoggerFactory.getLogger(NodeReply.class);
    private static final ByteBuffer NO_BYTES = ByteBuffer.allocate(0);
    private static final byte[] NO_KEY = new byte[0];
    private static final int MAX_KEPT_STEP_BYTES = 2_048;

    /** Enough for most sessions and cache entries, whose reads would otherwise each allocate their size. */
    private static final int MAX_KEPT_STATE_BYTES = 16 << 10;

    private ByteBuffer buffer = NO_BYTES;
    private byte[] keyScratch = NO_KEY;
    private @Nullable Lookup lookup;
    private AtomicExchange.@Nullable Step atomicStep;

    private @Nullable StorageNode node;
    private @Nullable ReplySink sink;
    private @Nullable AnswerListener listener;
    private @Nullable NodeFrame frame;
    private boolean isOpen;
    private byte kind;
    private long startedNs;
    private long askedEpoch;
    private int askedRoster;
    private boolean stores;

    private Reserve reserve = Reserve.NONE;
    private boolean lackedSpace;

    private @Nullable ChangeFeeds feeds;
    private boolean isChange;

    /** A copy of the key that is being written; of length 0 if nobody subscribed when the write began. */
    private byte[] changedKey = NO_KEY;

    private int changedKeyLength;
    private InFlight.@Nullable Group writing;

    /** Creates an empty reply. */
    public NodeReply() {}

    /**
     * Copies a value into the reply. Called by engines.
     *
     * @param source array with the value
     * @param offset start of the value
     * @param length length in bytes
     */
    public void setValue(final byte[] source, final int offset, final int length) {
        if (length == 0) {
            clearValue();
        } else if (!placeInOutput(source, offset, length)) {
            growTo(length).put(0, source, offset, length);
            wrapValue(buffer, 0, length);
        }
    }

    /**
     * Copies a value into the reply. Called by engines.
     *
     * @param source buffer with the value; read by absolute index
     * @param offset start of the value
     * @param length length in bytes
     */
    public void setValue(final ByteBuffer source, final int offset, final int length) {
        growTo(length).put(0, source, offset, length);
        wrapValue(buffer, 0, length);
    }

    /** Sends the answer. Engines call it last, once the result is durable, and do not touch this reply afterwards. */
    public void complete() {
        final StorageNode owner = node;
        if (owner != null) {
            final int staleCode = owner.ring().staleCodeOf(askedEpoch, askedRoster, stores);
            if (staleCode != ReplicaListener.CODE_UNKNOWN) {
                fail(
                        stores ? ReplicaListener.MAYBE_APPLIED : ReplicaListener.STALE_EPOCH,
                        staleCode,
                        staleCode == ReplicaListener.CODE_STALE_EPOCH
                                ? "the ring's epoch was raised while the request was served"
                                : "a store was replaced while the request was served");
                return;
            }
            final NodeFrame open = openFrame();
            setNodeWallMs(open == null ? owner.wallMs() : open.wallMs());
        }
        final ReplySink receiver = end(AnswerListener.ANSWERED);
        try {
            receiver.onReply(this);
        } catch (final Throwable e) {
            LOG.error("the taker of a reply threw, which it must not", e);
        }
    }

    /**
     * Fails the request. Engines call it last, and do not touch this reply afterwards.
     *
     * @param fate as in {@link ReplySink#onFailure}
     * @param code as in {@link ReplySink#onFailure}
     * @param detail as in {@link ReplySink#onFailure}
     */
    @Override
    public void fail(final int fate, final int code, final @Nullable String detail) {
        final ReplySink receiver = end(fate);
        try {
            receiver.onFailure(this, fate, code, detail);
        } catch (final Throwable e) {
            LOG.error("the taker of a failure threw, which it must not", e);
        }
    }

    /**
     * Drops the value's buffer if it has grown large, so that one large value does not pin memory in a pool.
     *
     * @param maxBytes the largest buffer to keep
     */
    public void trim(final int maxBytes) {
        if (lookup != null) {
            lookup.clear();
        }
        if (buffer.capacity() > maxBytes) {
            buffer = NO_BYTES;
            wrapValue(buffer, 0, 0);
        }
        if (atomicStep != null && !isOpen) {
            // Both buffers share the limit.
            atomicStep.reply().trim(Math.max(MAX_KEPT_STEP_BYTES, maxBytes - buffer.capacity()));
        }
    }

    /**
     * Scratch space for a copy of the key. The engine may use it while it handles the request.
     *
     * @param length minimum length in bytes
     * @return an array of at least that length, with any content
     */
    public byte[] keyScratch(final int length) {
        if (keyScratch.length < length) {
            keyScratch = new byte[Math.max(length, 2 * keyScratch.length)];
        }
        return keyScratch;
    }

    /** Scratch space for the memory engine. */
    Lookup lookup() {
        if (lookup == null) {
            lookup = new Lookup();
        }
        return lookup;
    }

    /** Scratch space for a request on an atomic key. */
    AtomicExchange.Step atomicStep() {
        // It stays open if an engine has thrown.
        if (atomicStep == null || atomicStep.reply().isOpen) {
            atomicStep = new AtomicExchange.Step(new NodeRequest(), new NodeReply());
        }
        return atomicStep;
    }

    /** Gives the reply a value of this length, which the caller then copies to the start of the array. */
    @SuppressWarnings("ByteBufferBackingArray") // its own buffer, without an offset
    byte[] spaceForValue(final int length) {
        wrapValue(growTo(length), 0, length);
        return buffer.array();
    }

    /** Starts a request: clears the last answer, keeps the buffer. */
    void begin(final @Nullable StorageNode owner, final ReplySink receiver, final ReplicaRequest request) {
        if (isOpen) {
            throw new IllegalStateException(
                    "this reply still waits for the answer to another request: use one reply per request under way");
        }
        isOpen = true;
        // In a frame they are usually the same again, and a reference write can cost a memory fence.
        if (node != owner || sink != receiver) {
            node = owner;
            sink = receiver;
        }
        kind = request.kind();
        // A client that asks for the ring may have an old epoch, which must not fail the request.
        askedEpoch = kind == ReplicaRequest.RING_STATE ? 0 : request.ringEpoch();
        askedRoster = request.roster();
        stores = ReplicaRequest.mayWrite(request);
        setNodeWallMs(0);
        lackedSpace = false;
        isChange = false;
        allow(Reserve.NONE);
        clear();
    }

    /** Call it before a write goes to the engine. Its end is then noted before anybody hears of it. */
    void noteEndIn(final ChangeFeeds changes, final ReplicaRequest write) {
        if (feeds != changes) {
            feeds = changes;
        }
        changedKeyLength = changes.hasSubscribers() ? write.keyLength() : 0;
        if (changedKeyLength > 0) {
            if (changedKey.length < changedKeyLength) {
                changedKey = new byte[changedKeyLength];
            }
            write.bytes().get(write.keyOffset(), changedKey, 0, changedKeyLength);
        }
        isChange = true;
    }

    /** Also if the write has changed nothing: it acknowledges a version whose own write may not have been noted yet. */
    private void noteChange(final ChangeFeeds changes, final int fate) {
        if (fate != AnswerListener.ANSWERED && fate != ReplicaListener.MAYBE_APPLIED) {
            return;
        }
        if (changedKeyLength == 0) {
            changes.noteUnknown();
            return;
        }
        try {
            changes.note(
                    changedKey,
                    changedKeyLength,
                    fate == AnswerListener.ANSWERED
                            ? FeedFields.versionId(timestamp(), writerId())
                            : FeedFields.ANY_VERSION);
        } catch (final RuntimeException | Error fault) {
            changes.noteUnknown();
        }
    }

    void leaveAtEnd(final InFlight.Group group) {
        writing = group;
    }

    void leaveGroup() {
        final InFlight.Group group = writing;
        if (group != null) {
            writing = null;
            group.leave();
        }
    }

    void allow(final Reserve allowed) {
        if (reserve != allowed) {
            reserve = allowed;
        }
    }

    /**
     * Tells an engine how much of its reserve this write may use. A tombstone that replaces a value may always use all.
     *
     * @return what the node allows
     */
    public Reserve reserve() {
        return reserve;
    }

    /**
     * Refuses a write for lack of space, as {@link ReplicaListener#OVERLOADED}. The node may repeat it with a {@link #reserve}.
     *
     * @param code the failure's code
     * @param detail the limit, and what to do
     */
    public void failAsFull(final int code, final String detail) {
        lackedSpace = true;
        fail(ReplicaListener.OVERLOADED, code, detail);
    }

    /** {@return whether the engine has refused this write by {@link #failAsFull}} */
    public boolean lackedSpace() {
        return lackedSpace;
    }

    /** Clears everything about key and value. */
    void clear() {
        setHeld(ABSENT, 0, 0);
        setPrevious(PREVIOUS_UNKNOWN, 0, 0);
        clearValue();
    }

    /** The answer to an atomic request that has touched no record. */
    void setOnlyPromise(final long promiseTimestamp, final long promiseWriterId) {
        clear();
        setHeld(STORED, promiseTimestamp, promiseWriterId);
        setPrevious(ABSENT, 0, 0);
    }

    void completeWithPromise(final long promiseTimestamp, final long promiseWriterId) {
        setOnlyPromise(promiseTimestamp, promiseWriterId);
        complete();
    }

    /** See {@link StepRunner#tryHandOver}. */
    boolean tryHandOver(final Runnable step) {
        return sink instanceof final StepRunner loop && loop.tryHandOver(step);
    }

    void excludeFromTiming(final long heldNs) {
        startedNs += heldNs;
    }

    private void clearValue() {
        wrapValue(frame == null ? buffer : bytes(), 0, 0);
    }

    void setFrame(final NodeFrame newFrame) {
        if (frame != newFrame) {
            frame = newFrame;
        }
    }

    /** This reply's frame, if the calling thread is inside it. */
    @Nullable
    NodeFrame openFrame() {
        final NodeFrame current = frame;
        // A held request is answered amid a later frame, whose clock is from before its hold has ended.
        return current != null && !ReplicaRequest.mayBeHeld(kind) && current.isOpenOnThisThread() ? current : null;
    }

    /** An engine that may answer later would find the place taken by another answer. */
    private boolean placeInOutput(final byte[] source, final int offset, final int length) {
        final NodeFrame open = openFrame();
        return open != null && open.answersAtOnce() && open.output().place(this, stores, source, offset, length);
    }

    /** Times the request that has just begun, and reports its end to a listener. */
    void startTiming(final AnswerListener answerListener, final long nowNs) {
        listener = answerListener;
        startedNs = nowNs;
    }

    private ReplySink end(final int fate) {
        final ReplySink receiver = sink;
        if (!isOpen || receiver == null) {
            throw new IllegalStateException("this reply has no request to answer: it was answered already");
        }
        if (isChange && feeds != null && feeds.hasSubscribers()) {
            noteChange(feeds, fate);
        }
        leaveGroup();
        final AnswerListener answerListener = listener;
        if (answerListener != null && node != null) {
            listener = null;
            answerListener.onAnswer(kind, fate, node.nowNs() - startedNs);
        }
        if (ReplicaRequest.isAtomic(kind) && atomicStep != null) {
            atomicStep.request().trim(MAX_KEPT_STEP_BYTES);
            atomicStep.reply().trim(MAX_KEPT_STATE_BYTES);
        }
        isOpen = false;

        if (frame == null) {
            sink = null;
            node = null;
        }
        return receiver;
    }

    private ByteBuffer growTo(final int length) {
        if (buffer.capacity() < length) {
            buffer = ByteBuffer.allocate(
                    (int) Math.min(Integer.MAX_VALUE - 8, Math.max(length, 2L * buffer.capacity())));
        }
        return buffer;
    }

    /** Null for a reply that no node has begun. */
    @Nullable
    StorageNode node() {
        return node;
    }
}

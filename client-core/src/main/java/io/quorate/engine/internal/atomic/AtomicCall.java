package io.quorate.engine.internal.atomic;

import io.quorate.engine.internal.observe.GuardedTrace;
import io.quorate.engine.internal.observe.TimeAccount;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.window.SizeClass;
import io.quorate.error.QuorateException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Proposal;
import io.quorate.quorum.internal.atomic.Queueing;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.transport.internal.fields.SpaceShare;
import org.jspecify.annotations.Nullable;

/** An operation on an atomic key, from its start to its caller's answer. */
public final class AtomicCall extends Proposal implements Runnable {

    /** Takes the end of an operation, once, on a thread that the client needs. Must not block. */
    public interface Handler {

        void onVerdict(Verdict verdict);

        void onError(QuorateException error);

        /** Whether the call renews or releases a lease, and so must not wait behind other calls. */
        default boolean isUrgent() {
            return false;
        }

        /** Null unless the call writes the entry of a cache, or the counter of a rate limiter. */
        default @Nullable SpaceShare share() {
            return null;
        }

        /** Whether the call removes a waiter of a lease. That takes turns with those who join, although it is urgent. */
        default boolean leavesLeaseQueue() {
            return false;
        }

        /** Whether its end starts further keys of a batch. */
        default boolean isOfBatch() {
            return false;
        }

        /** The origin of a lease's calls, or null. Their starts and handlers run within the {@link Mailbox}. */
        default @Nullable Object lease() {
            return null;
        }

        /** Null unless the caller waits for capacity. */
        default @Nullable WaitingCaller caller() {
            return null;
        }
    }

    final OperationKind kind;
    final byte[] key;
    final long bytes;
    final long beginNs;
    final Handler handler;
    private final KeyDrivers drivers;

    volatile @Nullable GuardedTrace trace;

    /** See {@link Mailbox#originOf}. Set before the call is posted. */
    Object origin = this;

    /** The window that its rounds count in. Confined to the {@link Mailbox}. */
    SizeClass size = SizeClass.SMALL;

    /** Where it waits; null before it has begun, and after its end. Confined to the {@link Mailbox}. */
    @Nullable
    KeyDriver driver;

    /** Null while it is young. Confined to the {@link Mailbox}. */
    private @Nullable TimeAccount account;

    AtomicCall(
            final OperationKind kind,
            final byte[] key,
            final long bytes,
            final Change change,
            final long beginNs,
            final long timeoutNs,
            final Handler handler,
            final KeyDrivers drivers) {
        super(change, beginNs, timeoutNs);
        this.kind = kind;
        this.key = key;
        this.bytes = bytes;
        this.beginNs = beginNs;
        this.handler = handler;
        this.drivers = drivers;
    }

    /** Begins it. It is its own task in the {@link Mailbox}. */
    @Override
    public void run() {
        drivers.begin(this);
    }

    /** The time that its caller had waited for capacity before it began. */
    long waitedNs() {
        return WaitingCaller.waitedNsOf(handler.caller());
    }

    TimeAccount account() {
        if (account == null) {
            account = new TimeAccount(beginNs - waitedNs());
            account.bookWindow(beginNs);
        }
        return account;
    }

    /** What users call it. */
    String name() {
        if (handler.lease() != null) {
            return "step of a lease";
        }
        return handler.share() == SpaceShare.LIMITER ? "step of a rate limiter" : nameOfChange();
    }

    /** Whether its caller has given the value that it writes. */
    boolean hasValue() {
        return bytes > key.length;
    }

    long timeoutNs() {
        return deadlineNs() - beginNs;
    }

    /** What it counts against the limit of bytes in flight. */
    public long bytes() {
        return bytes;
    }

    @Override
    protected boolean isUrgent() {
        return handler.isUrgent();
    }

    @Override
    protected boolean isRepeatable() {
        return handler.lease() != null || super.isRepeatable();
    }

    @Override
    protected @Nullable SpaceShare share() {
        return handler.share();
    }

    @Override
    protected @Nullable QuorateException refusalOf(
            final Change asked, final @Nullable Entry present, final Change.Edit edit) {
        final QuorateException refusal =
                handler.lease() == null ? LeaseGuard.refusalOf(key, asked, present, edit) : null;
        return refusal == null ? null : ErrorKeys.attach(refusal, key);
    }

    @Override
    protected Queueing queueing() {
        return handler.leavesLeaseQueue() ? Queueing.JOINS : super.queueing();
    }
}

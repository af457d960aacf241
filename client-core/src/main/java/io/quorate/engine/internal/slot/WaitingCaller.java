package io.quorate.engine.internal.slot;

import io.quorate.engine.internal.node.ReadObserver;
import io.quorate.engine.internal.observe.SlowBatch;
import io.quorate.engine.internal.window.Progress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The attachment of an operation whose caller would rather wait than be refused. The engine never blocks: if it is
 * full or not connected yet, it only marks the operation as deferred, and its caller waits and starts it again.
 *
 * <p><b>Threads.</b> Confined to the thread that starts the operation.
 */
public class WaitingCaller {

    /** The state of a caller's wait for capacity. */
    public enum AdmissionState {
        /** It has not waited yet. */
        FIRST,
        /** The operation was not started, and its handler is not called. */
        DEFERRED,
        /** It has waited, and holds capacity for the operation. */
        HOLDS_CAPACITY,
        /** Its wait has timed out, or was interrupted. */
        GAVE_UP,
        /** Its wait has ended, but its thread ran only after the deadline. */
        TOO_LATE,
        /** Its batch is refused as a whole. */
        REFUSED
    }

    private static final AdmissionState[] STATES = AdmissionState.values();

    // Together these take no more than one reference, since every call allocates a caller.
    private byte admissionState;
    private char waitedMs;

    public final AdmissionState admissionState() {
        return STATES[admissionState];
    }

    @SuppressWarnings("EnumOrdinal") // it never leaves this object
    public final void admissionState(final AdmissionState next) {
        admissionState = (byte) next.ordinal();
    }

    /** Adds to the time that it has waited for capacity, before its operation began. It counts up to 65 s. */
    public final void noteWait(final long ns) {
        waitedMs = (char) Math.min(Character.MAX_VALUE, waitedMs + Math.max(0, TimeUnit.NANOSECONDS.toMillis(ns)));
    }

    public static long waitedNsOf(final @Nullable Object attachment) {
        return attachment instanceof WaitingCaller caller ? TimeUnit.MILLISECONDS.toNanos(caller.waitedMs) : 0;
    }

    /** Null unless it is a part of a batch. */
    public @Nullable SlowBatch slowBatch() {
        return null;
    }

    public static @Nullable SlowBatch slowBatchOf(final @Nullable Object attachment) {
        return attachment instanceof WaitingCaller caller ? caller.slowBatch() : null;
    }

    /** Whether a thread waits for it. The key of a batch with a future has none, and is admitted like any future. */
    public boolean hasBlockedCaller() {
        return true;
    }

    public static boolean isBlocked(final @Nullable Object attachment) {
        return attachment instanceof WaitingCaller caller && caller.hasBlockedCaller();
    }

    /** Whether it belongs to a call that a closing client still waits for. */
    public boolean mayStartWhileClosing() {
        return false;
    }

    public static boolean isDraining(final @Nullable Object attachment) {
        return attachment instanceof WaitingCaller caller && caller.mayStartWhileClosing();
    }

    /** Whether its handler only wakes a thread, so that even the watchdog may call it. */
    public boolean isOnlyWoken() {
        return false;
    }

    /** Defers an operation if its caller can still wait. Otherwise it has to be refused. */
    public static boolean tryDefer(final @Nullable Object attachment) {
        if (attachment instanceof WaitingCaller caller && caller.admissionState() == AdmissionState.FIRST) {
            caller.admissionState(AdmissionState.DEFERRED);
            return true;
        }
        return false;
    }

    /** Null unless it is a part of a batch, or of a watch. */
    public @Nullable Progress progress() {
        return null;
    }

    public static @Nullable Progress progressOf(final @Nullable Object attachment) {
        return attachment instanceof WaitingCaller caller ? caller.progress() : null;
    }

    /** Null unless its get makes a local copy. */
    public @Nullable ReadObserver observer() {
        return null;
    }

    public static @Nullable ReadObserver observerOf(final @Nullable Object attachment) {
        return attachment instanceof WaitingCaller caller ? caller.observer() : null;
    }
}

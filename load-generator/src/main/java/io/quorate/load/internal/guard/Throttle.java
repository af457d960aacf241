package io.quorate.load.internal.guard;

import io.quorate.load.internal.verdict.Remark;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.nio.ByteBuffer;
import java.util.IntSummaryStatistics;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Bounds the bytes in flight of the work around a load, which nobody measures: samples, preloads, read-backs and clean-ups.
 *
 * <p><b>Threads.</b> The command's thread sends, and blocks until there is room. Any thread may end a request.
 */
final class Throttle {

    /** Requests end by their own timeout. If one does not, its caller must get to report that. */
    private static final long LONGEST_WAIT_NS = TimeUnit.SECONDS.toNanos(30);

    /** Stored values may be longer than the workload's, so the first reads go few at a time. */
    private static final int CAUTIOUS_READS = 64;

    private static final long LONGEST_GUESS_BYTES = 16 << 20;

    private final ServerMonitor monitor;
    private final LoadLimits limits;
    private final LoadStop stop;
    private final ServerWatch.Traffic traffic;
    private final boolean countsBuffers;
    private final IntSummaryStatistics found = new IntSummaryStatistics();
    private long inFlightBytes;
    private long endedCount;

    /** Only the command's thread uses it. */
    private long heldBackCount;

    Throttle(
            final ServerMonitor monitor,
            final LoadLimits limits,
            final LoadStop stop,
            final ServerWatch.Traffic traffic) {
        this.monitor = monitor;
        this.limits = limits;
        this.stop = stop;
        this.traffic = traffic;
        this.countsBuffers = monitor.countsBuffers();
    }

    Target.Call newCall(final Target target, final Target.Completion completion) {
        return new ThrottledCall(target, completion);
    }

    /** The lengths of the values that were read; ask when no read is in flight. */
    synchronized IntSummaryStatistics found() {
        return found;
    }

    Optional<Remark> heldBack() {
        return heldBackCount == 0
                ? Optional.empty()
                : Optional.of(
                        GuardRemarks.heldBack(heldBackCount, monitor.last().roomBytes()));
    }

    private long allowedBytes() {
        return Costs.allowedIn(monitor.last().roomBytes());
    }

    /** Keeps a preload from outrunning the looks. It goes on after a look, whether or not a server has answered. */
    private void awaitRoomToAdd(final long bytes) {
        final long deadlineNs = System.nanoTime() + LONGEST_WAIT_NS;
        heldBackCount += isAhead(bytes) ? 1 : 0;
        while (isAhead(bytes) && stop.reason() == null && deadlineNs - System.nanoTime() > 0) {
            LockSupport.parkNanos(ServerMonitor.GAP_NS);
            monitor.look();
        }
        monitor.schedule().onWrite(bytes);
        monitor.newData().onSent(bytes);
    }

    private boolean isAhead(final long bytes) {
        final long unseen = monitor.newData().unseenBytes();
        return unseen > 0 && unseen + bytes > allowedBytes();
    }

    private synchronized long longestReply() {
        final long guess =
                endedCount < CAUTIOUS_READS ? Math.min(LONGEST_GUESS_BYTES, allowedBytes() / (endedCount + 1)) : 0;
        return Math.max(guess, Math.max(traffic.longestValueBytes(), found.getMax()));
    }

    private synchronized long acquire(final long bytes) {
        final long deadlineNs = System.nanoTime() + LONGEST_WAIT_NS;
        try {
            while (inFlightBytes > 0 && inFlightBytes + bytes > allowedBytes() && deadlineNs - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
            }
        } catch (final InterruptedException e) {
            // The command ends at its next wait.
            Thread.currentThread().interrupt();
        }
        inFlightBytes += bytes;
        return bytes;
    }

    private synchronized void release(final long bytes) {
        inFlightBytes -= bytes;
        endedCount++;
        notifyAll();
    }

    /** Deletes and reads of counters are small, and never wait. */
    private final class ThrottledCall implements Target.Call, Target.Completion {
        private final Target.Completion completion;
        private final Target.Call call;
        private long heldBytes;
        private long addedBytes;

        ThrottledCall(final Target target, final Target.Completion completion) {
            this.completion = completion;
            this.call = target.newCall(this);
        }

        @Override
        public void get(final byte[] key) {
            heldBytes = countsBuffers ? acquire(Costs.buffered((double) key.length + longestReply())) : 0;
            if (!countsBuffers || limits.admits(Costs.buffered(traffic.meanValueBytes()))) {
                call.get(key);
            } else {
                refuse();
            }
        }

        @Override
        public void put(final byte[] key, final byte[] value, final int length) {
            final long stored = Costs.stored(key.length + length);
            heldBytes = acquire(stored + (countsBuffers ? Costs.buffered(key.length + length) : 0));
            awaitRoomToAdd(stored);
            addedBytes = stored;
            if (stop.reason() == null && limits.admits(heldBytes)) {
                call.put(key, value, length);
            } else {
                refuse();
            }
        }

        private void refuse() {
            onDone(Outcome.UNSENT, "a server has no room for it");
        }

        @Override
        public void delete(final byte[] key) {
            call.delete(key);
        }

        @Override
        public void deleteCounter(final byte[] key) {
            call.deleteCounter(key);
        }

        @Override
        public void getCounter(final byte[] key) {
            call.getCounter(key);
        }

        @Override
        public void onValue(final ByteBuffer source, final int offset, final int length) {
            synchronized (Throttle.this) {
                found.accept(length);
            }
            completion.onValue(source, offset, length);
        }

        @Override
        public void onVersion(final long timestamp, final long writerId, final boolean hidden) {
            completion.onVersion(timestamp, writerId, hidden);
        }

        @Override
        public void onCounter(final long number, final boolean changed) {
            completion.onCounter(number, changed);
        }

        @Override
        public void onDone(final Outcome outcome, final @Nullable String message) {
            limits.onAdded(addedBytes, outcome.isSuccess());
            release(heldBytes);
            addedBytes = 0;
            heldBytes = 0;
            completion.onDone(outcome, message);
        }
    }
}

package io.quorate.engine.internal.local;

import io.quorate.engine.internal.feed.Copy;
import io.quorate.engine.internal.feed.Feeds;
import io.quorate.engine.internal.feed.KeyFollower;
import io.quorate.engine.internal.slot.WaitingCaller;
import io.quorate.engine.internal.window.Progress;
import io.quorate.error.ClientClosedException;
import io.quorate.error.ErrorDetails;
import io.quorate.error.OverloadedException;
import io.quorate.error.QuorateException;
import io.quorate.error.internal.ErrorKeys;
import io.quorate.thread.internal.SpareThreads;
import io.quorate.time.Env;
import io.quorate.transport.internal.fields.FeedFields;
import io.quorate.validation.internal.KeyText;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A client's watches. Those of one key share one get at a time, and the next once its {@link Copy} is no longer fresh, or after a gap.
 *
 * <p><b>Threads.</b> Thread-safe. Gets begin on the timer thread, outside the lock.
 */
public final class KeyWatches {

    /** The other keys of the subscription are for the waiters of leases. */
    public static final int MAX_WATCHES = FeedFields.MAX_KEYS - 500;

    /** So that a gap leaves the client's capacity to its callers. */
    private static final int MAX_RUNNING = 128;

    private static final long CHECK_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long PACE_NS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long AFTER_FAILURE_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Env env;
    private final Feeds feeds;
    private final CopyReads reads;
    private final WatchCaller caller = new WatchCaller();

    /** In the order of their last gets, so that all get their turn. */
    private final Map<Subject, KeyWatch> watches = new LinkedHashMap<>();

    /** A thread for each listener that blocks, and none while all are idle. */
    private final SpareThreads listeners = new SpareThreads(MAX_WATCHES);

    private volatile boolean hasWatches;
    private int handlerCount;
    private int runningCount;
    private long dueNs;
    private long grownNs;
    private boolean isClosed;

    public KeyWatches(final Env env, final Feeds feeds, final CopyReads reads) {
        this.env = env;
        this.feeds = feeds;
        this.reads = reads;
        this.grownNs = env.nowNs();
    }

    public Executor listeners() {
        return listeners;
    }

    /** The handler gets the end of every get, in order. Returns what ends the watch. */
    public synchronized Runnable add(
            final byte[] key, final boolean isAtomic, final long timeoutNs, final CopyReads.Handler handler) {
        if (isClosed) {
            throw new ClientClosedException("the client is closed", ErrorDetails.PERMANENT);
        }
        if (handlerCount >= MAX_WATCHES) {
            throw ErrorKeys.attach(
                    new OverloadedException(
                            "key \"" + KeyText.of(key) + "\" is not watched, since the client has its limit of "
                                    + MAX_WATCHES + " watches: close some, or read the keys through a near cache",
                            ErrorDetails.PERMANENT),
                    key.clone());
        }
        final KeyWatch watch = watches.computeIfAbsent(
                new Subject(ByteBuffer.wrap(key), isAtomic, timeoutNs), first -> new KeyWatch(first, key));
        watch.join(handler);
        handlerCount++;
        hasWatches = true;
        wake();
        return () -> remove(watch, handler);
    }

    private synchronized void remove(final KeyWatch watch, final CopyReads.Handler handler) {
        if (!watch.handlers.remove(handler)) {
            return;
        }
        handlerCount--;
        if (watch.handlers.isEmpty()) {
            watches.remove(watch.subject);
            hasWatches = !watches.isEmpty();
            watch.unfollow();
        }
    }

    public synchronized void close() {
        isClosed = true;
        for (final KeyWatch watch : List.copyOf(watches.values())) {
            List.copyOf(watch.handlers).forEach(handler -> remove(watch, handler));
        }
        listeners.endWatch();
    }

    private synchronized void wake() {
        dueNs = env.nowNs();
        env.wakeAt(dueNs);
    }

    public void tick() {
        if (hasWatches) {
            takeDue().forEach(Runnable::run);
        }
    }

    private synchronized List<Runnable> takeDue() {
        final long nowNs = env.nowNs();
        final long nowMs = env.wallMs();
        final List<KeyWatch> due = new ArrayList<>();
        if (nowNs - dueNs >= 0) {
            long waitNs = listeners.hasWaitingTasks() ? PACE_NS : CHECK_NS;
            for (final KeyWatch watch : watches.values()) {
                if (runningCount + due.size() < MAX_RUNNING && watch.needsGet(nowNs, nowMs)) {
                    if (watch.notBeforeNs - nowNs > 0) {
                        waitNs = Math.min(waitNs, watch.notBeforeNs - nowNs);
                    } else {
                        due.add(watch);
                    }
                }
            }
            dueNs = nowNs + waitNs;
        }
        if (nowNs - grownNs >= PACE_NS) {
            grownNs = nowNs;
            listeners.growIfStalled();
        }
        env.wakeAt(dueNs);
        return due.stream().map(KeyWatch::prepareGet).toList();
    }

    /** Marks the gets of watches as begun work. They never wait for admission. */
    private static final class WatchCaller extends WaitingCaller {
        private final Progress progress = new Progress();

        WatchCaller() {
            admissionState(AdmissionState.GAVE_UP);
            progress.noteBegun();
        }

        @Override
        public boolean hasBlockedCaller() {
            return false;
        }

        @Override
        public Progress progress() {
            return progress;
        }
    }

    /** Watches share their gets if these are equal. */
    private record Subject(ByteBuffer key, boolean isAtomic, long timeoutNs) {}

    private final class KeyWatch implements KeyFollower, CopyReads.Handler {
        private final Subject subject;
        private final byte[] key;
        private final Set<CopyReads.Handler> handlers = new LinkedHashSet<>();

        /** Those that were here when the running get began. For a later one, its result might be outdated. */
        private List<CopyReads.Handler> served = List.of();

        private @Nullable Copy copy;
        private boolean isFollowing;
        private boolean isRunning;
        private long notBeforeNs;

        KeyWatch(final Subject subject, final byte[] key) {
            this.subject = subject;
            this.key = key;
        }

        void join(final CopyReads.Handler handler) {
            handlers.add(handler);
            follow();
            dropCopy();
            notBeforeNs = env.nowNs();
        }

        void follow() {
            isFollowing = isFollowing || feeds.tryFollow(key, subject.isAtomic(), this);
        }

        void unfollow() {
            isFollowing = false;
            feeds.unfollow(key, subject.isAtomic(), this);
            dropCopy();
        }

        private void dropCopy() {
            if (copy != null) {
                copy.drop();
            }
        }

        boolean needsGet(final long nowNs, final long nowMs) {
            return !isRunning && (copy == null || !copy.isFresh(nowNs, nowMs));
        }

        Runnable prepareGet() {
            dropCopy();
            final Copy next = feeds.newCopy(feeds.keyFeed(), key, subject.isAtomic());
            copy = next;
            watches.remove(subject);
            watches.put(subject, this);
            served = List.copyOf(handlers);
            isRunning = true;
            runningCount++;
            notBeforeNs = env.nowNs() + PACE_NS;
            return () -> reads.read(next, key, subject.isAtomic(), subject.timeoutNs(), this);
        }

        @Override
        public WaitingCaller caller() {
            return caller;
        }

        @Override
        public void onNotice() {
            wake();
        }

        @Override
        public void onGap() {
            synchronized (KeyWatches.this) {
                dropCopy();
                wake();
            }
        }

        @Override
        public void onState(final KeyState state) {
            end(handler -> handler.onState(state), null);
        }

        @Override
        public void onError(final Throwable error) {
            end(handler -> handler.onError(error), error);
        }

        private void end(final Consumer<CopyReads.Handler> tell, final @Nullable Throwable error) {
            try {
                takeServed(error).forEach(tell);
            } finally {
                synchronized (KeyWatches.this) {
                    isRunning = false;
                    runningCount--;
                    notBeforeNs = error == null ? notBeforeNs : env.nowNs() + AFTER_FAILURE_NS;
                    if (error instanceof QuorateException failure && !failure.retryable()) {
                        // A key that it may not read would get the subscription of all keys refused.
                        unfollow();
                    } else if (error == null && !handlers.isEmpty()) {
                        follow();
                    }
                    wake();
                }
            }
        }

        private List<CopyReads.Handler> takeServed(final @Nullable Throwable error) {
            synchronized (KeyWatches.this) {
                final List<CopyReads.Handler> present = error != null
                        ? List.copyOf(handlers)
                        : served.stream().filter(handlers::contains).toList();
                served = List.of();
                return present;
            }
        }
    }
}

package io.quorate.transport.direct.internal.loop;

import io.quorate.thread.internal.LoopFaults;
import io.quorate.thread.internal.Pauses;
import io.quorate.transport.IdleStrategy;
import io.quorate.transport.internal.Idler;
import io.quorate.transport.internal.packet.LargeBuffers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One thread that serves connections. Each pass reads what has arrived, runs tasks, ends what is overdue, and then
 * writes. So the requests that callbacks start in one pass share a system call, and nothing waits for a timer.
 *
 * <p><b>Threads.</b> Methods say if other threads may call them. <b>Allocation.</b> None in steady state.
 *
 * <p><b>Guarantee.</b> The thread survives every exception. Every task runs, also after the thread has ended.
 */
public final class EventLoop {

    /*
     * No wake-up is lost: the loop sets isAsleep and then looks for work; other threads add work and then read
     * isAsleep. All of these accesses are volatile.
     *
     * One timer serves all deadlines. A sweep first moves dueNs ahead and then looks at every call; a sender first
     * adds its call and then reads dueNs. Deadlines mostly rise, so few sends have to move it.
     */

    /** The longest time between two sweeps. */
    static final long TICK_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);
    /** Each sweep looks at all calls, so calls that fail one after the other must not get one each. */
    private static final long MIN_SWEEP_GAP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** So that a fault that stays does not use up a processor. */
    private static final long PAUSE_AFTER_FAULT_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int STAGING_BYTES = 32 << 10;

    /** Null while a caller has it. */
    private final AtomicReference<@Nullable ByteBuffer> staging =
            new AtomicReference<>(ByteBuffer.allocateDirect(STAGING_BYTES));

    private final Selector selector;
    private final Idler idler;
    private final Thread thread;
    private final AtomicLong dueNs = new AtomicLong(System.nanoTime() + TICK_NS);
    /** Links with something to write, as a stack that any thread may push on. */
    private final AtomicReference<@Nullable Link> unflushed = new AtomicReference<>();
    /** Guarded by itself, and so is {@link #hasEnded}. */
    private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();

    private boolean hasEnded;
    private volatile boolean hasTasks;
    private volatile boolean isAsleep;
    private volatile boolean isStopping;

    // Only for the loop's thread.
    private final List<DirectConnection> connections = new ArrayList<>();
    private final LoopFaults faults = new LoopFaults(EventLoop.class);
    private final LargeBuffers buffers = new LargeBuffers();
    private final Consumer<SelectionKey> onReady = this::onReady;
    private long sweptNs = System.nanoTime();
    private long trimmedNs = sweptNs;

    private EventLoop(final String name, final IdleStrategy strategy) throws IOException {
        this.selector = Selector.open();
        this.idler = new Idler(strategy, System::nanoTime);
        this.thread = new Thread(this::run, name);
    }

    public static EventLoop start(final String name, final IdleStrategy strategy) {
        try {
            final EventLoop loop = new EventLoop(name, strategy);
            loop.thread.setDaemon(true);
            loop.thread.start();
            return loop;
        } catch (final IOException e) {
            throw new UncheckedIOException("the direct transport cannot start: " + e.getMessage(), e);
        }
    }

    // ---- for any thread

    public boolean isCurrent() {
        return Thread.currentThread() == thread;
    }

    /** Closes all connections, and ends the thread. */
    public void stop() {
        isStopping = true;
        wake();
    }

    boolean isStopping() {
        return isStopping;
    }

    /** False if the thread still runs at the deadline. An interrupt does not end the wait, since callbacks are due. */
    public boolean awaitEnd(final long deadlineNs) {
        boolean wasInterrupted = false;
        while (thread.isAlive() && deadlineNs - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNs - System.nanoTime());
            } catch (final InterruptedException e) {
                wasInterrupted = true;
            }
        }
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }

    /** Runs a task on the loop, never inside another. Once the loop has ended, the caller runs it. */
    void execute(final Runnable task) {
        synchronized (tasks) {
            if (hasEnded) {
                task.run();
                return;
            }
            tasks.addLast(task);
            hasTasks = true;
        }
        wake();
    }

    /** Makes sure that there is a sweep by then. Call it only when the sweep can find what is due. */
    void sweepBy(final long atNs) {
        for (long due = dueNs.get(); atNs - due < 0; due = dueNs.get()) {
            if (dueNs.compareAndSet(due, atNs)) {
                wake();
                return;
            }
        }
    }

    /** Makes the loop write a link at the end of its pass. Once, until it calls {@link Link#onFlush}. */
    void flushSoon(final Link link) {
        do {
            link.nextUnflushed = unflushed.get();
        } while (!unflushed.compareAndSet(link.nextUnflushed, link));
        wake();
    }

    /** Lends the direct buffer through which callers write, until {@link #returnStaging}. Null if another caller has it. */
    @Nullable
    ByteBuffer borrowStaging() {
        return staging.getAndSet(null);
    }

    void returnStaging(final ByteBuffer borrowed) {
        staging.setRelease(borrowed);
    }

    boolean isAsleep() {
        return isAsleep;
    }

    /** Makes the loop begin another pass. */
    void wake() {
        if (isAsleep) {
            isAsleep = false;
            selector.wakeup();
        }
    }

    // ---- on the loop

    void add(final DirectConnection connection) {
        connections.add(connection);
    }

    void remove(final DirectConnection connection) {
        connections.remove(connection);
    }

    SelectionKey register(final SocketChannel channel) throws ClosedChannelException {
        return channel.register(selector, SelectionKey.OP_READ);
    }

    /** For the large answers of all its connections. */
    LargeBuffers buffers() {
        return buffers;
    }

    void onFault(final String message, final Throwable fault) {
        faults.report(message, fault, System.nanoTime());
    }

    private void run() {
        while (!isStopping || !end()) {
            try {
                pass();
            } catch (final Throwable e) {
                onFault("an event loop goes on after a fault", e);
                Pauses.onOwnThread(PAUSE_AFTER_FAULT_NS);
            }
        }
        try {
            selector.close();
        } catch (final IOException e) {
            LOG.debug("a selector could not be closed", e);
        }
    }

    private void pass() throws IOException {
        // Before the sockets are read, so that an answer that has come by this time is not taken for late.
        final long nowNs = System.nanoTime();
        final boolean isSweepDue = nowNs - nextSweepNs() >= 0;
        if (isSweepDue || hasWork() || idler.staysAwake()) {
            selector.selectNow(onReady);
        } else {
            sleep(nowNs);
        }
        if (hasTasks) {
            runTasks();
        }
        if (isSweepDue) {
            sweep(nowNs);
        }
        if (unflushed.get() != null) {
            flush();
        }
    }

    private boolean hasWork() {
        return hasTasks || isStopping || unflushed.get() != null;
    }

    private long nextSweepNs() {
        return sweptNs + Math.max(MIN_SWEEP_GAP_NS, dueNs.get() - sweptNs);
    }

    private void sleep(final long nowNs) throws IOException {
        // An interrupt that a callback has left would end every sleep at once.
        final boolean unused = Thread.interrupted();
        isAsleep = true;
        try {
            final long leftNs = nextSweepNs() - nowNs;
            if (!hasWork() && leftNs > 0) {
                selector.select(onReady, TimeUnit.NANOSECONDS.toMillis(leftNs) + 1);
            }
        } finally {
            awake();
        }
    }

    private void awake() {
        if (isAsleep) {
            isAsleep = false;
        }
    }

    private void onReady(final SelectionKey key) {
        awake();
        idler.reset();
        ((Link) key.attachment()).onReady();
    }

    private void runTasks() {
        for (Runnable task = nextTask(); task != null; task = nextTask()) {
            task.run();
        }
    }

    private @Nullable Runnable nextTask() {
        synchronized (tasks) {
            final Runnable task = tasks.pollFirst();
            hasTasks = !tasks.isEmpty();
            return task;
        }
    }

    private void sweep(final long nowNs) {
        sweptNs = nowNs;
        dueNs.set(nowNs + TICK_NS);
        final boolean trims = nowNs - trimmedNs >= TICK_NS;
        if (trims) {
            trimmedNs = nowNs;
            buffers.trim();
        }
        try {
            for (int i = 0; i < connections.size(); i++) {
                connections.get(i).sweep(nowNs, trims);
            }
        } catch (final Throwable e) {
            sweepBy(nowNs);
            throw e;
        }
    }

    /** Oldest first: the replica that was asked first is the likeliest to be needed. */
    private void flush() {
        idler.reset();
        Link oldest = null;
        for (Link link = unflushed.getAndSet(null); link != null; ) {
            final Link older = link.nextUnflushed;
            link.nextUnflushed = oldest;
            oldest = link;
            link = older;
        }
        while (oldest != null) {
            final Link link = oldest;
            oldest = link.nextUnflushed;
            link.nextUnflushed = null;
            link.onFlush();
        }
    }

    /** Closes the connections. Returns false if something is left for another pass. */
    private boolean end() {
        try {
            while (!connections.isEmpty()) {
                connections.get(connections.size() - 1).closeNow();
            }
        } catch (final Throwable e) {
            onFault("a connection could not be closed yet", e);
            return false;
        }
        synchronized (tasks) {
            hasEnded = tasks.isEmpty();
            return hasEnded;
        }
    }
}

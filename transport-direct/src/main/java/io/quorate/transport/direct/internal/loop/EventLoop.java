package io.quorate.transport.direct.internal.loop;

import io.quorate.thread.internal.LoopFaults;
import io.quorate.thread.internal.Ownership;
import io.quorate.thread.internal.Pauses;
import io.quorate.transport.IdleStrategy;
import io.quorate.transport.internal.Idler;
import io.quorate.transport.internal.LentLoop;
import io.quorate.transport.internal.packet.LargeBuffers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One thread that serves connections. Each pass reads what has arrived, runs tasks, ends what is overdue, and then
 * writes. So the requests that callbacks start in one pass share a system call, and nothing waits for a timer.
 *
 * <p><b>Threads.</b> The thread has the {@link Ownership} of its connections except while it sleeps. Methods say who
 * else may call them. <b>Allocation.</b> None in steady state.
 *
 * <p><b>Guarantee.</b> The thread survives every exception. Every task runs, also after the thread has ended.
 */
public final class EventLoop implements LentLoop {

    /*
     * No wake-up is lost: the loop sets isAsleep and then looks for work; other threads add work and then read
     * isAsleep. All of these accesses are volatile.
     *
     * One timer serves all deadlines. They mostly rise, so few sends have to move it.
     */

    /** The longest time between two sweeps. */
    static final long TICK_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Logger LOG = LoggerFactory.getLogger(EventLoop.class);
    /** A sweep scans all calls for deadlines, so calls that expire in quick succession share one sweep. */
    private static final long MIN_SWEEP_GAP_NS = TimeUnit.MILLISECONDS.toNanos(1);
    /** Keeps a persistent fault from using up a processor. */
    private static final long PAUSE_AFTER_FAULT_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int STAGING_BYTES = 32 << 10;

    private final Ownership ownership = new Ownership();

    private final Selector selector;
    private final Idler idler;
    private final Thread thread;
    /** Guarded by itself, and so is {@link #hasEnded}. */
    private final List<Runnable> tasks = new ArrayList<>();

    private volatile boolean hasEnded;
    private volatile boolean hasTasks;
    private volatile boolean isAsleep;
    private volatile boolean isStopping;

    // Only for the owner.
    private final ByteBuffer staging = ByteBuffer.allocateDirect(STAGING_BYTES);
    private final List<Link> unflushed = new ArrayList<>();
    private final List<Runnable> deferred = new ArrayList<>();
    private long dueNs = System.nanoTime() + TICK_NS;

    /** Whether the loop has gone to sleep without knowing of {@link #dueNs}. */
    private boolean sleepsTooLong;

    // Only for the loop's thread.
    private final List<DirectConnection> connections = new ArrayList<>();
    private final ArrayList<Runnable> running = new ArrayList<>();
    private final LoopFaults faults = new LoopFaults(EventLoop.class);
    private final LargeBuffers buffers = new LargeBuffers();
    private final Consumer<SelectionKey> onReady = this::onReady;
    private long sweptNs = System.nanoTime();
    private long trimmedNs = sweptNs;
    private @Nullable Runnable scheduled;
    private long scheduledNs;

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

    /** Makes its connections look at once for what is due. Skips a stuck loop, whose tasks would pile up. */
    public void sweepSoon() {
        if (!ownership.isStuck()) {
            offer(() -> sweepBy(System.nanoTime()));
        }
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
            tasks.add(task);
            hasTasks = true;
        }
        wake();
    }

    @Override
    public boolean offer(final Runnable task) {
        synchronized (tasks) {
            if (isStopping) {
                return false;
            }
            try {
                tasks.add(task);
            } catch (final OutOfMemoryError e) {
                return false;
            }
            hasTasks = true;
        }
        wake();
        return true;
    }

    @Override
    public Ownership ownership() {
        return ownership;
    }

    /** Makes the loop begin another pass. */
    void wake() {
        if (isAsleep) {
            isAsleep = false;
            selector.wakeup();
        }
    }

    // ---- for the owner

    @Override
    public void giveBack() {
        if (hasEnded) {
            runDeferred();
        }
        final boolean isNeeded = sleepsTooLong || hasOwnWork();
        ownership.release();
        if (isNeeded) {
            wake();
        }
    }

    @Override
    public void defer(final Runnable task) {
        deferred.add(task);
    }

    @Override
    public boolean schedule(final Runnable task, final long delayNs) {
        if (!isCurrent() || isStopping || (scheduled != null && scheduled != task)) {
            return false;
        }
        scheduled = task;
        scheduledNs = System.nanoTime() + delayNs;
        return true;
    }

    /** Makes sure that there is a sweep by then. */
    void sweepBy(final long atNs) {
        if (atNs - dueNs < 0) {
            dueNs = atNs;
            sleepsTooLong = true;
        }
    }

    /**
     * Makes the loop write a link at the end of its pass. A link may ask only once until its {@link Link#onFlush} is
     * called.
     */
    void flushSoon(final Link link) {
        unflushed.add(link);
    }

    /** The direct buffer through which callers write. */
    ByteBuffer staging() {
        return staging;
    }

    // ---- on the loop

    /** Runs the deferred tasks; must not be called inside a callback. Tasks that these defer wait for the next call. */
    private void runDeferred() {
        for (int left = deferred.size(); left > 0; left--) {
            runGuarded(deferred.remove(0));
        }
    }

    private void runGuarded(final Runnable task) {
        try {
            task.run();
        } catch (final Throwable e) {
            onFault("an event loop continues after a fault", e);
        }
    }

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
        ownership.take();
        while (!isStopping || !end()) {
            try {
                pass();
            } catch (final Throwable e) {
                onFault("an event loop continues after a fault", e);
                Pauses.onOwnThread(PAUSE_AFTER_FAULT_NS);
            }
        }
        ownership.release();
        try {
            selector.close();
        } catch (final IOException e) {
            LOG.debug("a selector could not be closed", e);
        }
    }

    private void pass() throws IOException {
        ownership.noteProgress();
        // Read the clock before the sockets, so that no answer that has arrived by this time counts as late.
        final long nowNs = System.nanoTime();
        final boolean isSweepDue = nowNs - nextSweepNs() >= 0;
        final boolean isTaskDue = scheduled != null && nowNs - scheduledNs >= 0;
        if (isSweepDue || isTaskDue || hasWork() || idler.staysAwake()) {
            selector.selectNow(onReady);
        } else {
            sleep(nowNs);
        }
        if (hasTasks) {
            runTasks();
        }
        // Check the time again, since a task may have rescheduled it.
        if (isTaskDue && nowNs - scheduledNs >= 0) {
            runScheduled();
        }
        if (isSweepDue) {
            sweep(nowNs);
        }
        runDeferred();
        if (!unflushed.isEmpty()) {
            flush();
        }
    }

    private void runScheduled() {
        final Runnable task = scheduled;
        scheduled = null;
        if (task != null) {
            runGuarded(task);
        }
    }

    private boolean hasWork() {
        return hasTasks || isStopping || hasOwnWork();
    }

    private boolean hasOwnWork() {
        return !unflushed.isEmpty() || !deferred.isEmpty();
    }

    private long nextSweepNs() {
        return sweptNs + Math.max(MIN_SWEEP_GAP_NS, dueNs - sweptNs);
    }

    private void sleep(final long nowNs) throws IOException {
        // An interrupt that a callback has left would end every sleep at once.
        final boolean unused = Thread.interrupted();
        final long leftNs = Math.min(nextSweepNs() - nowNs, scheduled == null ? TICK_NS : scheduledNs - nowNs);
        sleepsTooLong = false;
        isAsleep = true;
        ownership.release();
        try {
            if (!hasTasks && !isStopping && leftNs > 0) {
                selector.select(onReady, TimeUnit.NANOSECONDS.toMillis(leftNs) + 1);
            }
        } finally {
            awake();
        }
    }

    private void awake() {
        if (!ownership.isMine()) {
            isAsleep = false;
            ownership.take();
        }
    }

    private void onReady(final SelectionKey key) {
        awake();
        idler.reset();
        ((Link) key.attachment()).onReady();
    }

    /** Tasks that come meanwhile wait for the next pass, so that the sockets are read in between. */
    private void runTasks() {
        synchronized (tasks) {
            running.ensureCapacity(tasks.size());
            for (int i = 0; i < tasks.size(); i++) {
                running.add(tasks.get(i));
            }
            tasks.clear();
            hasTasks = false;
        }
        for (int i = 0; i < running.size(); i++) {
            runGuarded(running.get(i));
        }
        running.clear();
    }

    private void sweep(final long nowNs) {
        sweptNs = nowNs;
        dueNs = nowNs + TICK_NS;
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
        for (int left = unflushed.size(); left > 0; left--) {
            unflushed.remove(0).onFlush();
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
        runScheduled();
        runDeferred();
        synchronized (tasks) {
            hasEnded = tasks.isEmpty() && deferred.isEmpty();
            return hasEnded;
        }
    }
}

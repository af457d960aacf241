package io.quorate.testkit.simulation;

import io.quorate.call.internal.Batch;
import io.quorate.call.internal.BatchEntries;
import io.quorate.call.internal.BatchTimeout;
import io.quorate.call.internal.PlainBatch;
import io.quorate.call.internal.ViewCopy;
import io.quorate.engine.OperationView;
import io.quorate.engine.internal.DecisionHandler;
import io.quorate.engine.internal.QuorumEngine;
import io.quorate.error.ClockSkewException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.QuorumNotMetException;
import io.quorate.metrics.OperationKind;
import io.quorate.testkit.check.Operation;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client that runs its share of a {@link Workload}. Threads: the simulation
 * thread.
 */
final class SimulatedClient {

    /** Called when a client has finished all its operations. */
    interface DoneListener {
        void onDone();
    }

    /** Called when an operation is decided. */
    interface Continuation {
        void decided(boolean failed);
    }

    private static final double RESUME_PROBABILITY = 0.5;
    private static final double MEAN_RESUME_NS = 50e6;
    private static final double CANCEL_PROBABILITY = 0.05;
    private static final double MEAN_CANCEL_NS = 1e6;
    private static final byte[] NO_VALUE = new byte[0];

    /** One operation in flight, from its invocation to its decision. */
    private final class Pending {
        private final int lane;
        private final String key;
        private final Operation.Kind kind;
        private final @Nullable String value;
        private final long invokedNs;
        private final long timeoutNs;
        private final Continuation then;
        private long deadlineNs;
        private long pausedBeforeNs;
        /** The version of a write that was resent because its outcome was unknown. */
        private @Nullable Version resumed;

        /** Its number among the client's single calls; 0 in a batch. */
        private long call;

        private boolean decided;

        Pending(
                final int lane,
                final String key,
                final Operation.Kind kind,
                final @Nullable String value,
                final long timeoutNs,
                final Continuation then) {
            this.lane = lane;
            this.key = key;
            this.kind = kind;
            this.value = value;
            this.invokedNs = world.stampNs();
            this.timeoutNs = timeoutNs;
            this.then = then;
            startTry();
        }

        private void startTry() {
            deadlineNs = world.nowNs() + timeoutNs;
            pausedBeforeNs = process.pausedNs();
            decided = false;
        }
    }

    private final DecisionHandler handler = (view, attachment) -> onDecided(view, (Pending) attachment);
    private final SimulatedWorld world;
    private final Workload workload;
    private final HistoryRecorder recorder;
    private final CallOrderCheck callOrder;
    private final ClientProcess client;
    private final SimulatedProcess process;
    private final SeededRandom random;
    private final String name;
    private final int number;
    private final DoneListener doneListener;
    private int runningLanes;

    SimulatedClient(
            final SimulatedWorld world,
            final Workload workload,
            final HistoryRecorder recorder,
            final int number,
            final ClientProcess client,
            final DoneListener doneListener) {
        this.world = world;
        this.workload = workload;
        this.recorder = recorder;
        this.callOrder = new CallOrderCheck(recorder.violations()::add);
        this.client = client;
        this.process = client.process();
        this.number = number;
        this.name = process.name();
        this.random = world.random(name);
        this.doneListener = doneListener;
    }

    void start() {
        client.start(this::startLanes);
    }

    String name() {
        return name;
    }

    private void startLanes() {
        runningLanes = workload.lanesPerClient();
        for (int lane = 0; lane < workload.lanesPerClient(); lane++) {
            think(number * workload.lanesPerClient() + lane, workload.operationsPerLane(), false);
        }
    }

    private void think(final int lane, final int operationsLeft, final boolean afterFailure) {
        if (operationsLeft > 0 && !afterFailure && client.chains(random)) {
            world.trace(TraceType.CHAINED_START, name, lane);
            invoke(lane, operationsLeft);
        } else if (operationsLeft > 0) {
            process.after(workload.thinkNs(afterFailure, random), () -> invoke(lane, operationsLeft));
        } else if (--runningLanes == 0) {
            doneListener.onDone();
        }
    }

    private void invoke(final int lane, final int operationsLeft) {
        final Operation.Kind kind = workload.kind(random);
        final int size = Math.min(operationsLeft, workload.callSize(random));
        if (size > 1) {
            beginBatch(lane, kind, size, failed -> think(lane, operationsLeft - size, failed));
            return;
        }
        final String value = kind == Operation.Kind.PUT ? workload.newValue(name, random) : null;
        begin(
                lane,
                workload.key(random),
                kind,
                value,
                workload.timeoutNs(random),
                failed -> think(lane, operationsLeft - 1, failed));
    }

    /** Each key is an operation of the history. A key may appear twice. */
    private void beginBatch(final int lane, final Operation.Kind kind, final int size, final Continuation then) {
        final long timeoutNs = workload.timeoutNs(random);
        final int[] left = {size};
        final Continuation afterKey = failed -> {
            if (--left[0] == 0) {
                then.decided(failed);
            }
        };
        final List<Pending> keys = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            final String value = kind == Operation.Kind.PUT ? workload.newValue(name, random) : null;
            keys.add(invoked(lane, workload.key(random), kind, value, timeoutNs, afterKey));
        }
        // With fewer places than keys, one chunk's end starts the next.
        final int concurrency = random.below(2) == 0 ? size : 4;
        final boolean wantPrevious = kind != Operation.Kind.GET && random.below(2) == 0;
        final Batch<?, ?> batch = new PlainBatch<>(
                        client.calls(concurrency),
                        kindOf(kind),
                        new Entries(keys, wantPrevious),
                        view -> view,
                        new BatchTimeout(timeoutNs, BatchTimeout.Scope.WHOLE_CALL),
                        null)
                .start();
        if (random.chance(CANCEL_PROBABILITY)) {
            process.after(random.exponential(MEAN_CANCEL_NS), () -> {
                world.trace(TraceType.BATCH_CANCELLED, name, lane);
                batch.cancel(false);
            });
        }
    }

    private Pending invoked(
            final int lane,
            final String key,
            final Operation.Kind kind,
            final @Nullable String value,
            final long timeoutNs,
            final Continuation then) {
        world.trace(TraceType.INVOKE, name, kind.ordinal() ^ key.hashCode());
        world.note(() -> name + " calls " + kind + " " + key + (value == null ? "" : " := " + value));
        recorder.invoked();
        return new Pending(lane, key, kind, value, timeoutNs, then);
    }

    /** A get outside of the workload. */
    void get(final String key, final long timeoutNs, final Continuation then) {
        begin(number * workload.lanesPerClient(), key, Operation.Kind.GET, null, timeoutNs, then);
    }

    /** A put outside of the workload. */
    void put(final String key, final long timeoutNs, final Continuation then) {
        final String value = workload.newValue(name, random);
        begin(number * workload.lanesPerClient(), key, Operation.Kind.PUT, value, timeoutNs, then);
    }

    private void begin(
            final int lane,
            final String key,
            final Operation.Kind kind,
            final @Nullable String value,
            final long timeoutNs,
            final Continuation then) {
        final QuorumEngine running = client.engine();
        final byte[] keyBytes = key.getBytes(StandardCharsets.US_ASCII);
        final byte[] valueBytes = value == null ? NO_VALUE : workload.encode(value);
        final Pending pending = invoked(lane, key, kind, value, timeoutNs, then);
        pending.call = callOrder.nextCall();
        running.begin(
                kindOf(kind),
                keyBytes,
                0,
                keyBytes.length,
                valueBytes,
                0,
                valueBytes.length,
                kind != Operation.Kind.GET && random.below(2) == 0,
                timeoutNs,
                handler,
                pending);
    }

    private void onDecided(final OperationView view, final Pending pending) {
        try {
            world.trace(TraceType.RETURN, name, view.timestamp() ^ (view.error() == null ? 1 : 0));
            final QuorateException error = view.error();
            if (error != null) {
                world.note(() -> name + " failed: " + error);
            }
            if (error instanceof ClockSkewException) {
                callOrder.onClockError();
            }
            if (pending.decided) {
                throw new IllegalStateException(
                        pending.kind + " of " + name + " on " + pending.key + " was decided twice");
            }
            pending.decided = true;
            final long pausedNs = process.pausedNs() - pending.pausedBeforeNs;
            if (world.nowNs() > pending.deadlineNs + pausedNs + SimulatedEnv.MAX_WAKE_DELAY_NS) {
                throw new IllegalStateException(pending.kind + " of " + name + " on " + pending.key + " was decided "
                        + (world.nowNs() - pending.deadlineNs) + " ns after its deadline, " + pausedNs
                        + " of them paused");
            }
            if (pending.resumed != null
                    && error instanceof QuorumNotMetException
                    && error.outcome() != Outcome.INDETERMINATE) {
                throw new IllegalStateException(pending.kind + " of " + name + " on " + pending.key
                        + " was sent before, and is now said not to be applied: " + error);
            }
            final Version unresolved = versionToResume(error);
            if (unresolved != null) {
                resumeSoon(pending, unresolved);
                return;
            }
            final Operation operation = recorder.returned(
                    pending.lane,
                    pending.key,
                    pending.kind,
                    pending.value,
                    pending.invokedNs,
                    world.stampNs(),
                    pending.resumed,
                    view);
            callOrder.onReturn(pending.call, operation);
            world.note(() -> name + " is told " + operation);
        } catch (final RuntimeException e) {
            // The engine would only log the exception and continue.
            world.fail(e);
        }
        pending.then.decided(view.error() != null);
    }

    /** Returns the version of a write with an unknown outcome if this client chooses to resend it, else null. */
    private @Nullable Version versionToResume(final @Nullable QuorateException error) {
        return error != null && error.outcome() == Outcome.INDETERMINATE && random.chance(RESUME_PROBABILITY)
                ? error.version()
                : null;
    }

    /** Resends a write with its original version. In the history, all tries form one operation. */
    private void resumeSoon(final Pending pending, final Version version) {
        process.after(random.exponential(MEAN_RESUME_NS), () -> {
            pending.resumed = version;
            pending.startTry();
            world.trace(TraceType.RESUME_WRITE, name, version.timestamp());
            final String value = pending.value;
            client.engine()
                    .resume(
                            kindOf(pending.kind),
                            pending.key.getBytes(StandardCharsets.US_ASCII),
                            value == null ? NO_VALUE : workload.encode(value),
                            version,
                            pending.timeoutNs,
                            handler,
                            pending);
        });
    }

    private static OperationKind kindOf(final Operation.Kind kind) {
        return switch (kind) {
            case GET -> OperationKind.GET;
            case PUT -> OperationKind.PUT;
            case DELETE -> OperationKind.DELETE;
        };
    }

    /** The keys of a batch. */
    private final class Entries implements BatchEntries<OperationView, List<Pending>> {

        private final List<Pending> keys;
        private final boolean wantsPrevious;

        Entries(final List<Pending> keys, final boolean wantsPrevious) {
            this.keys = keys;
            this.wantsPrevious = wantsPrevious;
        }

        @Override
        public boolean wantsPrevious() {
            return wantsPrevious;
        }

        @Override
        public int size() {
            return keys.size();
        }

        @Override
        public long length(final int index) {
            return (long) key(index).length + value(index).length;
        }

        @Override
        public byte[] key(final int index) {
            return keys.get(index).key.getBytes(StandardCharsets.US_ASCII);
        }

        @Override
        public byte[] value(final int index) {
            final String value = keys.get(index).value;
            return value == null ? NO_VALUE : workload.encode(value);
        }

        @Override
        public void succeeded(final int index, final OperationView view) {
            onDecided(view, keys.get(index));
        }

        @Override
        public void failed(final int index, final QuorateException error) {
            onDecided(ViewCopy.ofError(error), keys.get(index));
        }

        @Override
        public List<Pending> result() {
            return keys;
        }
    }
}

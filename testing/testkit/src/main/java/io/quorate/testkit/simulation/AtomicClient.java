package io.quorate.testkit.simulation;

import io.quorate.engine.internal.atomic.AtomicCall;
import io.quorate.engine.internal.atomic.AtomicEngine;
import io.quorate.error.InDoubtException;
import io.quorate.error.QuorateException;
import io.quorate.metrics.OperationKind;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.quorum.internal.atomic.Lineage;
import io.quorate.quorum.internal.atomic.Verdict;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.testkit.check.AtomicOperation;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.version.Version;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A simulated client that calls operations on atomic keys, and records what it is told. Threads: the simulation thread. */
final class AtomicClient {

    private static final double SETTLE_PROBABILITY = 0.8;
    private static final double SHORTEST_SETTLE_DELAY_NS = 1e5;
    private static final double LONGEST_SETTLE_DELAY_NS = 8e9;
    private static final long SETTLE_TIMEOUT_NS = 2_000_000_000;
    private static final double RELEASE_PROBABILITY = 0.7;
    private static final double SHORTEST_HOLD_NS = 1e4;
    private static final double LONGEST_HOLD_NS = 3e8;

    private final SimulatedWorld world;
    private final ClientProcess client;
    private final AtomicWorkload workload;
    private final List<AtomicOperation> history;
    private final SeededRandom random;
    private int openCount;

    AtomicClient(
            final SimulatedWorld world,
            final ClientProcess client,
            final AtomicWorkload workload,
            final List<AtomicOperation> history) {
        this.world = world;
        this.client = client;
        this.workload = workload;
        this.history = history;
        this.random = world.random(client.name());
    }

    /** Starts the engine, and then lanes that each run one operation after the other. */
    void start(final int laneCount, final int operationsPerLane) {
        openCount += laneCount;
        client.start(() -> {
            for (int lane = 0; lane < laneCount; lane++) {
                think(operationsPerLane, false);
            }
        });
    }

    /** The one that any client of its history has recorded last. */
    AtomicOperation lastOperation() {
        return history.get(history.size() - 1);
    }

    /** Whether all its lanes and operations have ended. */
    boolean isDone() {
        return openCount == 0;
    }

    private void think(final int operationsLeft, final boolean afterFailure) {
        if (operationsLeft == 0) {
            openCount--;
            return;
        }
        final Runnable next = () -> {
            final AtomicWorkload.Call call = workload.next(random);
            call(call, workload.timeoutNs(random), error -> think(operationsLeft - 1, error != null));
        };
        if (!afterFailure && client.chains(random)) {
            world.trace(TraceType.CHAINED_START, client.name(), operationsLeft);
            next.run();
        } else {
            client.process().after(workload.thinkNs(afterFailure, random), next);
        }
    }

    /** Runs one operation. The callback gets its error, or null. */
    void call(final AtomicWorkload.Call call, final long timeoutNs, final Consumer<@Nullable QuorateException> then) {
        final long invokedNs = world.stampNs();
        world.note(() -> client.name() + " calls " + call);
        final AtomicCall.Handler handler = onTime(
                timeoutNs,
                verdict -> {
                    if (verdict.fault() != null) {
                        throw new IllegalStateException(call + " has thrown", verdict.fault());
                    }
                    record(
                            call,
                            invokedNs,
                            verdict.isApplied() ? AtomicOperation.End.APPLIED : AtomicOperation.End.UNCHANGED,
                            verdict);
                    if (verdict.isApplied()
                            && call.kind() == AtomicOperation.Kind.PUT_IF_ABSENT
                            && random.chance(RELEASE_PROBABILITY)) {
                        releaseLater(call.key(), Objects.requireNonNull(verdict.after()));
                    }
                    then.accept(null);
                },
                error -> {
                    if (!(error instanceof InDoubtException doubt)) {
                        record(call, invokedNs, AtomicOperation.End.NOT_APPLIED, null);
                    } else if (random.chance(SETTLE_PROBABILITY)) {
                        settleLater(call, invokedNs, doubt.attempts());
                    } else {
                        record(call, invokedNs, AtomicOperation.End.IN_DOUBT, null);
                    }
                    then.accept(error);
                });
        engine().change(bytesOf(call.key()), null, call.change(), timeoutNs, handler);
    }

    private void releaseLater(final String key, final Entry claimed) {
        openCount++;
        client.process().after((long) random.logUniform(SHORTEST_HOLD_NS, LONGEST_HOLD_NS), () -> {
            openCount--;
            final var call = new AtomicWorkload.Call(key, AtomicOperation.Kind.DELETE_IF, null, claimed.version(), 0);
            final long invokedNs = world.stampNs();
            final long timeoutNs = workload.timeoutNs(random);
            world.note(() -> client.name() + " releases " + call);
            final AtomicCall.Handler handler = onTime(
                    timeoutNs,
                    verdict -> {
                        workload.onReleased(claimed.version());
                        record(call, invokedNs, AtomicOperation.End.IN_DOUBT, null);
                    },
                    error -> record(
                            call,
                            invokedNs,
                            error instanceof InDoubtException
                                    ? AtomicOperation.End.IN_DOUBT
                                    : AtomicOperation.End.NOT_APPLIED,
                            null));
            engine().change(bytesOf(key), null, Changes.release(claimed.value()), timeoutNs, handler);
        });
    }

    private void settleLater(final AtomicWorkload.Call call, final long invokedNs, final List<Version> attempts) {
        openCount++;
        client.process().after((long) random.logUniform(SHORTEST_SETTLE_DELAY_NS, LONGEST_SETTLE_DELAY_NS), () -> {
            openCount--;
            engine().change(
                            bytesOf(call.key()),
                            null,
                            Changes.SETTLE,
                            SETTLE_TIMEOUT_NS,
                            onTime(
                                    SETTLE_TIMEOUT_NS,
                                    verdict -> record(call, invokedNs, fateOf(attempts, verdict.lineage()), null),
                                    error -> record(call, invokedNs, AtomicOperation.End.IN_DOUBT, null)));
        });
    }

    private static AtomicOperation.End fateOf(final List<Version> attempts, final Lineage lineage) {
        if (lineage.listsAny(attempts)) {
            return AtomicOperation.End.SETTLED_AS_APPLIED;
        }
        return lineage.mayHaveDroppedAny(attempts) ? AtomicOperation.End.IN_DOUBT : AtomicOperation.End.NOT_APPLIED;
    }

    /** Tries to overwrite a key's state by a plain put, which must change nothing. */
    void putPlainly(final String key) {
        final byte[] name = AtomicNames.stateOf(bytesOf(key));
        client.engine()
                .begin(
                        OperationKind.PUT,
                        name,
                        0,
                        name.length,
                        name,
                        0,
                        1,
                        false,
                        SETTLE_TIMEOUT_NS,
                        (view, none) -> {},
                        this);
    }

    /** A handler that also checks that the operation ends once, and by its deadline. */
    private AtomicCall.Handler onTime(
            final long timeoutNs, final Consumer<Verdict> onVerdict, final Consumer<QuorateException> onError) {
        openCount++;
        final long latestNs = world.nowNs()
                + timeoutNs
                + SimulatedEnv.MAX_WAKE_DELAY_NS
                - client.process().pausedNs();
        return new AtomicCall.Handler() {
            private boolean hasEnded;

            @Override
            public void onVerdict(final Verdict verdict) {
                end(() -> onVerdict.accept(verdict));
            }

            @Override
            public void onError(final QuorateException error) {
                world.note(() -> client.name() + " failed: " + error);
                if (error.getCause() != null && !(error.getCause() instanceof QuorateException)) {
                    world.fail(error);
                }
                end(() -> onError.accept(error));
            }

            private void end(final Runnable action) {
                try {
                    final long lateNs = world.nowNs() - client.process().pausedNs() - latestNs;
                    if (hasEnded || lateNs > 0) {
                        throw new IllegalStateException("an operation of " + client.name()
                                + (hasEnded ? " has ended twice" : " is " + lateNs + " ns late"));
                    }
                    hasEnded = true;
                    openCount--;
                    action.run();
                } catch (final RuntimeException e) {
                    // The engine would only log the exception and continue.
                    world.fail(e);
                }
            }
        };
    }

    private void record(
            final AtomicWorkload.Call call,
            final long invokedNs,
            final AtomicOperation.End end,
            final @Nullable Verdict verdict) {
        final AtomicOperation operation = new AtomicOperation(
                call.key(),
                call.kind(),
                call.written(),
                call.expected(),
                TimeUnit.MILLISECONDS.toNanos(call.ttlMs()),
                invokedNs,
                world.stampNs(),
                end,
                verdict == null || call.kind() == AtomicOperation.Kind.SET ? null : seenOf(verdict.before()),
                verdict == null ? null : seenOf(verdict.after()));
        history.add(operation);
        workload.checkNotReleased(operation);
        world.trace(TraceType.RETURN, client.name(), end.ordinal());
        world.note(() -> client.name() + " is told " + operation);
        if (operation.after() != null) {
            workload.saw(call.key(), operation.after().version());
        }
    }

    private static AtomicOperation.@Nullable Seen seenOf(final @Nullable Entry entry) {
        return entry == null
                ? null
                : new AtomicOperation.Seen(new String(entry.value(), StandardCharsets.US_ASCII), entry.version());
    }

    private static byte[] bytesOf(final String key) {
        return key.getBytes(StandardCharsets.US_ASCII);
    }

    private AtomicEngine engine() {
        return client.engine().parts().atomic();
    }
}

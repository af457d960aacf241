package io.quorate.testkit.simulation;

import io.quorate.call.internal.Calls;
import io.quorate.call.internal.Faults;
import io.quorate.call.internal.Pacing;
import io.quorate.engine.RingHealth;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.engine.internal.Protocol;
import io.quorate.engine.internal.QuorumEngine;
import io.quorate.metrics.ClientListener;
import io.quorate.metrics.Counter;
import io.quorate.testkit.internal.SeededRandom;
import io.quorate.validation.KeyValuePolicy;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A simulated process with a real client engine. Threads: the simulation thread. */
final class ClientProcess {

    /** The environment and transport of an engine; a client that fails to start tries again with new ones. */
    record Parts(SimulatedEnv env, SimulatedTransport transport) {}

    private static final long START_RETRY_NS = 500_000_000;
    private static final double CHAIN_PROBABILITY = 0.2;

    private final EngineConfig config;
    private final Protocol protocol;
    private final SimulatedProcess process;
    private final Supplier<Parts> newParts;
    private final String name;
    private @Nullable QuorumEngine engine;
    private @Nullable Parts started;

    ClientProcess(
            final EngineConfig config,
            final Protocol protocol,
            final SimulatedProcess process,
            final Supplier<Parts> newParts) {
        this.config = config;
        this.protocol = protocol;
        this.process = process;
        this.newParts = newParts;
        this.name = process.name();
    }

    /** The same process with other options, before its start. */
    ClientProcess with(
            final KeyValuePolicy policy, final EngineConfig.Timing timing, final EngineConfig.Limits limits) {
        final EngineConfig other = new EngineConfig(
                config.seeds(),
                config.ring(),
                config.readQuorum(),
                config.writeQuorum(),
                config.consistency(),
                policy,
                timing,
                limits,
                config.reads(),
                config.start(),
                config.writeOrder(),
                config.reports());
        return new ClientProcess(other, protocol, process, newParts);
    }

    String name() {
        return name;
    }

    SimulatedProcess process() {
        return process;
    }

    /** Starts an engine, retrying until that succeeds. */
    void start(final Runnable onStarted) {
        final Parts parts = newParts.get();
        final QuorumEngine starting =
                new QuorumEngine(config, parts.env(), parts.transport(), ClientListener.NONE, protocol);
        starting.start(error -> {
            if (error == null) {
                engine = starting;
                started = parts;
                onStarted.run();
            } else {
                // Closing the engine inside its own callback would close resources that it is still using.
                process.after(START_RETRY_NS, () -> {
                    starting.close(0);
                    start(onStarted);
                });
            }
        });
    }

    long attemptTimeoutNs() {
        return config.timing().attemptTimeoutNs();
    }

    /** Draws whether the next operation starts in the present callback. It then stays on that callback's loop. */
    boolean chains(final SeededRandom random) {
        return parts().transport().ownsLoop() && random.chance(CHAIN_PROBABILITY);
    }

    /** What a batch needs. */
    Calls calls(final int batchConcurrency) {
        return new Calls(
                engine(),
                parts().env(),
                new Faults(engine().metrics(), ClientListener.NONE),
                config.timing().requestTimeoutNs(),
                batchConcurrency,
                new Pacing(0));
    }

    boolean hasStarted() {
        return engine != null;
    }

    /** Whether its ring has the first epoch and one member, as that of a node without its ring's source has. */
    boolean knowsOnlyOneInitialMember() {
        final RingHealth ring = engine().ringHealth();
        return ring.members() == 1 && ring.epoch() == 1;
    }

    /** Describes resources still in use although the client is idle; empty if there are none. */
    String leftovers() {
        final QuorumEngine running = engine();
        final int inFlight = running.metrics().gauges().inFlight();
        final long bytes = running.metrics().gauges().inFlightBytes();
        final int lingering = running.metrics().gauges().lingering();
        final int repairs = running.metrics().gauges().pendingRepairs();
        final long faults = running.metrics().value(Counter.HANDLER_FAULTS);
        final int calls = parts().transport().openCalls();
        return inFlight + bytes + lingering + repairs + faults + calls == 0 && !process.isPaused()
                ? ""
                : name + " has " + inFlight + " operations and " + bytes + " bytes in flight, " + lingering
                        + " lingering operations, " + repairs + " pending repairs, " + calls + " open sends, " + faults
                        + " handler faults" + (process.isPaused() ? ", and is paused" : "");
    }

    /** How often the client's timer has fired since it started. */
    long wakeCount() {
        return parts().env().wakeCount();
    }

    void close() {
        engine().close(0);
    }

    private Parts parts() {
        if (started == null) {
            throw new IllegalStateException(name + " has not started");
        }
        return started;
    }

    QuorumEngine engine() {
        if (engine == null) {
            throw new IllegalStateException(name + " has not started");
        }
        return engine;
    }
}

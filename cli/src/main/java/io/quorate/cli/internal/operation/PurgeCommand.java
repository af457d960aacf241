package io.quorate.cli.internal.operation;

import static io.quorate.cli.internal.data.FutureVersions.isFromTheFuture;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.error.NodeAnswer;
import io.quorate.error.QuorumNotMetException;
import io.quorate.node.NodeConfig;
import io.quorate.ring.internal.AtomicNames;
import io.quorate.transport.AtomicStates;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.validation.internal.KeyText;
import io.quorate.version.Version;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes versions from the future. */
@Command(
        name = "purge",
        description = "Removes a future-dated version, left by a wrong clock, that hides all later puts.",
        footer = {
            "",
            "Example:",
            "  quorate purge --target quorate://127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 user/42",
            "",
            "purge only removes versions more than 10 s ahead of the clocks of this machine and the nodes."
                    + " The value is lost: write the right one afterwards. All nodes that hold the key must be up. If one"
                    + " is down, purge fails: run it again when all are back.",
            "",
            "An atomic key has two records, its state and its promise, and either can block it. Stop its writers before you"
                    + " purge it: its guarantees start over, and its fencing tokens may go back."
        })
public final class PurgeCommand extends KeyCommand {

    /** Names and states of atomic keys are longer than their keys and values. */
    private static final KeyValuePolicy RECORDS = KeyValuePolicy.binary(
            NodeConfig.DEFAULT_MAX_KEY_BYTES + AtomicNames.SUFFIX_BYTES,
            NodeConfig.DEFAULT_MAX_VALUE_BYTES + AtomicStates.MAX_OVERHEAD_BYTES);

    @Option(names = "--atomic", description = "Purge the atomic key of this name, instead of the plain one.")
    private boolean atomic;

    @Override
    int call(final byte[] bytes) {
        try (QuorateClient connected = connect()) {
            // A quorum may miss a version that a minority holds.
            client.readQuorum(connected.explain(bytes).replicas().size());
        }
        return atomic ? purgeAtomic(bytes) : purgePlain(bytes);
    }

    private int purgePlain(final byte[] key) {
        try (QuorateClient connected = connect()) {
            final Version held = newest(connected, key);
            if (!isFromTheFuture(held)) {
                warn("key " + KeyText.withItsEnd(key) + " has no version from the future"
                        + (held == null ? "" : ", only version " + held));
                return ExitCode.FAILED;
            }
            purge(connected, key, held, "");
            return ExitCode.OK;
        }
    }

    private int purgeAtomic(final byte[] key) {
        try (QuorateClient connected = connect(RECORDS)) {
            final Version state = newest(connected, AtomicNames.stateOf(key));
            final Version promise = newest(connected, AtomicNames.promiseOf(key));
            if (!isFromTheFuture(state) && !isFromTheFuture(promise)) {
                warn("atomic key " + KeyText.withItsEnd(key) + " has no version from the future");
                return ExitCode.FAILED;
            }
            // The promise last: it keeps writers out until the state is gone.
            purge(connected, AtomicNames.stateOf(key), state, "state: ");
            purge(connected, AtomicNames.promiseOf(key), promise, "promise: ");
            warn("the fencing tokens of this key may go back: whatever checks them must forget the higher ones");
            return ExitCode.OK;
        }
    }

    /** Replicas may hold different versions from the future: below the highest the next one comes to light. */
    private void purge(
            final QuorateClient connected, final byte[] name, final @Nullable Version highest, final String label) {
        Version held = highest;
        while (held != null && isFromTheFuture(held)) {
            connected.purge(name, held, CallOptions.DEFAULT);
            spec.commandLine().getOut().println(label + "purged version " + held);
            held = newest(connected, name);
        }
        spec.commandLine().getOut().println(label + (held == null ? "now absent" : "now version " + held));
    }

    /** Returns the newest version on any replica. Replicas that purged it do not take it back, so a get cannot confirm it. */
    private @Nullable Version newest(final QuorateClient connected, final byte[] bytes) {
        try {
            return connected.get(bytes).version();
        } catch (final QuorumNotMetException e) {
            if (e.reason() != QuorumNotMetException.Reason.CONFIRM) {
                warn("a purge needs every node that holds the key: repeat it when all of them are up");
                throw e;
            }
            return e.answers().stream()
                    .map(NodeAnswer::version)
                    .filter(Objects::nonNull)
                    .max(Comparator.naturalOrder())
                    .orElse(null);
        }
    }
}

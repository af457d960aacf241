package io.quorate.load.cli.operation;

import io.quorate.CallOptions;
import io.quorate.QuorateClient;
import io.quorate.error.NodeAnswer;
import io.quorate.error.QuorumNotMetException;
import io.quorate.load.cli.program.ExitCode;
import io.quorate.validation.KeyText;
import io.quorate.version.Version;
import java.util.Comparator;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;

/** Removes versions from the future. */
@Command(
        name = "purge",
        description = "Removes a future-dated version, left by a wrong clock, that hides all later puts.",
        footer = {
            "",
            "Example:",
            "  quorate purge --target 127.0.0.1:7001,127.0.0.1:7002,127.0.0.1:7003 user/42",
            "",
            "purge only removes versions more than 10 s ahead of the clocks of this machine and the nodes."
                    + " The value is lost: write the right one afterwards. All nodes that hold the key must be up. If one"
                    + " is down, purge fails: run it again when all are back."
        })
public final class PurgeCommand extends KeyCommand {

    @Override
    int call(final byte[] bytes) {
        try (QuorateClient connected = connect()) {
            // A quorum may miss a version that a minority holds.
            client.readQuorum(connected.explain(bytes).replicas().size());
        }
        try (QuorateClient connected = connect()) {
            Version held = newest(connected, bytes);
            if (held == null || !isFromTheFuture(held)) {
                warn("key " + KeyText.of(bytes) + " has no version from the future"
                        + (held == null ? "" : ", only version " + held));
                return ExitCode.FAILED;
            }
            // Replicas may hold different ones: below the highest the next one comes to light.
            while (held != null && isFromTheFuture(held)) {
                connected.purge(bytes, held, CallOptions.DEFAULT);
                spec.commandLine().getOut().println("purged version " + held);
                held = newest(connected, bytes);
            }
            spec.commandLine().getOut().println(held == null ? "now absent" : "now version " + held);
            return ExitCode.OK;
        }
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

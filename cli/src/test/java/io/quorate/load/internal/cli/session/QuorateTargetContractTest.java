package io.quorate.load.internal.cli.session;

import io.quorate.cli.Quorate;
import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.load.internal.target.QuorateTarget;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import io.quorate.testkit.contract.target.ServerProcess;
import io.quorate.testkit.contract.target.TargetContract;
import io.quorate.testkit.contract.target.TargetServer;
import io.quorate.testkit.internal.Jvm;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A Quorate node in a process of its own, with the client of this program. */
@Timeout(300)
@Tag("slow")
@Tag("full")
class QuorateTargetContractTest extends TargetContract {

    @TempDir
    private static Path logs;

    /** Has options and nothing to do. */
    @Command(name = "options")
    private static final class Options {
        @Spec
        private CommandSpec spec;

        @Mixin
        private ClientOptions client;
    }

    @Override
    protected TargetServer startServer() throws IOException, InterruptedException {
        final int port = ServerProcess.freePort();
        final List<String> command = Jvm.command(
                List.of(),
                Quorate.class,
                "node",
                "--listen=127.0.0.1:" + port,
                "--warmup=0s",
                // In memory, it would come back as another cluster, which its clients refuse.
                "--data=" + logs.resolve("data-" + port),
                "--replication-factor=1");
        return ServerProcess.start(port, command, logs.resolve("node.log"));
    }

    @Override
    protected TargetProvider provider() {
        return new TargetProvider() {
            @Override
            public List<String> schemes() {
                return List.of("quorate");
            }

            @Override
            public String description() {
                return "Quorate nodes";
            }

            @Override
            public List<TargetOption> options() {
                return List.of();
            }

            @Override
            public Target create(final TargetConfig config) {
                final Options options = new Options();
                new CommandLine(options)
                        .setCaseInsensitiveEnumValuesAllowed(true)
                        .parseArgs(
                                "--replication-factor=1",
                                "--read-quorum=1",
                                "--write-quorum=1",
                                "--timeout=" + config.timeout().toMillis() + "ms");
                final ClientFactory clients = new ClientFactory(options.spec, options.client, config.maxInFlight());
                return new QuorateTarget(
                        listener ->
                                clients.connect(String.join(",", config.servers()), config.connectTimeout(), listener),
                        Promise.REGULAR,
                        new Capabilities(true, false, 128, 2_048),
                        config.events());
            }
        };
    }
}

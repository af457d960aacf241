package io.quorate.cli;

import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.Logging;
import io.quorate.internal.net.FreePorts;
import io.quorate.server.NodeServer;
import io.quorate.server.NodeStartException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;

/** Loads the classes that usual commands need, for {@link SharedClasses}: a cluster on loopback, with loads and single operations. */
final class SampleUse {

    private static final String HOST = "127.0.0.1";
    private static final int NODES = 3;
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(60);
    private static final String LOAD =
            "run --keys=50 --mix=get=50,put=50 --rate=200 --warmup=0s --duration=200ms --timeout=30s --dial-timeout=30s";

    private SampleUse() {}

    /** Takes a folder to write to. */
    public static void main(final String[] args)
            throws IOException, InterruptedException, NodeStartException, TimeoutException {
        Logging.configure(false);
        final List<String> members = FreePorts.find(HOST, NODES).stream()
                .map(port -> HOST + ":" + port)
                .toList();
        final List<NodeServer> nodes = new ArrayList<>();
        for (final String member : members) {
            nodes.add(NodeServer.builder().listen(member).peers(members).start());
        }
        for (final NodeServer node : nodes) {
            node.awaitReady(READY_TIMEOUT);
        }
        for (final String transport : List.of("direct", "grpc")) {
            final List<String> load = new ArrayList<>(List.of(LOAD.split(" ")));
            load.addAll(List.of(
                    "--transport=" + transport, "--target=" + members.get(0), "--out=" + Path.of(args[0], transport)));
            final int exitCode = Quorate.execute(Quorate.commandLine(), load.toArray(String[]::new));
            if (exitCode != ExitCode.OK && exitCode != ExitCode.RATE_NOT_HELD) {
                System.exit(exitCode);
            }
        }
        for (final String line : List.of("put a b", "get a", "atomic put a b", "atomic get a --json", "keys")) {
            final String[] command =
                    (line + " --target=quorate://" + members.get(0) + "?timeout=30s&dial-timeout=30s").split(" ", -1);
            Quorate.run(
                    new StandardOutput(OutputStream.nullOutputStream()), new PrintWriter(Writer.nullWriter()), command);
        }
        nodes.forEach(NodeServer::close);
        System.exit(ExitCode.OK);
    }
}

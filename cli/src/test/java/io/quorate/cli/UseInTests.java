package io.quorate.cli;

import io.quorate.cli.support.internal.program.Logging;
import io.quorate.server.NodeServer;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.time.Duration;

/** Loads the classes for {@link ClassArchive}: those of {@link SampleUse}, and of a node with a data folder and metrics. */
final class UseInTests {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private UseInTests() {}

    /** Takes a folder to write to. */
    public static void main(final String[] args) throws Exception {
        Logging.configure(false);
        try (NodeServer node = NodeServer.builder()
                .listen("127.0.0.1:0")
                .data(Path.of(args[0], "data"))
                .metricsListen("127.0.0.1:0")
                .warmup(Duration.ZERO)
                .start()) {
            node.awaitReady(TIMEOUT);
            final URLConnection metrics = URI.create("http://" + node.metricsAddress() + "/metrics")
                    .toURL()
                    .openConnection();
            metrics.setConnectTimeout((int) TIMEOUT.toMillis());
            metrics.setReadTimeout((int) TIMEOUT.toMillis());
            try (InputStream page = metrics.getInputStream()) {
                page.readAllBytes();
            }
        }
        for (final String command : new String[] {"node", "cluster"}) {
            Quorate.run(
                    new StandardOutput(OutputStream.nullOutputStream()),
                    new PrintWriter(Writer.nullWriter()),
                    new String[] {command, "--help"});
        }
        SampleUse.main(args);
    }
}

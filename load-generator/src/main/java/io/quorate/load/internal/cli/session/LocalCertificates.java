package io.quorate.load.internal.cli.session;

import io.quorate.internal.tls.TrialAuthority;
import io.quorate.transport.grpc.GrpcTls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/** One certificate for all nodes of a local cluster and its client, in a folder of its own, which is deleted in the end. */
final class LocalCertificates implements AutoCloseable {
    private static final Duration VALIDITY = Duration.ofDays(30);

    private final Path folder;
    private final GrpcTls files;

    /** Blocks for some seconds. */
    LocalCertificates() throws IOException, InterruptedException {
        this.folder = Files.createTempDirectory("quorate-certificates");
        boolean isMade = false;
        try {
            final TrialAuthority authority = TrialAuthority.in(folder);
            final TrialAuthority.Issued certificate = authority.issue(VALIDITY, "127.0.0.1");
            this.files = new GrpcTls(authority.certificate(), certificate.certificate(), certificate.key());
            isMade = true;
        } finally {
            if (!isMade) {
                close();
            }
        }
    }

    GrpcTls files() {
        return files;
    }

    @Override
    public void close() {
        try (Stream<Path> made = Files.list(folder)) {
            for (final Path file : made.toList()) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(folder);
        } catch (final IOException e) {
            throw new UncheckedIOException("the certificates of the local nodes cannot be deleted", e);
        }
    }
}

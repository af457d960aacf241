package io.quorate.cli.internal.certs;

import io.quorate.cli.support.internal.option.PasswordFile;
import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Makes certificates to try TLS with. */
@Command(
        name = "certs",
        description = {
            "Creates a CA and certificates for testing TLS: one for each NAME, for nodes and clients alike.",
            "The CA's key, ca.p12, has no password. In production, use certificates from your own CA."
        },
        footer = {
            "",
            "A node and a client:",
            "  quorate certs --out certs 127.0.0.1 app.example",
            "  quorate node --listen 127.0.0.1:7001 --tls-cert certs/127.0.0.1.crt --tls-key certs/127.0.0.1.key"
                    + " --tls-client-ca certs/ca.crt &",
            "  quorate put --target quorate://127.0.0.1:7001 --tls-ca certs/ca.crt --tls-cert certs/app.example.crt --tls-key"
                    + " certs/app.example.key greeting hello"
        })
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class CertsCommand implements Callable<Integer> {
    private static final int MAX_DAYS = 3_650;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            required = true,
            description = "Directory for the files. An existing CA in it is reused.")
    private Path folder;

    @Option(
            names = "--days",
            paramLabel = "NUMBER",
            defaultValue = "30",
            description = "How long the certificates are valid (default: ${DEFAULT-VALUE}).")
    private int days;

    @Option(
            names = "--password-file",
            paramLabel = "FILE",
            description =
                    "Also write each certificate and its key into one PKCS #12 file. The first line of FILE is the"
                            + " password.")
    private @Nullable Path passwordFile;

    @Parameters(
            paramLabel = "NAME[,NAME...]",
            arity = "1..*",
            description =
                    "Certificate subject: host name, IP address or URI. Names joined by commas share one certificate,"
                            + " whose files are named after the first.")
    private List<String> owners;

    @Override
    public Integer call() throws InterruptedException {
        if (days < 1 || days > MAX_DAYS) {
            throw new UsageError(spec, "--days=" + days + " must be 1 to " + MAX_DAYS);
        }
        final String password = passwordFile == null ? null : PasswordFile.read(spec, "--password-file", passwordFile);
        final PrintWriter out = spec.commandLine().getOut();
        try {
            final TestAuthority authority = TestAuthority.in(folder);
            out.println(authority.certificate());
            for (final String owner : owners) {
                final TestCertificate made = authority.issue(Duration.ofDays(days), owner.split(",", -1));
                out.println(made.certificate());
                out.println(made.key());
                if (password != null) {
                    out.println(made.pkcs12(password));
                }
            }
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, String.valueOf(e.getMessage()), e);
        } catch (final IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED, "cannot make certificates in " + folder + ": " + e.getMessage(), e);
        }
        return ExitCode.OK;
    }
}

package io.quorate.cli.support.internal.option;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.grpc.GrpcTransport;
import io.quorate.transport.grpc.GrpcTransportOptions;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How a command's connections are encrypted. URLs of other targets have options of the same names. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class TlsOptions {
    /** The option for the password, which nodes have too. */
    public static final String PASSWORD_FILE = "--tls-password-file";

    /** Its help. */
    public static final String PASSWORD_TEXT =
            "File whose first line is the password of the PKCS #12 files (default: the environment variable"
                    + " QUORATE_TLS_PASSWORD, or no password).";

    private static final String PREFIX = "--tls";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--tls",
            description =
                    "Encrypt connections. Without --tls-ca, trust the CAs that Java trusts. Nodes that the command"
                            + " itself starts get temporary certificates.")
    private boolean tls;

    @Option(
            names = "--tls-ca",
            paramLabel = "FILE",
            description =
                    "Encrypt connections, and trust nodes with a certificate from a CA in this PEM or PKCS #12 file.")
    private @Nullable Path ca;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description =
                    "PEM file with this client's certificate, for nodes that ask for one; or a PKCS #12 file that also has"
                            + " its key.")
    private @Nullable Path certificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "PEM file with the private key of --tls-cert, if that has none.")
    private @Nullable Path key;

    @Option(names = PASSWORD_FILE, paramLabel = "FILE", description = PASSWORD_TEXT)
    private @Nullable Path passwordFile;

    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            description = "File with the token that authenticates this client. Requires TLS.")
    private @Nullable Path tokenFile;

    /** {@return what to do if a node has refused a connection for its lack of TLS; null for any other problem} */
    public static @Nullable String adviceOn(final String problem) {
        return problem.contains("requires TLS")
                ? "give --tls-ca, and your login by --tls-cert and --tls-key, or by --token-file"
                : null;
    }

    /** {@return the file with the client's token, if it has one} */
    @Nullable
    Path tokenFile() {
        return tokenFile;
    }

    /** {@return the files that encrypt connections; null for plaintext} */
    public @Nullable GrpcTls files() {
        return isWanted() ? new GrpcTls(ca, certificate, key, passwordFile) : null;
    }

    /** {@return the same for Redis servers, checked} */
    public @Nullable GrpcTls filesForRedis() {
        check();
        checkForRedis();
        return files();
    }

    /** {@return whether connections are to be encrypted} */
    public boolean isWanted() {
        return tls || ca != null || certificate != null || key != null;
    }

    /** {@return a transport to Quorate nodes, encrypted as the options say} */
    public GrpcTransport toNodes(final Duration dialTimeout) {
        check();
        final GrpcTransportOptions.Builder options =
                GrpcTransportOptions.builder().dialTimeout(dialTimeout);
        final GrpcTls files = files();
        if (files != null) {
            options.tls(files);
        }
        if (tokenFile != null) {
            options.tokenFile(tokenFile);
        }
        try {
            return GrpcTransport.create(options.build());
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, OptionNames.in(String.valueOf(e.getMessage())), e);
        }
    }

    /** Whether an option is one of these. */
    public static boolean has(final String option) {
        return option.startsWith(PREFIX);
    }

    void check() {
        checkKey(spec, certificate, key);
        if (passwordFile != null && ca == null && certificate == null) {
            throw new UsageError(spec, PASSWORD_FILE + " needs --tls-ca or --tls-cert, a PKCS #12 file");
        }
        if (tokenFile != null && !isWanted()) {
            throw new UsageError(spec, "--token-file needs encryption: add --tls-ca, or --tls");
        }
    }

    /** Refuses what Redis servers, or the connections to them, do not know. */
    void checkForRedis() {
        if (passwordFile != null || (certificate != null && key == null)) {
            throw new UsageError(
                    spec, "Redis servers take PEM files: pass --tls-cert and --tls-key, without a password");
        }
        if (tokenFile != null) {
            throw new UsageError(spec, "--token-file is for Quorate nodes: leave it out");
        }
    }

    /** {@return whether an option names a CA, a certificate or a token} */
    public boolean hasFiles() {
        return ca != null || certificate != null || tokenFile != null;
    }

    /** Refuses a key without its certificate. */
    public static void checkKey(final CommandSpec spec, final @Nullable Path certificate, final @Nullable Path key) {
        if (certificate == null && key != null) {
            throw new UsageError(spec, "--tls-key needs --tls-cert, the certificate of the key");
        }
    }
}

package io.quorate.cli.internal.options;

import io.quorate.cli.support.internal.option.TlsOptions;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.server.NodeServerBuilder;
import io.quorate.server.grpc.GrpcNodeServerOptions;
import io.quorate.transport.grpc.GrpcTls;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How a node encrypts its connections. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class NodeTlsOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--tls-cert",
            paramLabel = "FILE",
            description =
                    "Encrypt connections, with the certificate in this file. It must be for the host in the node's"
                            + " advertised name. PEM, or PKCS #12 with the key.")
    private @Nullable Path certificate;

    @Option(
            names = "--tls-key",
            paramLabel = "FILE",
            description = "PEM file with the private key of --tls-cert, if that has none.")
    private @Nullable Path key;

    @Option(names = TlsOptions.PASSWORD_FILE, paramLabel = "FILE", description = TlsOptions.PASSWORD_TEXT)
    private @Nullable Path passwordFile;

    @Option(
            names = "--tls-client-ca",
            paramLabel = "FILE",
            description = "Accept only clients with a certificate from a CA in this PEM or PKCS #12 file.")
    private @Nullable Path clientCa;

    @Option(
            names = "--tls-peer-ca",
            paramLabel = "FILE",
            description = "File with the CAs of the other nodes (default: --tls-client-ca).")
    private @Nullable Path peerCa;

    @Option(
            names = "--access",
            paramLabel = "FILE",
            description =
                    "Serve only the clients in this file, each with its permissions (docs/security.md). Needs --tls-cert.")
    private @Nullable Path access;

    @Option(
            names = "--insecure-plaintext",
            description =
                    "Allow connections from other machines, although they are neither encrypted nor authenticated.")
    private boolean insecurePlaintext;

    @Option(
            names = "--allow-anonymous",
            description =
                    "With --tls-cert, allow connections from other machines without --tls-client-ca or --access, although"
                            + " anybody can then read and write all keys.")
    private boolean allowAnonymous;

    /** Sets what these options say; a usage error if they contradict each other. */
    public void apply(final NodeServerBuilder node) {
        TlsOptions.checkKey(spec, certificate, key);
        if (certificate == null && passwordFile != null) {
            throw new UsageError(spec, TlsOptions.PASSWORD_FILE + " needs --tls-cert: the node has no certificate");
        }
        if (certificate == null && clientCa != null) {
            throw new UsageError(spec, "--tls-client-ca needs --tls-cert: the node has no certificate");
        }
        if (certificate == null && access != null) {
            throw new UsageError(spec, "--access needs --tls-cert, to know who its clients are");
        }
        if (certificate != null && insecurePlaintext) {
            throw new UsageError(spec, "--insecure-plaintext contradicts --tls-cert: leave one of them out");
        }
        node.allowAnonymous(allowAnonymous);
        if (peerCa != null) {
            node.peerCa(peerCa);
        }
    }

    /** Sets what they say of the node's server. */
    public void applyToServer(final GrpcNodeServerOptions.Builder options) {
        if (certificate != null) {
            options.tls(new GrpcTls(clientCa, certificate, key, passwordFile));
        }
        if (access != null) {
            options.access(access);
        }
        options.allowNonLoopback(insecurePlaintext);
    }
}

package io.quorate.transport.direct.internal.dial;

import io.quorate.internal.files.Identity;
import io.quorate.internal.tls.TlsFiles;
import io.quorate.internal.tls.TokenFile;
import io.quorate.ring.internal.HostPort;
import io.quorate.transport.direct.DirectTls;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a client trusts and shows. Follows its files.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Errors.</b> The constructor throws an {@link IllegalArgumentException} that names
 * the file.
 */
final class Credentials implements TlsFiles.Receiver, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Credentials.class);

    private final TlsFiles files;
    private final @Nullable TokenFile token;
    /** Null for the JDK's. */
    private volatile TrustManager @Nullable [] trust;

    private volatile @Nullable Identity identity;

    Credentials(final DirectTls tls, final @Nullable Path tokenFile) {
        this.files = new TlsFiles(tls.ca(), tls.certificate(), tls.key(), tls.passwordFile(), TlsFiles.LOOK_MS, this);
        this.token = tokenFile == null ? null : new TokenFile(tokenFile, files);
    }

    @Override
    public void trust(final X509Certificate[] authorities) throws IOException, GeneralSecurityException {
        trust = new TrustManager[] {TlsFiles.trusting(authorities)};
    }

    @Override
    public void show(final Identity newIdentity) {
        identity = newIdentity;
    }

    @Override
    public void warn(final String warning) {
        LOG.warn("{}", warning);
    }

    /** An engine for one connection, to a node whose certificate must name that host. */
    SSLEngine newEngine(final HostPort node) throws SSLException {
        final Identity shown = identity;
        try {
            // A context of its own has no session to resume, which would skip the check of the node's certificate.
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(shown == null ? new KeyManager[0] : new KeyManager[] {new OneKey(shown)}, trust, null);
            final SSLEngine engine = context.createSSLEngine(node.host(), node.port());
            engine.setUseClientMode(true);
            final SSLParameters parameters = engine.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
            engine.setSSLParameters(parameters);
            return engine;
        } catch (final GeneralSecurityException e) {
            throw new SSLException(e);
        }
    }

    /** The token as its file has it now; empty if there is none. */
    String token() {
        if (token == null) {
            return "";
        }
        token.refresh();
        return token.token();
    }

    int changeCount() {
        return files.changes();
    }

    @Override
    public void close() {
        files.close();
    }

    /**
     * Shows the certificate whichever CAs the node names. The JDK's managers would show none then, and the node could
     * not say what is wrong with it.
     */
    private static final class OneKey extends X509ExtendedKeyManager {

        private static final String ALIAS = "own";

        private final Identity identity;

        OneKey(final Identity identity) {
            this.identity = identity;
        }

        @Override
        public String chooseEngineClientAlias(final String[] types, final Principal[] issuers, final SSLEngine engine) {
            return ALIAS;
        }

        @Override
        public String chooseClientAlias(final String[] types, final Principal[] issuers, final Socket socket) {
            return ALIAS;
        }

        @Override
        public String[] getClientAliases(final String type, final Principal[] issuers) {
            return new String[] {ALIAS};
        }

        @Override
        public X509Certificate[] getCertificateChain(final String alias) {
            return identity.chain();
        }

        @Override
        public PrivateKey getPrivateKey(final String alias) {
            return identity.key();
        }

        @Override
        public String[] getServerAliases(final String type, final Principal[] issuers) {
            return new String[0];
        }

        @Override
        public @Nullable String chooseServerAlias(final String type, final Principal[] issuers, final Socket socket) {
            return null;
        }
    }
}

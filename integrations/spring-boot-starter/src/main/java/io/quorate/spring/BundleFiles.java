package io.quorate.spring;

import io.quorate.internal.files.MemoryFiles;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.StringUtils;

/**
 * Hands an SSL bundle to the transports, which read and watch PEM files. These files exist only in memory, until the
 * context closes.
 */
@SuppressWarnings("checkstyle:Clock") // never simulated
final class BundleFiles implements DisposableBean {

    private final @Nullable String name;
    private final ObjectProvider<SslBundles> bundles;
    private final Path authorities = Path.of("ssl-bundle-" + UUID.randomUUID(), "ca.pem");
    private final Path identityFile = authorities.resolveSibling("identity.pem");
    private boolean isClosed;

    BundleFiles(final QuorateSslProperties properties, final ObjectProvider<SslBundles> bundles) {
        this.name = StringUtils.hasText(properties.bundle()) ? properties.bundle() : null;
        this.bundles = bundles;
    }

    /** The URL with the files of the given bundle, or else of the named one, if there is any. */
    synchronized ClientUrl addTo(final ClientUrl url, final @Nullable SslBundle given) {
        if (given != null) {
            return export(given, url);
        }
        if (name == null) {
            return url;
        }
        bundles.getObject().addBundleUpdateHandler(name, changed -> reload(changed, url));
        return export(bundles.getObject().getBundle(name), url);
    }

    private synchronized void reload(final SslBundle changed, final ClientUrl url) {
        try {
            if (!isClosed) {
                export(changed, url);
            }
        } catch (final RuntimeException e) {
            // The bundle's other users must still hear of the change.
            LoggerFactory.getLogger(BundleFiles.class).warn("the client keeps the old SSL bundle {}", name, e);
        }
    }

    private ClientUrl export(final SslBundle bundle, final ClientUrl url) {
        for (final Parameter parameter : url.parameters().keySet()) {
            if (parameter.text().startsWith("tls-") || (parameter == Parameter.TLS && !url.wantsTls())) {
                throw new IllegalArgumentException(parameter.text() + " contradicts the SSL bundle: remove one");
            }
        }
        if (bundle.getOptions().isSpecified()) {
            throw new IllegalArgumentException("the SSL bundle sets ciphers or protocols, which the client cannot"
                    + " apply: give it a bundle without options");
        }
        try {
            final String identity = identityOf(bundle);
            final X509TrustManager trust =
                    (X509TrustManager) bundle.getManagers().getTrustManagers()[0];
            final ClientUrl trusting =
                    url.with(Parameter.TLS_CA, publish(authorities, pem(trust.getAcceptedIssuers())));
            if (identity == null) {
                return trusting;
            }
            // In one file, a certificate and its key change together.
            final String file = publish(identityFile, identity);
            return trusting.with(Parameter.TLS_CERT, file).with(Parameter.TLS_KEY, file);
        } catch (final GeneralSecurityException e) {
            throw new IllegalArgumentException("the SSL bundle cannot be read: " + e.getMessage(), e);
        }
    }

    private static @Nullable String identityOf(final SslBundle bundle) throws GeneralSecurityException {
        final KeyStore store = bundle.getStores().getKeyStore();
        if (store == null) {
            return null;
        }
        final String chosen = bundle.getKey().getAlias();
        final List<String> aliases = new ArrayList<>();
        for (final String alias : chosen == null ? Collections.list(store.aliases()) : List.of(chosen)) {
            if (store.entryInstanceOf(alias, KeyStore.PrivateKeyEntry.class)) {
                aliases.add(alias);
            }
        }
        if (aliases.size() != 1) {
            throw new GeneralSecurityException(
                    "it selects the private keys " + aliases + ": name one by its key.alias");
        }
        final String password = Objects.requireNonNullElse(
                bundle.getKey().getPassword(),
                Objects.toString(bundle.getStores().getKeyStorePassword(), ""));
        final byte[] key = store.getKey(aliases.get(0), password.toCharArray()).getEncoded();
        if (key == null) {
            throw new GeneralSecurityException("its private key cannot be exported: use a key from a file");
        }
        return pem(store.getCertificateChain(aliases.get(0))) + pem("PRIVATE KEY", key);
    }

    private static String pem(final Certificate[] certificates) throws GeneralSecurityException {
        final StringBuilder text = new StringBuilder();
        for (final Certificate certificate : certificates) {
            text.append(pem("CERTIFICATE", certificate.getEncoded()));
        }
        return text.toString();
    }

    private static String pem(final String label, final byte[] content) {
        return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END "
                + label + "-----\n";
    }

    private static String publish(final Path file, final String content) {
        MemoryFiles.put(file, content.getBytes(StandardCharsets.US_ASCII));
        return file.toString();
    }

    @Override
    public synchronized void destroy() {
        isClosed = true;
        MemoryFiles.remove(authorities);
        MemoryFiles.remove(identityFile);
    }
}

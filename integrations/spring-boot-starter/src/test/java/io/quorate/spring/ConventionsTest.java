package io.quorate.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.internal.files.UserFile;
import io.quorate.shedlock.QuorateLockProvider;
import io.quorate.testkit.internal.Ports;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.testkit.server.internal.TestCertificate;
import io.quorate.transport.direct.internal.url.DirectProvider;
import io.quorate.transport.internal.packet.Preface;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLSocket;
import net.javacrumbs.shedlock.core.LockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.aot.AotServices;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.NestedExceptionUtils;

class ConventionsTest {

    private static final String EMBEDDED = "quorate+embedded://";

    private final ApplicationContextRunner runner = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(QuorateAutoConfiguration.class, QuorateLockAutoConfiguration.class));
    private final ApplicationContextRunner embedded = runner.withPropertyValues("quorate.url=" + EMBEDDED);

    @Test
    void shouldProvideLocksWhenThereIsShedLockAndNoOtherProvider() {
        final LockProvider own = lock -> Optional.empty();

        embedded.run(context -> assertInstanceOf(QuorateLockProvider.class, context.getBean(LockProvider.class)));
        embedded.withBean(LockProvider.class, () -> own)
                .run(context -> assertSame(own, context.getBean(LockProvider.class)));
        embedded.withClassLoader(new FilteredClassLoader("net.javacrumbs"))
                .run(context -> assertFalse(context.containsBean("quorateLockProvider")));
    }

    /** As {@code @MockitoBean} and {@code @TestBean} do, after the conditions were evaluated. */
    @Test
    void shouldNeedNoUrlWhenATestReplacesTheClient() {
        try (QuorateClient own = QuorateClient.connect(EMBEDDED)) {
            runner.withInitializer(context ->
                            context.addBeanFactoryPostProcessor(beans -> beans.registerSingleton("quorateClient", own)))
                    .run(context -> assertSame(own, context.getBean(QuorateClient.class)));
        }
    }

    @Test
    void shouldReplaceOnlyTheUrlWhenThereAreConnectionDetails() {
        embedded.withBean(QuorateConnectionDetails.class, () -> () -> EMBEDDED + "?nodes=5")
                .withPropertyValues(
                        "quorate.write-quorum=3", "quorate.connect-in-background=false", "quorate.ssl.bundle=unused")
                .run(context -> {
                    assertEquals(5, context.getBean(QuorateClient.class).nodes().size());
                    assertEquals(
                            3,
                            context.getBean(QuorateClient.class).replication().writeQuorum());
                });
    }

    @Test
    @Tag("slow")
    void shouldNotStartWhenABundleIsMisspeltOrCannotBeApplied() {
        final SslBundle strict = SslBundle.of(null, null, SslOptions.of(null, Set.of("TLSv1.3")));
        Map.of(
                        "ssl.bundel=b",
                        "ssl.bundel",
                        "ssl.bundle=other",
                        "'other'",
                        "tls=false",
                        "tls contradicts",
                        "tls-ca=ca.pem",
                        "tls-ca contradicts",
                        "tls=true",
                        "ciphers or protocols")
                .forEach((property, expected) -> withBundles(new DefaultSslBundleRegistry("b", strict), 1)
                        .withPropertyValues("quorate." + property)
                        .run(context -> assertTrue(
                                NestedExceptionUtils.getMostSpecificCause(context.getStartupFailure())
                                        .getMessage()
                                        .contains(expected),
                                property)));
    }

    @Test
    @Tag("slow")
    @Tag("full")
    void shouldShowTheNewCertificateWhenTheBundleIsReloaded(@TempDir final Path folder) throws Exception {
        final TestAuthority authority = TestAuthority.in(folder);
        final SslBundle first = bundle(authority, "127.0.0.1");
        final SslBundle second = bundle(authority, "second");
        final DefaultSslBundleRegistry bundles = new DefaultSslBundleRegistry("b", first);
        final List<Path> copies = new ArrayList<>();

        try (ServerSocket server = new ServerSocket(Ports.take(), 50, InetAddress.getLoopbackAddress())) {
            server.setSoTimeout(60_000);
            withBundles(bundles, server.getLocalPort()).run(context -> {
                awaitClient(server, first, first);
                bundles.updateBundle("b", second);
                awaitClient(server, first, second);
                copies.add(context.getBean(BundleFiles.class)
                        .addTo(ClientUrl.parse("quorate://a:1"), second)
                        .file(Parameter.TLS_KEY));
                assertTrue(UserFile.TLS.text(copies.get(0)).contains("PRIVATE KEY"));
                assertFalse(Files.exists(copies.get(0)));
            });
        }

        assertThrows(IOException.class, () -> UserFile.TLS.text(copies.get(0)));
    }

    @Test
    void shouldNameWhatIsFoundAtRunTimeWhenABuildAsksForHints() {
        final String script = "io/quorate/transport/redis/internal/atomic.lua";
        assertTrue(Files.exists(Path.of("../../transport-redis/src/main/resources", script)), "the scripts have moved");
        final RuntimeHints hints = new RuntimeHints();
        AotServices.factories().load(RuntimeHintsRegistrar.class).stream()
                .filter(QuorateHints.class::isInstance)
                .forEach(registrar -> registrar.registerHints(hints, getClass().getClassLoader()));

        assertTrue(RuntimeHintsPredicates.reflection()
                .onMethod(QuorateProperties.class, "timeout")
                .invoke()
                .test(hints));
        assertTrue(
                RuntimeHintsPredicates.reflection().onType(DirectProvider.class).test(hints));
        assertTrue(RuntimeHintsPredicates.resource().forResource(script).test(hints));
    }

    private ApplicationContextRunner withBundles(final SslBundles bundles, final int port) {
        return runner.withBean(SslBundles.class, () -> bundles)
                .withPropertyValues(
                        "quorate.url=quorate://127.0.0.1:" + port + "?dial-timeout=60s&max-probe-delay=200ms",
                        "quorate.ssl.bundle=b");
    }

    /** The client dials again after each connection that ends. */
    private static void awaitClient(final ServerSocket server, final SslBundle own, final SslBundle expected)
            throws IOException, GeneralSecurityException {
        final Instant deadline = Instant.now().plus(Duration.ofMinutes(2));
        Certificate shown;
        do {
            assertTrue(Instant.now().isBefore(deadline));
            try (Socket plain = server.accept()) {
                plain.setSoTimeout(60_000);
                plain.getOutputStream().write(plain.getInputStream().readNBytes(Preface.BYTES));
                final SSLSocket client =
                        (SSLSocket) own.createSslContext().getSocketFactory().createSocket(plain, null, true);
                client.setNeedClientAuth(true);
                client.startHandshake();
                shown = client.getSession().getPeerCertificates()[0];
            }
        } while (expected.getStores().getKeyStore().getCertificateAlias(shown) == null);
    }

    private static SslBundle bundle(final TestAuthority authority, final String name) throws Exception {
        final TestCertificate own = authority.issue(Duration.ofDays(30), name);
        return SslBundle.of(new PemSslStoreBundle(
                PemSslStoreDetails.forCertificate(own.certificate().toString())
                        .withPrivateKey(own.key().toString()),
                PemSslStoreDetails.forCertificate(authority.certificate().toString())));
    }
}

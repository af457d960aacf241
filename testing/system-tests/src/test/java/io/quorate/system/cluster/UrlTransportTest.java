package io.quorate.system.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.QuorateClientBuilder;
import io.quorate.cli.Cli;
import io.quorate.engine.Replication;
import io.quorate.metrics.ClientListener;
import io.quorate.quorum.Consistency;
import io.quorate.ring.RingConfig;
import io.quorate.testkit.internal.Ports;
import io.quorate.transport.Transport;
import io.quorate.transport.inprocess.EmbeddedCluster;
import io.quorate.transport.internal.LentLoop;
import io.quorate.url.internal.ClientUrl;
import io.quorate.validation.KeyValuePolicy;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A URL's parameters reach its transport. Those for security are never dropped in silence for a program's own transport. */
class UrlTransportTest {
    private final ServerSocket silent;

    UrlTransportTest() throws IOException {
        silent = new ServerSocket(Ports.take(), 8, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void closeServer() throws IOException {
        silent.close();
    }

    @ParameterizedTest
    @CsvSource({"quorate, tls=true", "quorate, tls-ca=ca.pem", "quorate+grpc, tls", "quorate+redis, tls=true"})
    void shouldRefuseWhenTheUrlAsksForTlsAndTheOwnTransportIsPlaintext(final String scheme, final String query) {
        try (Transport own = transport(scheme, "")) {
            final QuorateClientBuilder builder =
                    QuorateClient.builder(url(scheme, query)).transport(own);

            final String message = assertThrows(IllegalArgumentException.class, builder::connect)
                    .getMessage();

            assertTrue(message.contains(query.split("=", 2)[0]) && message.contains("sends plaintext"), message);
            assertThrows(IllegalArgumentException.class, builder.closeTransport(false)::connectAsync);
        }
    }

    @ParameterizedTest
    @CsvSource({"quorate, tls=true", "quorate, tls=false", "quorate+grpc, tls=true", "quorate+redis, tls=true"})
    void shouldNotWarnWhenTheOwnTransportDoesWhatTheUrlSays(final String scheme, final String query) {
        assertEquals(
                List.of(), warnings(QuorateClient.builder(url(scheme, query)).transport(transport(scheme, query))));
    }

    @ParameterizedTest
    @CsvSource({
        "quorate, tls-ca, tls",
        "quorate, tls-cert, tls",
        "quorate, token-file, tls",
        "quorate+redis, redis-password-file, tls=false"
    })
    void shouldWarnWhenTheUrlHasCredentialsThatTheOwnTransportDoesNotGet(
            final String scheme, final String parameter, final String ofOwn) {
        final List<String> warnings =
                warnings(QuorateClient.builder(url(scheme, parameter + "=file")).transport(transport(scheme, ofOwn)));

        assertEquals(1, warnings.size(), warnings::toString);
        assertTrue(warnings.get(0).contains("does not use the URL's " + parameter), warnings::toString);
    }

    @Test
    void shouldWarnWhenTheOwnTransportDoesNotSayWhetherItHasTls() {
        try (EmbeddedCluster cluster = EmbeddedCluster.start(3)) {
            final List<String> warnings = warnings(cluster.fit(QuorateClient.builder(url("quorate", "tls=true"))));

            assertTrue(
                    warnings.toString().contains("tls=true, and does not say whether it has TLS"), warnings::toString);
        }
    }

    @Test
    void shouldHaveSoManyLoopsWhenTheUrlSetsThem() {
        try (Transport transport = transport("quorate", "event-loop-threads=5")) {
            assertEquals(5, LentLoop.of(transport).size());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "quorate, event-loop-threads=0, eventLoopThreads=0",
        "quorate, keep-alive-time=25h, keepAliveTime=",
        "quorate, keep-alive-timeout=25h, keepAliveTimeout=",
        "quorate+grpc, event-loop-threads=0, eventLoopThreads=0",
        "quorate+grpc, keep-alive-time=1s, keepAliveTime=",
        "quorate+grpc, keep-alive-timeout=25h, keepAliveTimeout=",
        "quorate+redis, event-loop-threads=0, eventLoopThreads=0"
    })
    void shouldNameTheOptionWhenLoopsOrKeepAliveAreOutOfRange(
            final String scheme, final String query, final String refusal) {
        final String message = assertThrows(IllegalArgumentException.class, () -> transport(scheme, query))
                .getMessage();
        // Commands create their transports themselves, and get such parameters by this option.
        final Cli.Result get = Cli.run(
                "get",
                "--target=127.0.0.1:" + silent.getLocalPort(),
                "--transport=" + (scheme.equals("quorate") ? "direct" : scheme.substring("quorate+".length())),
                "--client-url=" + url(scheme, query),
                "key");

        assertTrue(message.startsWith(refusal), message);
        assertTrue(get.err().contains(refusal), get.err());
    }

    private String url(final String scheme, final String query) {
        return scheme + "://127.0.0.1:" + silent.getLocalPort() + "?" + query;
    }

    private Transport transport(final String scheme, final String query) {
        final ClientUrl url = ClientUrl.parse(url(scheme, query));
        return url.scheme()
                .provider()
                .create(url, new Replication(RingConfig.DEFAULT, 2, 2, Consistency.QUORUM), KeyValuePolicy.original());
    }

    private static List<String> warnings(final QuorateClientBuilder builder) {
        final List<String> warnings = new CopyOnWriteArrayList<>();
        builder.connectInBackground(true)
                .listener(new ClientListener() {
                    @Override
                    public void onConfigurationWarning(final String warning) {
                        warnings.add(warning);
                    }
                })
                .connect()
                .close();
        return warnings;
    }
}

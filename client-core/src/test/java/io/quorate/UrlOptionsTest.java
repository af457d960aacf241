package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.call.internal.ClientConfig;
import io.quorate.engine.internal.EngineConfig;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.KeyHash;
import io.quorate.ring.RingConfig;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.url.internal.Scheme;
import io.quorate.validation.KeyValuePolicy;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UrlOptionsTest {

    private static ClientConfig check(final QuorateClientBuilder builder) {
        return builder.transport(new NoopTransport(RingConfig.DEFAULT, "a:1")).check();
    }

    @Test
    void shouldSetEveryOptionWhenTheUrlHasEveryParameter() {
        final String url = "quorate://x:7,[::1]:8?dial-timeout=11us&timeout=13us&attempt-timeout=12us&max-retries=14"
                + "&retry-backoff=15us&max-retry-backoff=16us&ring-refresh-interval=18us&ring-refresh-gap=17us"
                + "&probe-delay=19us&max-probe-delay=20us&max-in-flight=31&max-in-flight-bytes=3KiB&max-lingering=33"
                + "&max-pending-repairs=34&repairs-per-second=35&failures-until-sick=36&batch-concurrency=30"
                + "&read-fan-out=quorum&client-zone=eu-1a&large-value-bytes=37&hash=murmur3-32&vnodes=17"
                + "&follow-new-history&replication-factor=5&read-quorum=4&write-quorum=1&consistency=eventual&binary&max-key-bytes=21"
                + "&max-value-bytes=2KiB&connect-in-background&adaptive-window=false&write-order=real-time"
                + "&client-name=orders&slow-call-threshold=38us&slow-call-keys";

        final ClientConfig config = check(QuorateClient.builder(url));

        assertEquals(
                new EngineConfig(
                        List.of("x:7", "[::1]:8"),
                        new RingConfig(KeyHash.MURMUR3_32, 17, 5),
                        4,
                        1,
                        Consistency.EVENTUAL,
                        KeyValuePolicy.binary(21, 2_048),
                        new EngineConfig.Timing(
                                11_000, 13_000, 12_000, 14, 15_000, 16_000, 18_000, 17_000, 19_000, 20_000),
                        new EngineConfig.Limits(31, 3_072, 33, 34, 35, 36, false),
                        new EngineConfig.Reads(ReadFanOut.QUORUM, "eu-1a", 37),
                        new EngineConfig.Start(Set.of(), true, false, true, true, true),
                        WriteOrder.REAL_TIME,
                        new EngineConfig.Reports("orders", 38_000, true)),
                config.engine());
        assertEquals(30, config.batchConcurrency());
        final Set<Parameter> ofClient = Arrays.stream(Parameter.values())
                .filter(parameter ->
                        parameter.schemes().size() == Scheme.values().length && parameter != Parameter.HASH_KEY_FILE)
                .collect(Collectors.toSet());
        assertEquals(ofClient, ClientUrl.parse(url).parameters().keySet());
    }

    @Test
    void shouldReadTheHashKeyWhenAnEditorHasSavedIt(@TempDir final Path folder) throws IOException {
        final String digits = "000102030405060708090a0b0c0d0e0f";
        final Path file = folder.resolve("hash key");
        final String url = ClientUrl.parse("quorate://a:1")
                .with(Parameter.HASH_KEY_FILE, file.toString())
                .toString();
        for (final Charset charset :
                List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Files.writeString(file, "\uFEFF" + digits + "\r\n", charset);

            assertEquals(
                    KeyHash.keyed(HexFormat.of().parseHex(digits)).keyDigest(),
                    check(QuorateClient.builder(url)).engine().ring().hash().keyDigest());
        }
        Files.writeString(file, "hunter2");
        final String message = assertThrows(IllegalArgumentException.class, () -> QuorateClient.builder(url))
                .getMessage();
        assertTrue(message.endsWith("it must consist of 32 hexadecimal digits"), message);
    }

    @ParameterizedTest
    @CsvSource({
        "quorate://a:1, quorate-transport-direct",
        "quorate+grpc://a:1, quorate-transport-grpc",
        "quorate+redis://a, quorate-transport-redis",
        "quorate+embedded://, quorate-transport-inprocess"
    })
    void shouldNameTheDependencyWhenTheTransportIsMissing(final String url, final String artifact) {
        final String message = assertThrows(IllegalArgumentException.class, () -> QuorateClient.connect(url))
                .getMessage();

        assertTrue(message.contains("needs the dependency io.quorate:" + artifact), message);
    }

    @ParameterizedTest
    @CsvSource({"200, 50", "1000, 500", "2000, 500", "60000, 500"})
    void shouldFollowTheRequestTimeoutWhenNoAttemptTimeoutIsSet(final long requestMs, final long attemptMs) {
        final ClientConfig config =
                check(QuorateClient.builder().target("a:1").requestTimeout(Duration.ofMillis(requestMs)));

        assertEquals(
                Duration.ofMillis(attemptMs).toNanos(), config.engine().timing().attemptTimeoutNs());
    }

    @Test
    void shouldFollowMaxInFlightWhenNoBatchConcurrencyIsSet() {
        assertEquals(
                5, check(QuorateClient.builder().target("a:1").maxInFlight(5)).batchConcurrency());
    }
}

package io.quorate;

import io.quorate.engine.internal.EngineConfig;
import io.quorate.quorum.Consistency;
import io.quorate.quorum.ReadFanOut;
import io.quorate.quorum.WriteOrder;
import io.quorate.ring.KeyHash;
import io.quorate.url.internal.ClientUrl;
import io.quorate.url.internal.Parameter;
import io.quorate.validation.KeyValuePolicy;
import io.quorate.validation.internal.DefaultPolicy;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Objects;

/** Sets a builder's options from the parameters of a URL. Those of the transport are left to its provider. */
final class UrlOptions {

    private static final int MAX_KEY_FILE_BYTES = 1 << 10;
    private static final EngineConfig.Timing TIMING = EngineConfig.Timing.DEFAULT;

    private final ClientUrl url;

    UrlOptions(final ClientUrl url) {
        this.url = url;
    }

    QuorateClientBuilder applyTo(final QuorateClientBuilder builder) {
        builder.seeds(url.servers())
                .policy(policy())
                .retryBackoff(
                        timeOr(Parameter.RETRY_BACKOFF, TIMING.backoffBaseNs()),
                        timeOr(Parameter.MAX_RETRY_BACKOFF, TIMING.backoffCapNs()))
                .probeDelay(
                        timeOr(Parameter.PROBE_DELAY, TIMING.probeBaseNs()),
                        timeOr(Parameter.MAX_PROBE_DELAY, TIMING.probeCapNs()));
        for (final Parameter parameter : url.parameters().keySet()) {
            apply(parameter, builder);
        }
        return builder;
    }

    private void apply(final Parameter given, final QuorateClientBuilder builder) {
        switch (given) {
            case DIAL_TIMEOUT -> builder.dialTimeout(time(given));
            case CONNECT_IN_BACKGROUND -> builder.connectInBackground(value(given, Boolean.class));
            case FOLLOW_NEW_HISTORY -> builder.followNewHistory(value(given, Boolean.class));
            case REPLICATION_FACTOR -> builder.replicationFactor(number(given));
            case READ_QUORUM -> builder.readQuorum(number(given));
            case WRITE_QUORUM -> builder.writeQuorum(number(given));
            case CONSISTENCY -> builder.consistency(url.choice(given, Consistency.QUORUM));
            case WRITE_ORDER -> builder.writeOrder(url.choice(given, WriteOrder.REAL_TIME));
            case READ_FAN_OUT -> builder.readFanOut(url.choice(given, ReadFanOut.ALL));
            case CLIENT_ZONE -> builder.zone(value(given, String.class));
            case LARGE_VALUE_BYTES -> builder.largeValueBytes(number(given));
            case HASH, HASH_KEY_FILE -> builder.keyHash(keyHash());
            case VNODES -> builder.vnodesPerWeight(number(given));
            case TIMEOUT -> builder.requestTimeout(time(given));
            case ATTEMPT_TIMEOUT -> builder.attemptTimeout(time(given));
            case MAX_RETRIES -> builder.maxRetries(number(given));
            case RING_REFRESH_INTERVAL -> builder.ringRefreshInterval(time(given));
            case RING_REFRESH_GAP -> builder.ringRefreshGap(time(given));
            case FAILURES_UNTIL_SICK -> builder.failuresUntilSick(number(given));
            case MAX_IN_FLIGHT -> builder.maxInFlight(number(given));
            case MAX_IN_FLIGHT_BYTES -> builder.maxInFlightBytes(value(given, Long.class));
            case ADAPTIVE_WINDOW -> builder.adaptiveWindow(value(given, Boolean.class));
            case MAX_LINGERING -> builder.maxLingering(number(given));
            case MAX_PENDING_REPAIRS -> builder.maxPendingRepairs(number(given));
            case REPAIRS_PER_SECOND -> builder.repairsPerSecond(number(given));
            case BATCH_CONCURRENCY -> builder.batchConcurrency(number(given));
            case CLIENT_NAME -> builder.name(value(given, String.class));
            case SLOW_CALL_THRESHOLD -> builder.slowCallThreshold(time(given));
            case SLOW_CALL_KEYS -> builder.slowCallKeys(value(given, Boolean.class));
            default -> {
                // Set together with others, or the transport's.
            }
        }
    }

    private KeyValuePolicy policy() {
        final Integer keyBytes = url.get(Parameter.MAX_KEY_BYTES, Integer.class);
        final Integer valueBytes = url.get(Parameter.MAX_VALUE_BYTES, Integer.class);
        if (!Boolean.FALSE.equals(url.get(Parameter.BINARY, Boolean.class))) {
            return KeyValuePolicy.binary(
                    keyBytes == null ? DefaultPolicy.ANY_BYTES.maxKeyBytes() : keyBytes,
                    valueBytes == null ? DefaultPolicy.ANY_BYTES.maxValueBytes() : valueBytes);
        }
        if (keyBytes != null || valueBytes != null) {
            throw new IllegalArgumentException(
                    "binary=false has fixed limits: remove it, or max-key-bytes and max-value-bytes");
        }
        return KeyValuePolicy.original();
    }

    private KeyHash keyHash() {
        final String name = url.get(Parameter.HASH, String.class);
        final Path file = url.file(Parameter.HASH_KEY_FILE);
        if (file == null) {
            try {
                return KeyHash.byName(Objects.requireNonNull(name));
            } catch (final IllegalArgumentException e) {
                throw new IllegalArgumentException("hash=" + name + " needs a key: add hash-key-file", e);
            }
        }
        final KeyHash keyed = KeyHash.keyed(key(file));
        if (name != null && !name.equals(keyed.name())) {
            throw new IllegalArgumentException("hash=" + name + " takes no key: remove it, or hash-key-file");
        }
        return keyed;
    }

    private static byte[] key(final Path file) {
        final byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes(MAX_KEY_FILE_BYTES);
        } catch (final IOException e) {
            throw new IllegalArgumentException("hash-key-file=" + file + " cannot be read: " + e, e);
        }
        // Without a byte order mark and the zeros of UTF-16, digits are the same in every encoding that editors use.
        final String digits = new String(bytes, StandardCharsets.ISO_8859_1)
                .replaceAll("^(\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF)|\\x00", "")
                .strip();
        if (digits.length() != 2 * KeyHash.KEY_BYTES || !digits.chars().allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException("hash-key-file=" + file + " does not contain a key: it must consist of "
                    + 2 * KeyHash.KEY_BYTES + " hexadecimal digits");
        }
        return HexFormat.of().parseHex(digits);
    }

    private <T> T value(final Parameter given, final Class<T> type) {
        return Objects.requireNonNull(url.get(given, type));
    }

    private int number(final Parameter given) {
        return value(given, Integer.class);
    }

    private Duration time(final Parameter given) {
        return value(given, Duration.class);
    }

    private Duration timeOr(final Parameter parameter, final long defaultNs) {
        return Objects.requireNonNullElse(url.get(parameter, Duration.class), Duration.ofNanos(defaultNs));
    }
}

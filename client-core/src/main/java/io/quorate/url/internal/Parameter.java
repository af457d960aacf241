package io.quorate.url.internal;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What a URL can set. A parameter has the name of the command line's option, and of the Spring property below {@code quorate}. */
@SuppressWarnings("ImmutableEnumChecker") // nothing changes
public enum Parameter {
    DIAL_TIMEOUT(Form.DURATION),
    CONNECT_IN_BACKGROUND(Form.FLAG),
    FOLLOW_NEW_HISTORY(Form.FLAG),
    REPLICATION_FACTOR(Form.COUNT),
    READ_QUORUM(Form.COUNT),
    WRITE_QUORUM(Form.COUNT),
    CONSISTENCY(Form.choice("eventual", "quorum", "linearizable")),
    WRITE_ORDER(Form.choice("real-time", "clock")),
    READ_FAN_OUT(Form.choice("all", "quorum")),
    CLIENT_ZONE(Form.TEXT),
    LARGE_VALUE_BYTES(Form.SMALL_SIZE),
    HASH(Form.choice("xxh3-64", "murmur3-32", "siphash-2-4")),
    HASH_KEY_FILE(Form.FILE),
    VNODES(Form.COUNT),
    BINARY(Form.FLAG),
    MAX_KEY_BYTES(Form.SMALL_SIZE),
    MAX_VALUE_BYTES(Form.SMALL_SIZE),
    TIMEOUT(Form.DURATION),
    ATTEMPT_TIMEOUT(Form.DURATION),
    MAX_RETRIES(Form.COUNT),
    RETRY_BACKOFF(Form.DURATION),
    MAX_RETRY_BACKOFF(Form.DURATION),
    RING_REFRESH_INTERVAL(Form.DURATION),
    RING_REFRESH_GAP(Form.DURATION),
    PROBE_DELAY(Form.DURATION),
    MAX_PROBE_DELAY(Form.DURATION),
    FAILURES_UNTIL_SICK(Form.COUNT),
    MAX_IN_FLIGHT(Form.COUNT),
    MAX_IN_FLIGHT_BYTES(Form.SIZE),
    ADAPTIVE_WINDOW(Form.FLAG),
    MAX_LINGERING(Form.COUNT),
    MAX_PENDING_REPAIRS(Form.COUNT),
    REPAIRS_PER_SECOND(Form.COUNT),
    BATCH_CONCURRENCY(Form.COUNT),
    CLIENT_NAME(Form.TEXT),
    SLOW_CALL_THRESHOLD(Form.DURATION),
    SLOW_CALL_KEYS(Form.FLAG),
    TLS(Form.FLAG, Scheme.DIRECT, Scheme.GRPC, Scheme.REDIS),
    TLS_CA(Form.FILE, Scheme.DIRECT, Scheme.GRPC, Scheme.REDIS),
    TLS_CERT(Form.FILE, Scheme.DIRECT, Scheme.GRPC, Scheme.REDIS),
    TLS_KEY(Form.FILE, Scheme.DIRECT, Scheme.GRPC, Scheme.REDIS),
    TLS_PASSWORD_FILE(Form.FILE, Scheme.DIRECT, Scheme.GRPC),
    TOKEN_FILE(Form.FILE, Scheme.DIRECT, Scheme.GRPC),
    EVENT_LOOP_THREADS(Form.COUNT, Scheme.DIRECT, Scheme.GRPC, Scheme.REDIS),
    KEEP_ALIVE_TIME(Form.DURATION, Scheme.DIRECT, Scheme.GRPC),
    KEEP_ALIVE_TIMEOUT(Form.DURATION, Scheme.DIRECT, Scheme.GRPC),
    IDLE(Form.choice("sleep", "poll", "spin"), Scheme.DIRECT),
    LEGACY(Form.choice("probe", "honouring", "stamping"), Scheme.GRPC),
    REDIS_USER(Form.TEXT, Scheme.REDIS),
    REDIS_PASSWORD_FILE(Form.FILE, Scheme.REDIS),
    REDIS_PREFIX(Form.TEXT, Scheme.REDIS),
    NODES(Form.COUNT, Scheme.EMBEDDED);

    private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');
    private final Form form;
    private final List<Scheme> schemes;

    /** Without schemes, it is for all. */
    Parameter(final Form form, final Scheme... schemes) {
        this.form = form;
        this.schemes = List.of(schemes.length == 0 ? Scheme.values() : schemes);
    }

    /** For example {@code read-quorum}. */
    public String text() {
        return text;
    }

    public List<Scheme> schemes() {
        return schemes;
    }

    Form form() {
        return form;
    }

    /** The parameter of a name, or null. */
    public static @Nullable Parameter named(final String name) {
        for (final Parameter parameter : values()) {
            if (parameter.text.equals(name)) {
                return parameter;
            }
        }
        return null;
    }
}

package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisCall;
import io.quorate.redis.internal.RedisConnection;
import io.quorate.redis.internal.RedisFailure;
import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespReply.Kind;
import io.quorate.transport.ReplyFields;
import io.quorate.transport.RequestValidator;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.version.internal.HybridLogicalClock;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A connection to a server whose store is known: which store it is, its ring epoch, and its clock.
 *
 * <p><b>Threads.</b> Any, except {@link #reply} and {@link #admit}, which belong to the connection's event loop.
 */
final class Session {
    /** What {@link #admit} says of the identity that came with a reply. */
    enum Admission {
        /** It is the store that was dialled, and the request's ring is not too old. */
        VALID,
        /** The server knows a newer ring than the request. */
        STALE_EPOCH,
        /** The server has lost its data, or is another one. */
        OTHER_STORE
    }

    /** Commands of more bytes than this are large. */
    private static final int LARGE_BYTES = 32 << 10;

    private static final String LOST = "the server has lost its data, or another one answers at its address";

    private static final String MOVING =
            "keys are moving to the members of a new ring: if nobody is writing that ring, write it again, by repeating quorate redis add or remove";

    private final RedisConnection connection;
    private final LargeConnection large;
    private final Witness witness;
    private final ServerClocks.ServerClock clock;
    private final String keyPrefix;
    private final byte[] keyPrefixBytes;
    private final RequestValidator validator;
    private final ReplyFields reply = new ReplyFields();

    /** With the store's identity. */
    private volatile Bursts bursts;

    Session(
            final RedisConnection connection,
            final LargeConnection large,
            final RedisTransportOptions options,
            final Witness witness,
            final String keyPrefix,
            final ServerClocks.ServerClock clock) {
        this.clock = clock;
        this.connection = connection;
        this.large = large;
        this.witness = witness;
        this.keyPrefix = keyPrefix;
        this.keyPrefixBytes = keyPrefix.getBytes(StandardCharsets.US_ASCII);
        this.bursts = new Bursts(witness.marker().requireStore());
        this.validator = new RequestValidator(
                options.maxKeyBytes(),
                options.maxValueBytes(),
                HybridLogicalClock.DEFAULT_MAX_AHEAD_MS,
                clock::trustedMs);
    }

    RedisConnection connection() {
        return connection;
    }

    /** The connection for a command of this size. */
    RedisConnection connection(final int bytes) {
        final RedisConnection second = bytes > LARGE_BYTES ? large.connection() : null;
        return second == null ? connection : second;
    }

    LargeConnection large() {
        return large;
    }

    Witness witness() {
        return witness;
    }

    /** What the names of all records begin with; not to be changed. */
    byte[] keyPrefix() {
        return keyPrefixBytes;
    }

    /** Gives the connection up if the cluster has recorded another prefix meanwhile: the next one uses that, or says why not. */
    void checkKeyPrefix() {
        final Facts facts = witness.marker().facts();
        if (facts != null && facts.keyPrefix() != null && !keyPrefix.equals(facts.keyPrefix())) {
            connection.abandon("the cluster's key prefix is now " + facts.keyPrefix());
        }
    }

    RequestValidator validator() {
        return validator;
    }

    StoreId id() {
        return bursts.id();
    }

    Bursts bursts() {
        return bursts;
    }

    /** The reply for the next callback, with everything set that does not depend on the request. */
    ReplyFields reply() {
        final StoreId known = id();
        reply.setNode(known.high(), known.low(), known.epoch());
        reply.setNodeWallMs(clock.wallMs());
        reply.setPrevious(ReplyFields.PREVIOUS_UNKNOWN, 0, 0);
        reply.wrapValue(reply.bytes(), 0, 0);
        return reply;
    }

    /** Checks the identity that came with a reply, and learns a newer epoch. Gives the connection up if the store is another. */
    Admission admit(final ByteBuffer buffer, final int offset, final int length, final long requestEpoch) {
        final StoreId known = id();
        if (!known.isSameStore(buffer, offset, length)) {
            connection.abandon(LOST);
            return Admission.OTHER_STORE;
        }
        final long epoch = buffer.getLong(offset);
        if (epoch != known.epoch()) {
            bursts = new Bursts(StoreId.read(buffer, offset));
        }
        return requestEpoch != 0 && requestEpoch < epoch ? Admission.STALE_EPOCH : Admission.VALID;
    }

    boolean hasDyingKeys() {
        return witness.marker().ledger().pending() > 0;
    }

    /** What operators should know of the server now, given what was known of its settings; or null. */
    @Nullable
    String warning(final @Nullable String ofSettings) {
        final Marker marker = witness.marker();
        final String due = witness.awaitsRing() ? MOVING : marker.ledger().sweepWarning(clock.wallMs());
        if (due == null) {
            return ofSettings;
        }
        return ofSettings == null ? due : ofSettings + "; " + due;
    }

    /** Makes the server know the scripts again. What is sent after this on the same connection finds them. */
    static void loadScripts(final RedisConnection over, final long deadlineNs) {
        over.send(new ScriptLoader(), Script.OF_REQUESTS.size(), deadlineNs);
    }

    /** Asks for the server's time, which also finds dead connections. */
    void askTime(final long deadlineNs) {
        connection.send(new TimeQuestion(this), 1, deadlineNs);
    }

    /** {@return the reply of {@code TIME} in milliseconds since 1970, 0 if it is no time} */
    static long wallMs(final RespReply time) {
        if (time.size() != 2 || time.kind(0) != Kind.BYTES) {
            return 0;
        }
        return TimeUnit.SECONDS.toMillis(Long.parseLong(time.text(0)))
                + TimeUnit.MICROSECONDS.toMillis(Long.parseLong(time.text(1)));
    }

    private static final class ScriptLoader extends RedisCall {
        ScriptLoader() {
            Script.OF_REQUESTS.forEach(script -> script.load(lastCommand()));
        }

        @Override
        protected void onReply(final RespReply reply) {}

        @Override
        protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {}
    }

    private static final class TimeQuestion extends RedisCall {
        private final Session session;

        TimeQuestion(final Session session) {
            this.session = session;
            newCommand().command(1).text("TIME");
        }

        @Override
        protected void onReply(final RespReply reply) {
            final long wallMs = wallMs(reply);
            if (wallMs != 0) {
                session.clock.set(wallMs);
            }
        }

        @Override
        protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {}
    }
}

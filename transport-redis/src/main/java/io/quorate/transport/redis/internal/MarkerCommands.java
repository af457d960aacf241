package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RespWriter;
import io.quorate.ring.RingState;
import io.quorate.ring.RingStateCodec;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The commands that read or change a server's {@link Marker}. The reply to each is the marker as it is afterwards. */
public final class MarkerCommands {
    private static final byte[] NONE = {};

    /** What an update of a store's {@link Marks} does beside taking news of other members. */
    public enum Step {
        NEWS_ONLY,
        MARK,
        MARK_AND_VOUCH
    }

    private MarkerCommands() {}

    static Consumer<RespWriter> read() {
        return Script.MARKER::callOnMarker;
    }

    /** Gives a server another identity, unless it has another than the one that was seen. A ring or facts that are null stay as they are. */
    static Consumer<RespWriter> claim(
            final Overdraft overdraft,
            final @Nullable StoreId seen,
            final StoreId store,
            final @Nullable RingState ring,
            final @Nullable Facts facts) {
        return writer -> arguments(
                        Script.CLAIM.with(overdraft).callOnMarker(writer),
                        seen == null ? NONE : seen.bytes(),
                        store.bytes(),
                        ring == null ? NONE : encode(ring))
                .text(facts == null ? "" : facts.text(store));
    }

    /** Takes a store's vote away until it is rebuilt. Its records stay. */
    static Consumer<RespWriter> revoke(final Overdraft overdraft, final StoreId store, final Revocation why) {
        return claim(overdraft, store, store.revoked(why), null, null);
    }

    /** Gives a store a ring of a higher epoch; does nothing if it has one of this epoch. */
    static Consumer<RespWriter> raise(final Overdraft overdraft, final StoreId store, final RingState ring) {
        return writer -> arguments(
                Script.RING.with(overdraft).callOnMarker(writer), uuid(store), bytes(ring.epoch()), encode(ring));
    }

    /** Gives a store a higher epoch, and leaves it its ring. */
    static Consumer<RespWriter> fence(final Overdraft overdraft, final StoreId store, final long epoch) {
        return writer -> arguments(Script.RING.with(overdraft).callOnMarker(writer), uuid(store), bytes(epoch), NONE);
    }

    /** Updates a store's marks, and its facts unless they are null. */
    static Consumer<RespWriter> note(
            final Overdraft overdraft,
            final StoreId store,
            final long process,
            final Step step,
            final Collection<Sighting> news,
            final @Nullable Facts facts) {
        return writer -> {
            arguments(
                            Script.MARKS.with(overdraft).callOnMarker(writer),
                            uuid(store),
                            Marks.start(store),
                            bytes(process))
                    .text(step == Step.NEWS_ONLY ? "0" : "1")
                    .text(step == Step.MARK_AND_VOUCH ? "1" : "0");
            arguments(writer, Sighting.encode(news)).text(facts == null ? "" : facts.text(store));
        };
    }

    /** Sets a store's vote on atomic keys. */
    static Consumer<RespWriter> vote(final Overdraft overdraft, final StoreId store, final AtomicVote vote) {
        return writer -> arguments(Script.VOTE.with(overdraft).callOnMarker(writer), uuid(store))
                .text(vote.letter());
    }

    static RespWriter arguments(final RespWriter writer, final byte[]... arguments) {
        for (final byte[] bytes : arguments) {
            writer.argument(bytes, 0, bytes.length);
        }
        return writer;
    }

    private static byte[] uuid(final StoreId store) {
        return Arrays.copyOfRange(store.bytes(), Long.BYTES, StoreId.BYTES);
    }

    static byte[] bytes(final long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /** Encodes a ring without the parts that clients of earlier releases would refuse to read. */
    private static byte[] encode(final RingState ring) {
        final ByteBuffer encoded = RingStateCodec.encode(new RingState(
                false,
                ring.epoch(),
                ring.selfName(),
                ring.members(),
                ring.former(),
                ring.fingerprintText(),
                ring.updatedAtMs(),
                null));
        final byte[] bytes = new byte[encoded.limit()];
        encoded.get(0, bytes);
        return bytes;
    }
}

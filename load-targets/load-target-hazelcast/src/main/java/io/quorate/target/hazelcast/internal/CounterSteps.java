package io.quorate.target.hazelcast.internal;

import com.hazelcast.client.impl.protocol.ClientMessage;
import com.hazelcast.client.impl.protocol.codec.MapGetCodec;
import com.hazelcast.client.impl.protocol.codec.MapPutIfAbsentCodec;
import com.hazelcast.client.impl.protocol.codec.MapReplaceIfSameCodec;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.SerializationConstants;
import io.quorate.target.Outcome;
import io.quorate.target.Target;
import java.util.function.LongConsumer;

/**
 * The requests of one operation on a counter, which is a {@code Long} in the map.
 *
 * <p>An entry processor would need code on the members, and {@code IAtomicLong} needs Hazelcast Enterprise. So an increment
 * reads and replaces until it wins.
 */
final class CounterSteps {

    private final MapCall call;
    private final SerializationService codec;
    private final String map;
    private final Data name;
    private final Target.Completion completion;
    private final long startNs = System.nanoTime();

    CounterSteps(
            final MapCall call,
            final SerializationService codec,
            final String map,
            final byte[] key,
            final Target.Completion completion) {
        this.call = call;
        this.codec = codec;
        this.map = map;
        this.name = codec.toData(key);
        this.completion = completion;
    }

    void get() {
        read(number -> end(number, false));
    }

    /** A replace that fails does not tell what it has found, so a read follows. */
    void compareAndSet(final long expected) {
        replace(expected, this::get);
    }

    void increment() {
        read(number -> replace(number, this::increment));
    }

    private void read(final LongConsumer next) {
        call.send(name, MapGetCodec.encodeRequest(map, name, MapCall.THREAD_ID), startNs, response -> {
            final Data found = MapGetCodec.decodeResponse(response);
            if (found == null) {
                next.accept(0);
            } else if (found.getType() == SerializationConstants.CONSTANT_TYPE_LONG) {
                next.accept(codec.<Long>toObject(found));
            } else {
                completion.onDone(Outcome.REFUSED, "the key holds something else than a counter: use another map");
            }
        });
    }

    private void replace(final long expected, final Runnable whenLost) {
        final Data next = codec.toData(expected + 1);
        final ClientMessage request = expected == 0
                ? MapPutIfAbsentCodec.encodeRequest(map, name, next, MapCall.THREAD_ID, MapCall.NO_EXPIRY)
                : MapReplaceIfSameCodec.encodeRequest(map, name, codec.toData(expected), next, MapCall.THREAD_ID);
        call.send(name, request, startNs, response -> {
            final boolean isWon = expected == 0
                    ? MapPutIfAbsentCodec.decodeResponse(response) == null
                    : MapReplaceIfSameCodec.decodeResponse(response);
            if (isWon) {
                end(expected + 1, true);
            } else {
                whenLost.run();
            }
        });
    }

    private void end(final long number, final boolean isChanged) {
        completion.onCounter(number, isChanged);
        completion.onDone(Outcome.OK, null);
    }
}

package io.quorate.comparison.internal.loops;

import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.async.RedisAsyncCommands;
import io.lettuce.core.codec.ByteArrayCodec;
import io.lettuce.core.resource.ClientResources;
import io.quorate.bench.internal.ClosedLoop;
import io.quorate.bench.internal.Keys;
import io.quorate.comparison.internal.rounds.TunedLettuce;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What people write by hand: a plain GET or SET to every server with Lettuce, done when a majority has answered. It has no versions, so it neither
 * finds the newest value nor repairs anything.
 */
final class LettuceLoop extends ClosedLoop {

    /** One event loop, as the other sides have. With more, callbacks would wake other threads to send. */
    private final ClientResources resources = TunedLettuce.resources(1);

    private final RedisClient client = RedisClient.create(resources);
    private final List<RedisAsyncCommands<byte[], byte[]>> servers = new ArrayList<>();
    private final Keys keys;
    private final byte[] value;
    private final boolean puts;
    private final int quorum;
    private final AtomicInteger nextKey = new AtomicInteger();

    LettuceLoop(
            final List<String> addresses,
            final Keys keys,
            final byte[] value,
            final boolean puts,
            final int laneCount) {
        super(laneCount);
        this.keys = keys;
        this.value = value;
        this.puts = puts;
        this.quorum = addresses.size() / 2 + 1;
        client.setOptions(TunedLettuce.OPTIONS);
        for (final String address : addresses) {
            servers.add(client.connect(ByteArrayCodec.INSTANCE, RedisURI.create("redis://" + address))
                    .async());
        }
        preload();
    }

    private void preload() {
        for (final RedisAsyncCommands<byte[], byte[]> server : servers) {
            RedisFuture<String> last = null;
            for (int i = 0; i < keys.count(); i++) {
                last = server.set(keys.copy(i), value);
            }
            await(last);
        }
    }

    private static void await(final @Nullable RedisFuture<String> future) {
        try {
            if (future != null) {
                future.get();
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (final ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    protected void begin(final int lane) {
        final byte[] key = keys.copy(nextKey.getAndIncrement());
        final Operation operation = new Operation(lane);
        for (final RedisAsyncCommands<byte[], byte[]> server : servers) {
            if (puts) {
                server.set(key, value).whenComplete(operation);
            } else {
                server.get(key).whenComplete(operation);
            }
        }
    }

    @Override
    public void close() {
        client.shutdown();
        resources.shutdown().syncUninterruptibly();
    }

    private final class Operation implements BiConsumer<Object, Throwable> {

        private final int lane;
        private final AtomicInteger answers = new AtomicInteger();

        Operation(final int lane) {
            this.lane = lane;
        }

        @Override
        public void accept(final Object answer, final @Nullable Throwable fault) {
            if (fault != null) {
                failed(fault);
            } else if (answer instanceof byte[] found && found.length != value.length) {
                failed(new IllegalStateException("a get found " + found.length + " bytes"));
            } else if (answers.incrementAndGet() == quorum) {
                ended(lane);
            }
        }
    }
}

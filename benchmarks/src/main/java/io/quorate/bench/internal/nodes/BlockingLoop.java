package io.quorate.bench.internal.nodes;

import io.quorate.QuorateClient;
import io.quorate.bench.internal.ClosedLoop;
import io.quorate.bench.internal.Keys;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The library's client by its blocking calls. Each lane is a thread. */
final class BlockingLoop extends ClosedLoop {

    private final QuorateClient client;
    private final byte[][] keys;
    private final byte[] value;
    private final boolean puts;
    private final Semaphore[] starts;
    private final ExecutorService threads = Executors.newCachedThreadPool();

    BlockingLoop(
            final QuorateClient client, final Keys keys, final byte[] value, final boolean puts, final int laneCount) {
        super(laneCount);
        this.client = client;
        this.keys = IntStream.range(0, keys.count()).mapToObj(keys::copy).toArray(byte[][]::new);
        this.value = value;
        this.puts = puts;
        this.starts = Stream.generate(() -> new Semaphore(0)).limit(laneCount).toArray(Semaphore[]::new);
        IntStream.range(0, laneCount).forEach(lane -> threads.execute(() -> serve(lane)));
    }

    /** In a closed loop the lane's own thread calls this, so nobody has to be woken. */
    @Override
    protected void begin(final int lane) {
        starts[lane].release();
    }

    private void serve(final int lane) {
        try {
            for (int key = lane % keys.length; ; key = (key + starts.length) % keys.length) {
                starts[lane].acquire();
                if (puts) {
                    client.put(keys[key], value);
                } else if (!client.get(keys[key]).found()) {
                    throw new IllegalStateException("a get found nothing");
                }
                ended(lane);
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (final RuntimeException e) {
            failed(e);
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        client.close();
    }
}

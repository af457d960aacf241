package io.quorate;

import io.quorate.bench.internal.ShortOperation;
import io.quorate.bench.internal.Values;
import io.quorate.call.internal.ViewCopy;
import io.quorate.engine.OperationView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.Blackhole;

/**
 * A blocking batch of 100 text keys with values of {@link #valueBytes}, on a transport that answers at once. Time and allocation are
 * per key. The baselines only encode the text and build the result, which is all that a batch should allocate.
 *
 * <pre>java -jar benchmarks/target/benchmarks.jar BatchBenchmark -foe true -prof gc</pre>
 */
@State(Scope.Benchmark)
@OperationsPerInvocation(BatchBenchmark.KEYS)
public class BatchBenchmark extends ShortOperation {

    static final int KEYS = 100;

    /** Length of each value. */
    @Param("100")
    public int valueBytes = 100;

    private final Map<String, String> entries = new LinkedHashMap<>();
    private OperationView view;
    private QuorateClient client;

    /** Connects. */
    @Setup
    public void start() {
        final String text = "v".repeat(valueBytes);
        for (int i = 0; i < KEYS; i++) {
            entries.put("user/" + (10_000 + i), text);
        }
        final byte[] value = text.getBytes(StandardCharsets.UTF_8);
        final List<String> servers = List.of("a:1", "b:1", "c:1");
        client = Values.connect(valueBytes, servers, new InstantTransport(servers, value));
        view = new ViewCopy(null, true, 2, 1, true, true, 1, 1, false, ByteBuffer.wrap(value), value.length);
    }

    /** Closes the client. */
    @TearDown
    public void stop() {
        client.close();
    }

    /** {@return the results} */
    @Benchmark
    public Map<String, KeyResult<GetResult>> getAll() {
        return client.getAll(entries.keySet());
    }

    /** {@return the results, with the previous values} */
    @Benchmark
    public Map<String, KeyResult<PutResult>> putAll() {
        return client.putAll(entries);
    }

    /** {@return what {@link #getAll} returns} */
    @Benchmark
    public Map<String, KeyResult<GetResult>> baselineGetResultsOnly(final Blackhole sent) {
        final Map<String, KeyResult<GetResult>> results = new LinkedHashMap<>(2 * KEYS);
        for (final String key : entries.keySet()) {
            sent.consume(key.getBytes(StandardCharsets.UTF_8));
            results.put(key, new KeyResult<>(Results.GET.read(view), null));
        }
        return results;
    }

    /** {@return what {@link #putAll} returns} */
    @Benchmark
    public Map<String, KeyResult<PutResult>> baselinePutResultsOnly(final Blackhole sent) {
        final Map<String, KeyResult<PutResult>> results = new LinkedHashMap<>(2 * KEYS);
        for (final Map.Entry<String, String> entry : entries.entrySet()) {
            sent.consume(entry.getKey().getBytes(StandardCharsets.UTF_8));
            sent.consume(entry.getValue().getBytes(StandardCharsets.UTF_8));
            results.put(entry.getKey(), new KeyResult<>(Results.PUT.read(view), null));
        }
        return results;
    }
}

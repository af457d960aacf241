package io.quorate.load.internal.memory;

import io.quorate.target.Capabilities;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A map that ends each operation at once, and has the flaws that it is asked for. */
final class MemoryTarget implements Target {

    private static final String PASSWORD = "s3cret/Pass";
    private static final int MAX_KEY_BYTES = 100;

    private final TargetConfig config;
    private final String flaw;
    private final int largest;
    private final Map<ByteBuffer, byte[]> values;

    MemoryTarget(final TargetConfig config) {
        this.config = config;
        this.flaw = config.text(MemoryProvider.FLAW);
        this.largest = config.number(MemoryProvider.LARGEST, 1, Integer.MAX_VALUE);
        this.values = values("quorate-test-memory-" + config.servers());
    }

    /** Each command loads the plugin anew: what they share has to be a class of the JDK, in a place of the JDK. */
    @SuppressWarnings("unchecked")
    static Map<ByteBuffer, byte[]> values(final String name) {
        return (Map<ByteBuffer, byte[]>)
                System.getProperties().computeIfAbsent(name, key -> new ConcurrentHashMap<ByteBuffer, byte[]>());
    }

    @Override
    public void connect() throws TargetException {
        if (Thread.currentThread().getContextClassLoader() != MemoryTarget.class.getClassLoader()) {
            throw new TargetException("the context class loader is not the plugin's", null);
        }
        if (!config.servers().get(0).startsWith("open:") && !PASSWORD.equals(config.password())) {
            throw new TargetException(config + " refuses this password: name the right one", null);
        }
        config.events().event("connected", config.servers().get(0), null);
        if (flaw.equals("stale")) {
            config.events().event("client-warning", null, "values may be stale");
        }
    }

    @Override
    public Capabilities capabilities() {
        return new Capabilities(!flaw.equals("nodeletes"), true, MAX_KEY_BYTES, largest);
    }

    @Override
    public Promise promise() {
        return flaw.equals("stale") ? Promise.EVENTUAL : Promise.LINEARIZABLE;
    }

    @Override
    public Map<String, String> facts() {
        return Map.of("version", "1.2.3", "persistence", "none");
    }

    @Override
    public boolean hasCounters() {
        return flaw.equals("forgets");
    }

    @Override
    public Call newCall(final Completion completion) {
        return new Call() {
            @Override
            public void get(final byte[] key) {
                final byte[] value = values.get(ByteBuffer.wrap(key));
                if (value == null) {
                    completion.onDone(Outcome.ABSENT, null);
                } else {
                    completion.onValue(ByteBuffer.wrap(value), 0, value.length);
                    completion.onDone(Outcome.OK, null);
                }
            }

            @Override
            public void getCounter(final byte[] key) {
                completion.onCounter(0, false);
                completion.onDone(Outcome.OK, null);
            }

            @Override
            public void increment(final byte[] key) {
                completion.onCounter(1, true);
                completion.onDone(Outcome.OK, null);
            }

            @Override
            public void put(final byte[] key, final byte[] value, final int valueLength) {
                final ByteBuffer owned = ByteBuffer.wrap(key.clone());
                final byte[] copy = Arrays.copyOf(value, valueLength);
                if (flaw.equals("none") || flaw.equals("nodeletes")) {
                    values.put(owned, copy);
                } else {
                    // Both keep the first value, and say that they have taken the next.
                    values.putIfAbsent(owned, copy);
                }
                completion.onDone(Outcome.OK, null);
            }

            @Override
            public void delete(final byte[] key) {
                values.remove(ByteBuffer.wrap(key));
                completion.onDone(Outcome.OK, null);
            }
        };
    }

    @Override
    public void close() {}
}

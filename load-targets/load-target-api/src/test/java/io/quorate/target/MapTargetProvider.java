package io.quorate.target;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A map in this JVM as a load target. */
public final class MapTargetProvider implements TargetProvider {

    @Override
    public List<String> schemes() {
        return List.of("map");
    }

    @Override
    public String description() {
        return "a map inside the load generator";
    }

    @Override
    public List<TargetOption> options() {
        return List.of();
    }

    @Override
    public Target create(final TargetConfig config) {
        return new MapTarget(new ConcurrentHashMap<>());
    }

    private record MapTarget(Map<ByteBuffer, byte[]> values) implements Target {

        @Override
        public Capabilities capabilities() {
            return new Capabilities(true, true, 1_000, 1_000_000);
        }

        @Override
        public Promise promise() {
            return Promise.LINEARIZABLE;
        }

        @Override
        public Call newCall(final Completion completion) {
            return new MapCall(values, completion);
        }
    }

    private record MapCall(Map<ByteBuffer, byte[]> values, Target.Completion completion) implements Target.Call {

        @Override
        public void get(final byte[] key) {
            final byte[] value = values.get(ByteBuffer.wrap(key));
            if (value != null) {
                completion.onValue(ByteBuffer.wrap(value), 0, value.length);
            }
            completion.onDone(value == null ? Outcome.ABSENT : Outcome.OK, null);
        }

        @Override
        public void put(final byte[] key, final byte[] value, final int valueLength) {
            values.put(ByteBuffer.wrap(key.clone()), Arrays.copyOf(value, valueLength));
            completion.onDone(Outcome.OK, null);
        }

        @Override
        public void delete(final byte[] key) {
            values.remove(ByteBuffer.wrap(key));
            completion.onDone(Outcome.OK, null);
        }
    }
}

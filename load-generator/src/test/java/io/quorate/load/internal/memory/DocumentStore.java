package io.quorate.load.internal.memory;

import io.quorate.target.Capabilities;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A map with documents, and the flaw whose name follows {@value #FLAW}. Most flaws strike one write in seven, and spare the first
 * write of a key, so that a preload succeeds.
 */
final class DocumentStore implements Target {

    static final String FLAW = "documents-";

    private static final int FLAW_EVERY = 7;
    private static final int LATE_WRITES = 3;

    private final String flaw;
    private final Map<ByteBuffer, byte[]> values;
    private final Map<ByteBuffer, byte[]> replaced = new HashMap<>();
    private final Queue<Runnable> late = new ArrayDeque<>();
    private int writes;

    DocumentStore(final TargetConfig config) {
        this.flaw = config.text(MemoryProvider.FLAW).substring(FLAW.length());
        this.values = MemoryTarget.values("quorate-test-documents-" + config.servers());
    }

    @Override
    public Capabilities capabilities() {
        return new Capabilities(true, true, 100, 4_096);
    }

    @Override
    public Promise promise() {
        return flaw.equals("replica") ? Promise.EVENTUAL : Promise.LINEARIZABLE;
    }

    @Override
    public boolean hasDocuments() {
        return true;
    }

    @Override
    public Call newCall(final Completion completion) {
        return new DocumentCall(completion);
    }

    private boolean strikes(final String name) {
        return flaw.equals(name) && ++writes % FLAW_EVERY == 0;
    }

    private synchronized byte @Nullable [] read(final ByteBuffer key) {
        return flaw.equals("stale") || flaw.equals("replica")
                ? replaced.getOrDefault(key, values.get(key))
                : values.get(key);
    }

    private synchronized byte @Nullable [] change(final ByteBuffer key, final UnaryOperator<byte @Nullable []> change) {
        final byte[] present = values.get(key);
        final byte[] next = change.apply(present);
        if (next == null || Arrays.equals(next, present) || (present != null && strikes("loses-updates"))) {
            return present;
        }
        values.put(key, present != null && strikes("truncates") ? Arrays.copyOf(next, next.length - 1) : next);
        if (present != null && strikes("empties")) {
            values.put(key, new byte[1]);
        }
        if (present != null) {
            replaced.put(key, present);
            if (strikes("repeats-updates")) {
                values.put(key, change.apply(next));
            }
        }
        return present;
    }

    private synchronized boolean create(final ByteBuffer key, final byte[] value) {
        if (strikes("refuses-creates")) {
            return false;
        }
        if (flaw.equals("overwrites")) {
            values.put(key, value);
            return true;
        }
        return !values.containsKey(key) && (strikes("loses-creates") || values.put(key, value) == null);
    }

    /** A write that times out takes effect at once, some writes later, or never. */
    private synchronized boolean timesOut(final Runnable write) {
        if (!strikes("times-out")) {
            return false;
        }
        final int fate = writes / FLAW_EVERY % 3;
        if (fate == 0) {
            write.run();
        } else if (fate == 1) {
            late.add(write);
        }
        if (late.size() > LATE_WRITES) {
            late.remove().run();
        }
        return true;
    }

    private final class DocumentCall implements Call {
        private final Completion completion;

        DocumentCall(final Completion completion) {
            this.completion = completion;
        }

        @Override
        public void get(final byte[] key) {
            endWith(read(ByteBuffer.wrap(key)));
        }

        @Override
        public void put(final byte[] key, final byte[] value, final int valueLength) {
            completion.onDone(Outcome.REFUSED, "no put may write a document");
        }

        @Override
        public void delete(final byte[] key) {
            values.remove(ByteBuffer.wrap(key));
            completion.onDone(Outcome.OK, null);
        }

        @Override
        public void update(final byte[] key, final UnaryOperator<byte @Nullable []> change) {
            final ByteBuffer own = ByteBuffer.wrap(key.clone());
            final byte[] expected = values.get(own);
            final UnaryOperator<byte @Nullable []> ifUnchanged =
                    present -> Arrays.equals(present, expected) ? change.apply(present) : present;
            if (!Arrays.equals(expected, change.apply(expected)) && timesOut(() -> change(own, ifUnchanged))) {
                completion.onDone(Outcome.TIMEOUT, "no answer");
            } else {
                endWith(change(own, change));
            }
        }

        @Override
        public void putIfAbsent(final byte[] key, final byte[] value, final int valueLength) {
            final ByteBuffer ownKey = ByteBuffer.wrap(key.clone());
            final byte[] ownValue = Arrays.copyOf(value, valueLength);
            if (timesOut(() -> create(ownKey, ownValue))) {
                completion.onDone(Outcome.TIMEOUT, "no answer");
            } else {
                completion.onPutIfAbsent(create(ownKey, ownValue));
                completion.onDone(Outcome.OK, null);
            }
        }

        private void endWith(final byte @Nullable [] value) {
            if (value != null) {
                completion.onValue(ByteBuffer.wrap(value), 0, value.length);
            }
            completion.onDone(value == null ? Outcome.ABSENT : Outcome.OK, null);
        }
    }
}

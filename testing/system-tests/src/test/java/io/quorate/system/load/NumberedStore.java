package io.quorate.system.load;

import io.quorate.target.Capabilities;
import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;

/** A plugin that is checked like any server, but is fast and takes no heap. Its keys are a letter and a number. */
public final class NumberedStore implements TargetProvider {

    static final int KEYS = 10_000_000;
    static final int VALUE_BYTES = 32;

    /** Writes the plugin as a folder of classes. */
    static Path install(final Path folder) throws IOException {
        for (final Class<?> type : NumberedStore.class.getNestMembers()) {
            final String name = type.getName().replace('.', '/') + ".class";
            Files.createDirectories(folder.resolve(name).getParent());
            try (InputStream in = type.getResourceAsStream("/" + name)) {
                Files.copy(in, folder.resolve(name));
            }
        }
        final Path services = Files.createDirectories(folder.resolve("META-INF/services"));
        Files.writeString(services.resolve(TargetProvider.class.getName()), NumberedStore.class.getName());
        return folder;
    }

    @Override
    public List<String> schemes() {
        return List.of("numbered");
    }

    @Override
    public OptionalInt defaultPort() {
        return OptionalInt.of(1);
    }

    @Override
    public String description() {
        return "An array inside this program.";
    }

    @Override
    public String promises() {
        return "linearizable";
    }

    @Override
    public List<TargetOption> options() {
        return List.of();
    }

    @Override
    public Target create(final TargetConfig config) {
        return new Store();
    }

    private static final class Store implements Target {

        /** For each key, the length of its value and the value. */
        private final ByteBuffer slots = ByteBuffer.allocateDirect(KEYS * (1 + VALUE_BYTES));

        @Override
        public Capabilities capabilities() {
            return new Capabilities(true, true, 100, VALUE_BYTES);
        }

        @Override
        public Promise promise() {
            return Promise.LINEARIZABLE;
        }

        @Override
        public Call newCall(final Completion completion) {
            return new StoreCall(slots, completion);
        }
    }

    private record StoreCall(ByteBuffer slots, Target.Completion completion) implements Target.Call {

        private static int slot(final byte[] key) {
            int number = 0;
            for (int i = 1; i < key.length; i++) {
                number = 10 * number + key[i] - '0';
            }
            return number * (1 + VALUE_BYTES);
        }

        @Override
        public void get(final byte[] key) {
            final int slot = slot(key);
            final int length;
            synchronized (slots) {
                length = slots.get(slot);
                if (length > 0) {
                    completion.onValue(slots, slot + 1, length);
                }
            }
            completion.onDone(length > 0 ? Outcome.OK : Outcome.ABSENT, null);
        }

        @Override
        public void put(final byte[] key, final byte[] value, final int valueLength) {
            final int slot = slot(key);
            synchronized (slots) {
                slots.put(slot, (byte) valueLength).put(slot + 1, value, 0, valueLength);
            }
            completion.onDone(Outcome.OK, null);
        }

        @Override
        public void delete(final byte[] key) {
            synchronized (slots) {
                slots.put(slot(key), (byte) 0);
            }
            completion.onDone(Outcome.OK, null);
        }
    }
}

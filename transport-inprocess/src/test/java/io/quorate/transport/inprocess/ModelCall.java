package io.quorate.transport.inprocess;

import io.quorate.CallOptions;
import io.quorate.GetResult;
import io.quorate.OperationCallback;
import io.quorate.call.internal.Values;
import io.quorate.version.Version;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** Random arguments for one method, and what they ask for. Keys and values are kept as text with one character per byte. */
final class ModelCall {
    static final int MAX_BYTES = 128;
    static final List<String> KEYS = List.of("a", "b", "c", "ë", "k".repeat(MAX_BYTES - 2));
    private static final String HALF_A_PAIR = "\ud800";

    final Object[] arguments;
    /** Null stands for one that the client must refuse. */
    final List<String> keys = new ArrayList<>();

    final List<String> values = new ArrayList<>();
    final CompletableFuture<Object> calledBack = new CompletableFuture<>();
    final List<String> textKeys = new ArrayList<>();
    boolean hasCallback;
    /** Whether the whole call must be refused. */
    boolean isMisuse;

    boolean updateDeletes;
    boolean conditionHolds = true;
    Version version;
    long delta;

    private final Random random;
    private final String prefix;
    private final List<Runnable> changes = new ArrayList<>();

    ModelCall(
            final Method method, final String prefix, final Random random, final Function<String, Version> versionFor) {
        this.random = random;
        this.prefix = prefix;
        final Class<?>[] types = method.getParameterTypes();
        arguments = new Object[types.length];
        for (int i = 0; i < types.length; i++) {
            if (types[i] == int.class) {
                arguments[i] = types[i - 1] == int.class ? ((byte[]) arguments[i - 2]).length : misuses() ? 1 : 0;
            } else if (types[i] == Version.class) {
                version = versionFor.apply(keys.get(0));
                arguments[i] = version;
            } else if (i == 3 && method.getName().equals("acquire")) {
                // The model has no time, so it cannot follow a minimum hold.
                arguments[i] = Duration.ofHours(misuses() ? -1 : 0);
            } else if (types[i] == List.class && method.getName().equals("fateOf")) {
                arguments[i] = misuses() ? List.of() : List.of(new Version(1, 1));
            } else {
                arguments[i] = argument(types[i], i == 0, types[0] == String.class);
            }
        }
        for (int i = 0; i < types.length; i++) {
            if (!types[i].isPrimitive() && misuses()) {
                arguments[i] = null;
            }
        }
    }

    static String raw(final byte[] bytes) {
        return bytes == null ? null : new String(bytes, StandardCharsets.ISO_8859_1);
    }

    static String raw(final String text) {
        return text == null ? null : raw(text.getBytes(StandardCharsets.UTF_8));
    }

    /** As a caller may once the method has returned. */
    void changeArguments() {
        changes.forEach(Runnable::run);
    }

    private boolean misuses() {
        final boolean does = random.nextInt(20) == 0;
        isMisuse |= does;
        return does;
    }

    private Object argument(final Class<?> type, final boolean isKey, final boolean isText) {
        return switch (type.getSimpleName()) {
            case "String", "Object" -> text(isKey);
            case "byte[]" -> bytes(isKey);
            case "List" -> list(isKey, () -> bytes(isKey));
            case "Collection" -> list(true, () -> text(true));
            case "Map" -> entries();
            case "Duration" -> Duration.ofHours(misuses() ? -1 : 1);
            case "CallOptions" ->
                random.nextBoolean()
                        ? CallOptions.DEFAULT
                        : CallOptions.DEFAULT.withWantPrevious(false).withExecutor(Runnable::run);
            case "long" -> {
                delta = random.nextInt(4) == 0 ? Long.MAX_VALUE : random.nextInt(-2, 3);
                yield delta;
            }
            case "UnaryOperator" -> {
                updateDeletes = random.nextInt(4) == 0;
                // A function runs later, so its array is not changed.
                final Object next = updateDeletes
                        ? null
                        : isText ? text(false) : bytes(false).clone();
                yield (UnaryOperator<Object>) before -> next;
            }
            case "Predicate" -> {
                conditionHolds = random.nextBoolean();
                yield (Predicate<Object>) before -> conditionHolds;
            }
            case "OperationCallback" -> {
                hasCallback = true;
                yield (OperationCallback) view -> {
                    if (view.error() == null) {
                        calledBack.complete(
                                new GetResult(view.exists(), view.exists() ? Values.copyOf(view) : null, null, true));
                    } else {
                        calledBack.completeExceptionally(view.error());
                    }
                };
            }
            default -> throw new AssertionError("teach the model arguments of " + type);
        };
    }

    private List<Object> list(final boolean isKey, final Supplier<Object> element) {
        final int size = isKey ? random.nextInt(6) : keys.size() + (misuses() ? 1 : 0);
        final List<Object> list = new ArrayList<>();
        while (list.size() < size) {
            list.add(misuses() ? null : element.get());
        }
        changes.add(list::clear);
        return list;
    }

    private Map<String, String> entries() {
        final Map<String, String> entries = new LinkedHashMap<>();
        for (int left = random.nextInt(6); left > 0; left--) {
            final String key = draw(true);
            if (!entries.containsKey(key)) {
                entries.put(misuses() ? null : note(true, key), misuses() ? null : text(false));
            }
        }
        changes.add(entries::clear);
        return entries;
    }

    private String text(final boolean isKey) {
        return note(isKey, draw(isKey));
    }

    private byte[] bytes(final boolean isKey) {
        final byte[] bytes = note(isKey, draw(isKey).replace(HALF_A_PAIR, "a")).getBytes(StandardCharsets.UTF_8);
        changes.add(() -> Arrays.fill(bytes, (byte) 'c'));
        return bytes;
    }

    private String draw(final boolean isKey) {
        return switch (random.nextInt(16)) {
            case 0 -> "";
            case 1 -> HALF_A_PAIR;
            case 2 -> "ë".repeat(MAX_BYTES / 2) + "x";
            case 3 -> isKey ? "a" : "ë".repeat(MAX_BYTES / 2);
            default -> isKey ? KEYS.get(random.nextInt(KEYS.size())) : Integer.toString(random.nextInt());
        };
    }

    private String note(final boolean isKey, final String text) {
        final String whole = raw(isKey ? prefix + text : text);
        final boolean isValid = !text.equals(HALF_A_PAIR) && whole.length() <= MAX_BYTES && !(isKey && whole.isEmpty());
        (isKey ? keys : values).add(isValid ? whole : null);
        if (isKey) {
            textKeys.add(text);
        }
        return text;
    }
}

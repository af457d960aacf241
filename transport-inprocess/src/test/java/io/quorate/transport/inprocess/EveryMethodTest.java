package io.quorate.transport.inprocess;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AsyncAtomicKeys;
import io.quorate.AsyncAtomicMap;
import io.quorate.AsyncQuorateClient;
import io.quorate.AsyncQuorateMap;
import io.quorate.AtomicKeys;
import io.quorate.AtomicMap;
import io.quorate.AtomicResult;
import io.quorate.AtomicValue;
import io.quorate.CallOptions;
import io.quorate.CallbackQuorateClient;
import io.quorate.Codec;
import io.quorate.DeleteResult;
import io.quorate.GetResult;
import io.quorate.KeyEntry;
import io.quorate.KeyResult;
import io.quorate.Lease;
import io.quorate.MapEntry;
import io.quorate.MapResult;
import io.quorate.PutResult;
import io.quorate.QuorateClient;
import io.quorate.QuorateMap;
import io.quorate.error.BatchFailedException;
import io.quorate.error.InDoubtException;
import io.quorate.error.Outcome;
import io.quorate.error.QuorateException;
import io.quorate.error.UndecodableValueException;
import io.quorate.error.ValidationException;
import io.quorate.version.Version;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;

/** The store holds what the results say, and nothing else. Methods are found by reflection, so a new one fails here until the model knows it. */
@Timeout(120)
class EveryMethodTest {
    private static final long SEED = Long.getLong("quorate.seed", System.nanoTime());
    private static final int ROUNDS = Integer.getInteger("quorate.rounds", 12);
    private static final Set<String> NOT_MODELLED = Set.of(
            "async",
            "callbacks",
            "atomic",
            "map",
            "with",
            "withTtl",
            "withInitialTtl",
            "withExpiry",
            "withKeptExpiry",
            "withLeaseText",
            "asCache",
            "needsCurrentThread",
            "watch",
            "watchHolder",
            "scan",
            "scanPage",
            "deletePrefix",
            "entries",
            "keys",
            "rateLimiter",
            "withLease",
            "cancel",
            "close",
            "nodes",
            "replication",
            "writeOrder",
            "ringHealth",
            "metrics");

    private final Random random = new Random(SEED);
    private final EmbeddedCluster cluster = EmbeddedCluster.builder()
            .limits(ModelCall.MAX_BYTES, ModelCall.MAX_BYTES)
            .start();
    private final QuorateClient client = cluster.clientBuilder()
            .requestTimeout(Duration.ofSeconds(60))
            .batchConcurrency(4)
            .connect();
    private final Map<String, String> plain = new HashMap<>();
    private final Map<String, String> atomic = new HashMap<>();

    private record Target(Object view, Method method, boolean isAtomic) {
        boolean isMap() {
            return view instanceof QuorateMap || view instanceof AsyncQuorateMap;
        }
    }

    @BeforeAll
    static void printSeed() {
        System.out.println("-Dquorate.seed=" + SEED);
    }

    @AfterEach
    void close() {
        client.close(Duration.ZERO);
        cluster.close();
    }

    @Test
    void shouldHoldWhatTheResultsSayWhenArgumentsAreOddOrChange() throws Exception {
        final List<Target> targets = new ArrayList<>();
        add(targets, QuorateClient.class, client);
        add(targets, AsyncQuorateClient.class, client.async());
        add(targets, CallbackQuorateClient.class, client.callbacks());
        add(targets, QuorateMap.class, client.map("m", Codec.TEXT));
        add(targets, AsyncQuorateMap.class, client.async().map("m", Codec.TEXT));
        add(targets, AsyncAtomicMap.class, client.atomic().async().map("m", Codec.TEXT));
        add(targets, AtomicKeys.class, client.atomic());
        add(targets, AsyncAtomicKeys.class, client.atomic().async().withTtl(Duration.ofDays(1)));
        add(targets, AtomicMap.class, client.atomic().map("m", Codec.TEXT));
        for (int round = 0; round < ROUNDS; round++) {
            Collections.shuffle(targets, random);
            for (final Target target : targets) {
                final String prefix = target.isMap() ? "m/" : "";
                final ModelCall call = new ModelCall(target.method, prefix, random, key -> versionFor(target, key));
                final String arguments = Arrays.deepToString(call.arguments);
                try {
                    check(target, call);
                    assertStored(target.isAtomic, prefix);
                } catch (final AssertionError | RuntimeException e) {
                    throw new AssertionError("seed " + SEED + ": " + target.method + " with " + arguments, e);
                }
            }
        }
    }

    @Test
    void shouldStayInDoubtWhenAnInterruptedThreadResumesAWrite() {
        final byte[] key = {'k'};
        final Version version = client.put(key, key).version();
        for (final Executable resume : List.<Executable>of(
                () -> client.resume(key, key, version, CallOptions.DEFAULT),
                () -> client.resumeDelete(key, version, CallOptions.DEFAULT))) {
            Thread.currentThread().interrupt();
            final QuorateException error = assertThrows(QuorateException.class, resume);
            assertTrue(Thread.interrupted());
            assertEquals(Outcome.INDETERMINATE, error.outcome());
            assertEquals(version, error.version());
        }
    }

    @Test
    void shouldThrowAtOnceWhenAViewOrCodecIsGivenNull() {
        for (final Executable misuse : List.<Executable>of(
                () -> client.map(null, Codec.TEXT),
                () -> client.map("m", null),
                () -> client.close(null),
                () -> client.atomic().map(null, Codec.TEXT),
                () -> client.atomic().map("m", null),
                () -> client.atomic().with(null),
                () -> client.atomic().withTtl(null),
                () -> client.atomic().async().with(null),
                () -> client.atomic().async().withTtl(null),
                () -> Codec.of(null, Codec.TEXT::decode),
                () -> Codec.of(Codec.TEXT::encode, null))) {
            assertThrows(NullPointerException.class, misuse);
        }
        for (final Codec<?> codec : List.of(Codec.TEXT, Codec.BYTES, Codec.LONG, Codec.DOUBLE)) {
            assertThrows(NullPointerException.class, () -> codec.encode(null));
            assertThrows(NullPointerException.class, () -> codec.decode(null));
        }
    }

    @Test
    void shouldDecodeAnEqualValueWhenACodecHasEncodedIt() {
        for (int i = 0; i < 1_000; i++) {
            final long whole = random.nextLong() << random.nextInt(64);
            final double real = Double.longBitsToDouble(whole);
            final String text =
                    Character.toString(random.nextInt(0xD800)) + Character.toString(random.nextInt(0xE000, 0x110000));
            assertEquals(whole, Codec.LONG.decode(Codec.LONG.encode(whole)));
            assertEquals(real, Codec.DOUBLE.decode(Codec.DOUBLE.encode(real)));
            assertEquals(text, Codec.TEXT.decode(Codec.TEXT.encode(text)));
        }
    }

    @Test
    void shouldChangeNothingWhenTheCodecOfAnUpdateFails() {
        client.atomic().put("m/a", "1");
        final AtomicMap<Long> losing = client.atomic().map("m", Codec.of(number -> null, Codec.LONG::decode));
        final AtomicMap<Long> garbling = client.atomic().map("m", Codec.of(number -> new byte[1], Codec.LONG::decode));

        assertThrows(NullPointerException.class, () -> losing.update("a", number -> 2L));
        assertThrows(UndecodableValueException.class, () -> garbling.update("a", number -> 2L));

        assertEquals("1", client.atomic().get("m/a").text());
    }

    @Test
    void shouldKeepTheBytesWhenAnUpdateAsTextWouldDamageThem() {
        final byte[] binary = {'x', (byte) 0xff};
        client.atomic().put(bytes("a"), binary);

        assertThrows(ValidationException.class, () -> client.atomic().update("a", text -> text + "y"));

        assertArrayEquals(binary, client.atomic().get("a").bytes());
        assertTrue(client.atomic().update("a", text -> "new").applied());
    }

    private static void add(final List<Target> targets, final Class<?> type, final Object view) {
        Arrays.stream(type.getMethods())
                .filter(method -> method.getDeclaringClass() != Object.class
                        && !Modifier.isStatic(method.getModifiers())
                        && !List.of(method.getParameterTypes()).contains(InDoubtException.class)
                        && !NOT_MODELLED.contains(method.getName()))
                .sorted(Comparator.comparing(Method::toString))
                .forEach(method -> targets.add(
                        new Target(view, method, type.getSimpleName().contains("Atomic"))));
    }

    private Version versionFor(final Target target, final String key) {
        return target.isAtomic && atomic.get(key) != null && random.nextBoolean()
                ? client.atomic().get(bytes(key)).version()
                : client.newVersion("a");
    }

    private void check(final Target target, final ModelCall call) throws Exception {
        final String name = target.method
                .getName()
                .replace("Bytes", "")
                .replace("updateIf", "update")
                .replace("Entries", "All")
                .replace("Entry", "");
        final Map<String, String> model = target.isAtomic ? atomic : plain;
        final String key = call.keys.isEmpty() ? null : call.keys.get(0);
        final String before = model.get(key);
        final boolean applies = name.equals("putIfAbsent")
                ? before == null
                : name.equals("update")
                        ? call.conditionHolds
                        : !target.isAtomic
                                || call.version == null
                                || (before != null
                                        && call.version.equals(
                                                client.atomic().get(bytes(key)).version()));
        if (name.equals("increment")) {
            call.values.add(sum(before, call.delta));
        } else if (name.equals("acquire") && !call.isMisuse) {
            call.arguments[2] = Duration.ZERO;
        }
        final Object result = invoke(target, call);
        if (call.isMisuse) {
            assertInstanceOf(RuntimeException.class, result);
        } else if (name.contains("All") && target.isMap()) {
            checkMapBatch(name, call, result, model);
        } else if (name.contains("All")) {
            checkBatch(call, result, model);
        } else if (key == null || (call.values.contains(null) && call.conditionHolds) || name.equals("purge")) {
            // Nodes purge only versions from the future. The other two send nothing, so the policy has no say.
            assertTrue(result instanceof ValidationException || name.equals("explain") || name.equals("newVersion"));
        } else if (result instanceof RuntimeException refusal) {
            throw refusal;
        } else {
            final String after =
                    switch (name) {
                        case "put", "set", "putIfAbsent", "replace", "resume", "increment" -> call.values.get(0);
                        case "update" -> call.updateDeletes ? null : call.values.get(0);
                        case "delete", "resumeDelete" -> null;
                        case "release" -> call.values.get(0).equals(before) ? null : before;
                        case "get", "fateOf", "explain", "newVersion", "acquire", "holderOf" -> before;
                        default -> throw new AssertionError("teach the model " + name);
                    };
            model.put(key, applies ? after : before);
            checkResult(name, result, applies, before, model.get(key));
        }
    }

    private static void checkResult(
            final String name, final Object result, final boolean applies, final String before, final String after) {
        if (result instanceof AtomicResult change) {
            assertEquals(applies && (before != null || after != null), change.applied());
            assertEquals(before, valueOf(change.previous()));
            assertEquals(after, valueOf(change.value()));
        } else if (result instanceof MapResult<?> change) {
            assertEquals(applies && (before != null || after != null), change.applied());
            assertEquals(before, valueOf(change.previous()));
            assertEquals(after, valueOf(change.entry()));
        } else if (result instanceof Boolean applied) {
            assertEquals(applies, applied);
        } else if (name.equals("get") || name.equals("update")) {
            assertEquals(after, valueOf(result));
        } else if (name.equals("holderOf")) {
            assertEquals(before != null, ((Optional<?>) result).isPresent());
        } else if (result instanceof Optional<?> lease) {
            assertEquals(before == null, lease.isPresent());
            lease.map(Lease.class::cast).ifPresent(Lease::close);
        }
    }

    private static void checkBatch(final ModelCall call, final Object result, final Map<String, String> model) {
        final Object ofKeys = result instanceof BatchFailedException failed ? resultsOf(call, failed) : result;
        final List<?> results = ofKeys instanceof Map<?, ?> byKey
                ? call.textKeys.stream().map(byKey::get).toList()
                : (List<?>) ofKeys;
        assertEquals(call.keys.size(), results.size());
        final Map<String, Version> newest = new HashMap<>();
        for (int i = 0; i < results.size(); i++) {
            final String key = call.keys.get(i);
            final KeyResult<?> one = (KeyResult<?>) results.get(i);
            if (isInvalid(call, i)) {
                assertInstanceOf(ValidationException.class, one.error());
            } else if (!call.values.isEmpty()) {
                final Version version =
                        one.orElseThrow() instanceof PutResult put ? put.version() : (Version) one.result();
                if (version.compareTo(newest.getOrDefault(key, Version.NONE)) > 0) {
                    newest.put(key, version);
                    model.put(key, call.values.get(i));
                }
            } else if (one.orElseThrow() instanceof DeleteResult || one.result() instanceof Boolean) {
                model.remove(key);
            } else {
                assertEquals(model.get(key), valueOf(one.result()));
            }
        }
    }

    /** Only a batch of text drops repeated keys. */
    private static Object resultsOf(final ModelCall call, final BatchFailedException failed) {
        return failed.keys().size() == call.keys.size()
                ? KeyResult.listOf(failed, Object.class)
                : KeyResult.mapOf(failed, Object.class);
    }

    private static boolean isInvalid(final ModelCall call, final int index) {
        return call.keys.get(index) == null || (!call.values.isEmpty() && call.values.get(index) == null);
    }

    private static void checkMapBatch(
            final String name, final ModelCall call, final Object result, final Map<String, String> model) {
        if (result instanceof ValidationException) {
            // What cannot be encoded stops the batch before its first key.
            assertTrue(call.keys.contains(null) || call.values.contains(null));
            return;
        }
        final Map<String, ?> failures = result instanceof BatchFailedException failed ? failed.failures() : Map.of();
        for (int i = 0; i < call.keys.size(); i++) {
            assertEquals(isInvalid(call, i), failures.containsKey(call.textKeys.get(i)));
            if (name.equals("getAll") && failures.isEmpty()) {
                assertEquals(
                        model.get(call.keys.get(i)),
                        valueOf(Optional.ofNullable(((Map<?, ?>) result).get(call.textKeys.get(i)))));
            } else if (!name.equals("getAll") && !isInvalid(call, i)) {
                model.put(call.keys.get(i), call.values.isEmpty() ? null : call.values.get(i));
            }
        }
    }

    /** Returns the result or the exception. No node answers a call that does not block before its arguments have changed. */
    private Object invoke(final Target target, final ModelCall call) throws Exception {
        final boolean waits = call.hasCallback || target.method.getReturnType() == CompletableFuture.class;
        final List<EmbeddedNode> paused = waits ? cluster.nodes() : List.of();
        final Object returned;
        paused.forEach(EmbeddedNode::pause);
        try {
            returned = target.method.invoke(target.view, call.arguments);
            call.changeArguments();
        } catch (final InvocationTargetException e) {
            return e.getCause();
        } finally {
            paused.forEach(EmbeddedNode::resume);
        }
        try {
            return waits
                    ? (call.hasCallback ? call.calledBack : (CompletableFuture<?>) returned).get(90, TimeUnit.SECONDS)
                    : returned;
        } catch (final ExecutionException e) {
            return e.getCause();
        }
    }

    private void assertStored(final boolean isAtomic, final String prefix) {
        final Map<String, String> live = new HashMap<>(isAtomic ? atomic : plain);
        live.values().removeIf(Objects::isNull);
        try (Stream<KeyEntry> scanned = isAtomic ? client.atomic().scan("") : client.scan("")) {
            assertEquals(
                    live,
                    scanned.collect(Collectors.toMap(
                            entry -> ModelCall.raw(entry.keyBytes()), entry -> ModelCall.raw(entry.value()))));
        }
        final List<String> names = new ArrayList<>(ModelCall.KEYS);
        // What a key could be mistaken for.
        names.addAll(List.of("null", "?", prefix.isEmpty() ? "cc" : ""));
        for (final String name : names) {
            final String key = prefix + name;
            assertEquals(
                    (isAtomic ? atomic : plain).get(ModelCall.raw(key)),
                    valueOf(isAtomic ? client.atomic().get(key) : client.get(key)),
                    key);
        }
    }

    private static String sum(final String before, final long delta) {
        try {
            return Long.toString(Math.addExact(before == null ? 0 : Long.parseLong(before), delta));
        } catch (final NumberFormatException | ArithmeticException e) {
            return null;
        }
    }

    private static String valueOf(final Object result) {
        if (result instanceof Optional<?> typed) {
            return ModelCall.raw((String) typed.map(one -> one instanceof MapEntry<?> entry ? entry.value() : one)
                    .orElse(null));
        }
        return ModelCall.raw(result instanceof GetResult got ? got.value() : ((AtomicValue) result).bytes());
    }

    private static byte[] bytes(final String raw) {
        return raw.getBytes(StandardCharsets.ISO_8859_1);
    }
}

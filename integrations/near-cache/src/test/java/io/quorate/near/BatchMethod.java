package io.quorate.near;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.AsyncAtomicKeys;
import io.quorate.AsyncAtomicMap;
import io.quorate.AsyncQuorateClient;
import io.quorate.AsyncQuorateMap;
import io.quorate.AtomicKeys;
import io.quorate.AtomicMap;
import io.quorate.AtomicValue;
import io.quorate.CallOptions;
import io.quorate.Codec;
import io.quorate.GetResult;
import io.quorate.KeyResult;
import io.quorate.QuorateClient;
import io.quorate.QuorateMap;
import io.quorate.error.BatchFailedException;
import io.quorate.error.QuorateException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One batch method of the API, behind a form that all share. They are found by reflection, so a new one is tested too. */
record BatchMethod(String owner, Function<QuorateClient, Object> view, Method method) {

    /** That of the map {@code m}. */
    static final String PREFIX = "m/";

    /** The values that were read, and the keys that have failed. Both have no prefix. */
    record Result(Map<String, String> values, Map<String, QuorateException> failures) {}

    static Stream<BatchMethod> all() {
        return Stream.of(
                        of(QuorateClient.class, client -> client),
                        of(AsyncQuorateClient.class, QuorateClient::async),
                        of(AtomicKeys.class, QuorateClient::atomic),
                        of(AsyncAtomicKeys.class, client -> client.atomic().async()),
                        of(QuorateMap.class, client -> client.map("m", Codec.TEXT)),
                        of(AsyncQuorateMap.class, client -> client.async().map("m", Codec.TEXT)),
                        of(AtomicMap.class, client -> client.atomic().map("m", Codec.TEXT)),
                        of(
                                AsyncAtomicMap.class,
                                client -> client.atomic().async().map("m", Codec.TEXT)),
                        of(NearView.class, client -> near(client).build()),
                        of(AsyncNearView.class, client -> near(client).build().async()),
                        of("AtomicNearView", NearView.class, client -> near(client)
                                .buildAtomic()),
                        of("AsyncAtomicNearView", AsyncNearView.class, client -> near(client)
                                .buildAtomic()
                                .async()))
                .flatMap(methods -> methods);
    }

    private static Stream<BatchMethod> of(final Class<?> type, final Function<QuorateClient, Object> view) {
        return of(type.getSimpleName(), type, view);
    }

    private static Stream<BatchMethod> of(
            final String owner, final Class<?> type, final Function<QuorateClient, Object> view) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getName().contains("All") && method.getParameterCount() > 0)
                .sorted(Comparator.comparing(Method::toString))
                .map(method -> new BatchMethod(owner, view, method));
    }

    private static NearCacheBuilder near(final QuorateClient client) {
        return NearCache.builder(client, PREFIX);
    }

    boolean isAtomic() {
        return owner.contains("Atomic");
    }

    boolean reads() {
        return method.getName().startsWith("get");
    }

    boolean deletes() {
        return method.getName().startsWith("delete");
    }

    boolean hasTtl() {
        return List.of(method.getParameterTypes()).contains(Duration.class);
    }

    private boolean isOfMap() {
        return owner.endsWith("Map");
    }

    /** Calls it on this thread, and waits for its end. Only writes use the values. */
    Result call(final QuorateClient client, final Map<String, String> entries) {
        final Map<String, String> given = new LinkedHashMap<>();
        entries.forEach((key, value) -> given.put(isOfMap() ? key : PREFIX + key, value));
        try {
            final Object returned = method.invoke(view.apply(client), argumentsOf(given));
            final Result result = resultOf(
                    List.copyOf(entries.keySet()),
                    returned instanceof CompletableFuture<?> future ? future.join() : returned);
            assertTrue(reads() || result.failures().isEmpty(), "a failed write must throw");
            return result;
        } catch (final ReflectiveOperationException | CompletionException e) {
            if (isOfMap() && e.getCause() instanceof BatchFailedException failed) {
                return new Result(Map.of(), failed.failures());
            }
            if (!reads() && e.getCause() instanceof BatchFailedException failed) {
                return resultOf(List.copyOf(entries.keySet()), KeyResult.listOf(failed, Object.class));
            }
            throw new IllegalStateException(toString(), e);
        }
    }

    private Object[] argumentsOf(final Map<String, String> given) {
        return IntStream.range(0, method.getParameterCount())
                .<Object>mapToObj(i -> switch (method.getParameterTypes()[i].getSimpleName()) {
                    case "Map" -> given;
                    case "Collection" -> given.keySet();
                    case "List" ->
                        (i == 0 ? given.keySet() : given.values())
                                .stream().map(Codec.TEXT::encode).toList();
                    case "Duration" -> Duration.ofHours(1);
                    default -> CallOptions.DEFAULT;
                })
                .toArray();
    }

    private Result resultOf(final List<String> keys, final Object returned) {
        final Result result = new Result(new LinkedHashMap<>(), new LinkedHashMap<>());
        for (int i = 0; returned != null && i < keys.size(); i++) {
            final String key = keys.get(i);
            final Object one = returned instanceof Map<?, ?> map
                    ? map.get(isOfMap() ? key : PREFIX + key)
                    : ((List<?>) returned).get(i);
            if (!(one instanceof KeyResult<?> ofKey)) {
                result.values.put(key, (String) one);
            } else if (!ofKey.isOk()) {
                result.failures.put(key, ofKey.error());
            } else if (reads()) {
                result.values.put(
                        key,
                        ofKey.result() instanceof GetResult plain
                                ? plain.text()
                                : ((AtomicValue) ofKey.result()).text());
            }
        }
        return result;
    }

    CompletableFuture<String> getOne(final QuorateClient client, final String key) {
        return isAtomic()
                ? client.atomic().async().get(PREFIX + key).thenApply(AtomicValue::text)
                : client.async().get(PREFIX + key).thenApply(GetResult::text);
    }

    void putOne(final QuorateClient client, final String key, final String value) {
        if (isAtomic()) {
            client.atomic().put(PREFIX + key, value);
        } else {
            client.put(PREFIX + key, value);
        }
    }

    @Override
    public String toString() {
        return owner + "." + method.getName() + "/" + method.getParameterCount();
    }
}

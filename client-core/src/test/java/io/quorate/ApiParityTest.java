package io.quorate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each blocking method has a twin with a future, and the other way round. */
class ApiParityTest {

    /** These send nothing, lead to another API, or walk over all keys: the twins of those return pages. */
    private static final Set<String> WITHOUT_TWIN = Set.of(
            "async",
            "atomic",
            "callbacks",
            "close",
            "entries",
            "keys",
            "scan",
            "scanPage",
            "deletePrefix",
            "explain",
            "metrics",
            "nodes",
            "replication",
            "ringHealth",
            "needsCurrentThread",
            "watch",
            "watchHolder",
            "writeOrder");

    @ParameterizedTest
    @ValueSource(
            classes = {QuorateClient.class, AtomicKeys.class, QuorateMap.class, AtomicMap.class, RateLimiter.class})
    void shouldHaveTheSameMethodsWhenCallsReturnFutures(final Class<?> blocking) throws ClassNotFoundException {
        assertEquals(methodsOf(blocking), methodsOf(Class.forName("io.quorate.Async" + blocking.getSimpleName())));
    }

    private static List<String> methodsOf(final Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method ->
                        !Modifier.isStatic(method.getModifiers()) && !method.isAnnotationPresent(Deprecated.class))
                .filter(method ->
                        method.getDeclaringClass() != Object.class && !WITHOUT_TWIN.contains(method.getName()))
                .map(method -> method.getName() + parametersOf(method) + " " + resultOf(method.getGenericReturnType()))
                .sorted()
                .toList();
    }

    /** The work of a lease returns a future too. */
    private static List<String> parametersOf(final Method method) {
        return Stream.of(method.getGenericParameterTypes())
                .map(Type::getTypeName)
                .map(name -> name.contains("io.quorate.Lease") ? "work" : name)
                .toList();
    }

    private static String resultOf(final Type type) {
        final Type result = type instanceof ParameterizedType generic && generic.getRawType() == CompletableFuture.class
                ? generic.getActualTypeArguments()[0]
                : type;
        return result.getTypeName()
                .replace("Async", "")
                .replace("java.lang.", "")
                .toLowerCase(Locale.ROOT);
    }
}

package io.quorate.session;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.ClassUtils;

/**
 * One request's attributes, and which of them it has changed.
 *
 * <p>It also finds objects that were changed in place. Spring sets a session-scoped bean again only after the response is sent. That
 * is too late for a refusal, and for the browser's next request.
 */
final class Attributes {
    private static final Logger LOG = LoggerFactory.getLogger(Attributes.class);

    /** Spring Security saves a login explicitly. An identity that code assumes for one request must not outlast it. */
    private static final String LOGIN = "org.springframework.security.core.context.SecurityContext";

    /** Spring's callback for a bean's PreDestroy. It calls any method by name, so it is a gadget, and no session's end would run it. */
    private static final String DESTRUCTION_CALLBACK =
            "org.springframework.web.context.request.ServletRequestAttributes.DESTRUCTION_CALLBACK.";

    private final AttributeCodec codec;
    private final Map<String, Object> values = new ConcurrentHashMap<>();

    /** The stored attributes that nobody has asked for yet. */
    private final Map<String, byte[]> untouched = new ConcurrentHashMap<>();

    /** The names of those that a save must look at. */
    private final Set<String> watched = ConcurrentHashMap.newKeySet();

    /** Those that the application has set since they were saved. Any other change is only detected. */
    private final Set<String> explicit = ConcurrentHashMap.newKeySet();

    /** Those whose detected change has yielded. If the application sets one after all, it is saved. */
    private final Set<String> yielded = ConcurrentHashMap.newKeySet();

    /** The bytes of each object when it was handed out. They can differ from the stored ones, as by a hash table's capacity. */
    private final Map<String, byte[]> baselines = new ConcurrentHashMap<>();

    Attributes(final AttributeCodec codec, final Map<String, byte[]> stored) {
        this.codec = codec;
        stored.forEach((name, bytes) -> values.put(name, codec.decode(name, bytes)));
        untouched.putAll(stored);
    }

    Set<String> names() {
        return new HashSet<>(values.keySet());
    }

    @Nullable
    Object get(final String name) {
        final Object value = values.get(name);
        // Atomic, so that no other thread gets the object before its baseline is taken.
        untouched.computeIfPresent(name, (same, stored) -> {
            if (value != null && mayChangeInPlace(value)) {
                watch(name, value, stored);
            }
            return null;
        });
        return value;
    }

    private static boolean mayChangeInPlace(final Object value) {
        return !(value instanceof String)
                && !ClassUtils.isPrimitiveWrapper(value.getClass())
                && ClassUtils.getAllInterfacesAsSet(value).stream()
                        .noneMatch(type -> type.getName().equals(LOGIN));
    }

    private void watch(final String name, final Object value, final byte[] stored) {
        try {
            final byte[] bytes = codec.encode(name, value);
            // If the bytes differ each time, as with encryption, every read would overwrite the changes of other
            // requests.
            if (Arrays.equals(bytes, stored) || Arrays.equals(bytes, codec.encode(name, value))) {
                baselines.put(name, bytes);
                watched.add(name);
            }
        } catch (final IllegalArgumentException e) {
            LOG.warn("changes within an attribute will not be saved: {}", e.getMessage());
        }
    }

    /** Null removes the attribute. A value that is refused changes nothing. */
    void set(final String name, final @Nullable Object value) {
        if (value != null && Owner.isAttribute(name)) {
            throw new IllegalArgumentException(
                    "the session attribute " + name + " would name the session's owner: give it another name");
        }
        if (value != null && name.startsWith(DESTRUCTION_CALLBACK) && !codec.canStore(name, value)) {
            return;
        }
        if (value != null) {
            changeOf(name, value, StoredSession.REMOVED);
        }
        if (value == null || value != values.get(name) || !CurrentRequest.isResettingWhatItHasRead()) {
            explicit.add(name);
        }
        untouched.remove(name);
        values.compute(name, (same, old) -> value);
        watched.add(name);
    }

    /** What differs from the stored attributes. Each refusal is thrown once, so that the error page can still be sent. */
    AttributeChanges changesSince(final Map<String, byte[]> stored) {
        final Map<String, byte[]> changes = new HashMap<>();
        final Map<String, byte[]> detected = new HashMap<>();
        for (final String name : List.copyOf(watched)) {
            try {
                final byte[] read = stored.getOrDefault(name, StoredSession.REMOVED);
                final byte[] bytes = changeOf(name, values.get(name), read);
                if (bytes != null) {
                    baselines.remove(name);
                    changes.put(name, bytes);
                    if (!explicit.contains(name)) {
                        detected.put(name, read);
                    }
                } else if (explicit.contains(name) && yielded.contains(name)) {
                    changes.put(name, read);
                }
            } catch (final IllegalArgumentException e) {
                watched.remove(name);
                values.compute(
                        name,
                        (same, refused) -> stored.containsKey(name) ? codec.decode(name, stored.get(name)) : null);
                untouched.compute(name, (same, none) -> stored.get(name));
                throw e;
            }
        }
        return new AttributeChanges(changes, detected);
    }

    void onSaved(final AttributeChanges changes, final StoredSession saved) {

        explicit.removeAll(changes.values().keySet());
        yielded.removeAll(changes.values().keySet());
        for (final String name : changes.missingIn(saved)) {
            yielded.add(name);
            LOG.warn(
                    "a change within the attribute {} yields to that of another request: to make it win, call setAttribute",
                    name);
        }
    }

    /** Returns null if nothing has changed. */
    private byte @Nullable [] changeOf(final String name, final @Nullable Object value, final byte[] stored) {
        try {
            final byte[] bytes = value == null ? StoredSession.REMOVED : codec.encode(name, value);
            if (Arrays.equals(bytes, stored) || Arrays.equals(bytes, baselines.get(name))) {
                return null;
            }
            if (value != null) {
                // What cannot be read fails this request. Otherwise the next one would lose the session.
                codec.decode(name, bytes);
            }
            return bytes;
        } catch (final IllegalArgumentException e) {
            // The response may be sent already, and then nobody sees the exception.
            LOG.error("a change of a session is refused: {}", e.getMessage());
            throw e;
        }
    }
}

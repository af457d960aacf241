package io.quorate.system.release;

import io.quorate.AtomicKeys;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.cache.QuorateCacheManager;
import io.quorate.session.QuorateSessionProperties;
import io.quorate.session.QuorateSessionRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;

/**
 * Leaves sets, cache entries, a user's sessions, a lease with a text and a released lease in a cluster, for {@link SetsAndCaches}.
 * packaging/dist/make-fixtures runs this source file with the jars of a release.
 */
final class SetsAndCachesWriter {
    static final Duration LIFETIME = Duration.ofDays(30_000);
    static final Duration DAY = Duration.ofDays(1);
    static final String USER = "grace";
    static final String LOGINS_FILE = "logins.txt";
    static final String LEADER = "leader-lease";
    static final String LEADER_TEXT = "leader.invalid:8080";
    static final String RELEASED = "released-lease";
    static final List<String> SET_KEYS = List.of("set/lasting", "set/expiring", "set/after-put", "set/before-put");

    /** An entry is stored under a hash of its key, to which each type contributes in its own way. */
    static final List<Object> CACHE_KEYS = List.of(
            "tea", 7, 7L, DayOfWeek.MONDAY, LocalDate.of(2020, 2, 29), List.of("a", 1), new SimpleKey("tea", 2));

    /** More than one page of the index holds. */
    private static final int LOGINS = 80;

    private SetsAndCachesWriter() {}

    /** Takes the cluster's URL, and a folder for what a reader must know. */
    public static void main(final String[] args) throws IOException {
        final QuorateClient client = QuorateClient.connect(args[0]);
        final Path folder = Path.of(args[1]);

        writeLogins(client, folder);
        writeCache(cache(client));
        writeSets(client.atomic(), folder);
        writeLeases(client.atomic(), folder);

        // Closing the client would give up the lease.
        Runtime.getRuntime().halt(0);
    }

    private static void writeLogins(final QuorateClient client, final Path folder) throws IOException {
        final QuorateSessionRepository sessions = new QuorateSessionRepository(
                client, new QuorateSessionProperties("spring-session", List.of()), LIFETIME);
        final List<String> ids = new ArrayList<>();
        for (int i = 0; i < LOGINS; i++) {
            final Session session = sessions.createSession();
            session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, USER);
            sessions.save(session);
            ids.add(session.getId());
        }
        sessions.deleteById(ids.remove(0));
        Files.write(folder.resolve(LOGINS_FILE), ids);
        Files.write(
                folder.resolve("handles.txt"),
                sessions.findByPrincipalName(USER).keySet());
    }

    private static void writeCache(final Cache cache) {
        cache.put("cleared", "old");
        cache.clear();
        for (int i = 0; i < CACHE_KEYS.size(); i++) {
            cache.put(CACHE_KEYS.get(i), i);
        }
        cache.put("null", null);
        cache.put("evicted", "old");
        cache.evict("evicted");
    }

    private static void writeSets(final AtomicKeys keys, final Path folder) throws IOException {
        keys.set("set/lasting", "set");
        keys.set("set/expiring", "set", LIFETIME);
        keys.set("set/expired", "set", Duration.ofSeconds(1));
        keys.put("set/after-put", "put");
        keys.set("set/after-put", "set");
        keys.set("set/before-put", "set");
        keys.put("set/before-put", "put");
        Files.write(folder.resolve("sets.txt"), describeSets(keys));
    }

    private static void writeLeases(final AtomicKeys keys, final Path folder) throws IOException {
        final Lease leader = keys.withLeaseText(LEADER_TEXT)
                .acquire(LEADER, DAY, Duration.ZERO)
                .orElseThrow();
        Files.writeString(folder.resolve(LEADER + ".token"), Long.toString(leader.token()));
        // A lease lasts a day at most, and a fixture for years.
        keys.withTtl(LIFETIME)
                .put(LEADER.getBytes(StandardCharsets.UTF_8), keys.get(LEADER).bytes());
        try (Lease released = keys.acquire(RELEASED, DAY, Duration.ZERO).orElseThrow()) {
            Files.writeString(folder.resolve(RELEASED + ".token"), Long.toString(released.token()));
        }
    }

    static List<String> describeSets(final AtomicKeys keys) {
        return SET_KEYS.stream()
                .map(key -> keys.get(key))
                .map(value -> value.text() + " " + value.version() + " " + value.expiresAt())
                .toList();
    }

    static Cache cache(final QuorateClient client) {
        final GenericApplicationContext context = new GenericApplicationContext();
        final Map<String, Object> properties = Map.of(
                "spring.cache.quorate.time-to-live", LIFETIME.toString(), "spring.cache.quorate.key-prefix", "shop:");
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("fixture", properties));
        return Objects.requireNonNull(new QuorateCacheManager(client, context).getCache("prices"));
    }
}

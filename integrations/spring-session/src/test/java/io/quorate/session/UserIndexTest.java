package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.metrics.Counter;
import io.quorate.metrics.OperationKind;
import io.quorate.metrics.TracingListener;
import io.quorate.testkit.internal.SplitReads;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;

class UserIndexTest {
    private static final String USER = FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME;
    private static final String INDEX = "s/user/" + SessionIds.sha256("/ada").substring(5);

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();
    private final QuorateSessionRepository sessions = repositoryOn(client);

    private static QuorateSessionRepository repositoryOn(final QuorateClient client) {
        return new QuorateSessionRepository(
                client, new QuorateSessionProperties("s", List.of()), Duration.ofMinutes(30));
    }

    private static Session logIn(final QuorateSessionRepository repository, final Session session, final String user) {
        session.setAttribute(USER, user);
        repository.save(session);
        return session;
    }

    private static String handleOf(final Session session) {
        return SessionIds.handleOf(SessionIds.hashOf(session.getId()));
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    @Test
    void shouldFollowASessionWhenItsIdOrUserChanges() {
        final Session session = logIn(sessions, sessions.createSession(), "ada");
        session.changeSessionId();
        assertEquals(
                Set.of(handleOf(session)), sessions.findByPrincipalName("ada").keySet());
        assertFalse(client.atomic().get(INDEX).text().contains(session.getId()));

        logIn(sessions, session, "bob");
        assertEquals(Map.of(), sessions.findByPrincipalName("ada"));
        logIn(sessions, session, "ada");
        sessions.findByPrincipalName("ada").keySet().forEach(repositoryOn(client)::deleteById);
        assertNull(sessions.findById(session.getId()));
        assertFalse(client.atomic().get(INDEX).text().contains(SessionIds.hashOf(session.getId())));
    }

    @Test
    void shouldFindASessionWhenItsIdChangesBetweenTheReadsOfBothIds() {
        final String oldId = logIn(sessions, sessions.createSession(), "ada").getId();
        final String newHash = SessionIds.hashOf("new");
        final SessionKeys keys =
                new SessionKeys(client.atomic(), "s", Application.UNKNOWN, new AttributeCodec(List.of(), null));
        final StoredSession stored = keys.read(oldId).orElseThrow();
        // A change of the ID begins with this step.
        new UserIndex(client.atomic(), "s").add("ada", newHash, Instant.now().plus(stored.ttl()), stored.ttl());

        final SplitReads reads = new SplitReads(cluster.transport(), newHash, SessionIds.hashOf(oldId));
        try (QuorateClient slow = cluster.clientBuilder()
                .transport(reads)
                .requestTimeout(Duration.ofMinutes(1))
                .connect()) {
            final CompletableFuture<Set<String>> found = CompletableFuture.supplyAsync(
                    () -> repositoryOn(slow).findByPrincipalName("ada").keySet(), task -> new Thread(task).start());
            reads.awaitSplit(cluster.nodes().size());
            assertTrue(keys.move(oldId, "new", stored));
            reads.release();

            assertEquals(Set.of(SessionIds.handleOf(newHash)), found.join());
        }
    }

    @Test
    void shouldReadEachIdOnceWhenItsChangeHasEnded() {
        logIn(sessions, sessions.createSession(), "ada").changeSessionId();
        final long before = client.metrics().value(Counter.ATOMIC_PHASES);

        assertEquals(1, sessions.findByPrincipalName("ada").size());
        assertEquals(before + 3, client.metrics().value(Counter.ATOMIC_PHASES), "the index and both IDs");
    }

    @Test
    void shouldFindASessionWhenOnlyAnotherInstanceCanReadAllOfIt() {
        final QuorateSessionRepository newer = new QuorateSessionRepository(
                client, new QuorateSessionProperties("s", List.of("java.io.File")), Duration.ofMinutes(1));
        final Session session = newer.createSession();
        session.setAttribute("file", new File("f"));
        session.setAttribute(
                "SPRING_SECURITY_CONTEXT",
                new SecurityContextImpl(
                        UsernamePasswordAuthenticationToken.authenticated("principal", null, List.of())));
        logIn(newer, session, "ada");

        assertNull(sessions.findById(session.getId()));
        List.of("ada", "principal")
                .forEach(name -> assertEquals(
                        Set.of(handleOf(session)),
                        sessions.findByPrincipalName(name).keySet()));
    }

    @Test
    void shouldOutlastEverySessionWhenTimeoutsDiffer() {
        final Session anonymous = logIn(sessions, sessions.createSession(), null);
        logIn(sessions, sessions.findById(anonymous.getId()), "ada");
        assertTrue(client.atomic().get(INDEX).expiresAt().isBefore(Instant.now().plus(Duration.ofMinutes(65))));

        anonymous.setMaxInactiveInterval(Duration.ofDays(30));
        sessions.save(anonymous);
        logIn(sessions, sessions.createSession(), "ada");
        assertTrue(client.atomic()
                .get(INDEX)
                .expiresAt()
                .isAfter(client.atomic()
                        .get("s/" + SessionIds.hashOf(anonymous.getId()))
                        .expiresAt()));
    }

    @Test
    void shouldKeepItsPagesSmallWhenAnAccountIsShared() {
        final Set<String> handles = IntStream.range(0, 700)
                .parallel()
                .mapToObj(i -> handleOf(logIn(sessions, sessions.createSession(), "ada")))
                .collect(Collectors.toSet());
        assertEquals(handles, sessions.findByPrincipalName("ada").keySet());
        assertTrue(client.atomic().get(INDEX).text().length() < 3_000);

        handles.forEach(sessions::deleteById);
        assertEquals(Set.of(), new UserIndex(client.atomic(), "s").sessionsOf("ada"));
    }

    /** What it checks before each operation is what a crash at that moment would leave. */
    @Test
    void shouldMissNoLoginWhenAnInstanceStopsBetweenAnyTwoWrites() {
        final AtomicReference<Session> watched = new AtomicReference<>();
        final List<Boolean> listed = new CopyOnWriteArrayList<>();
        final Runnable check = () -> {
            final Session stored = sessions.findById(watched.get().getId());
            if (stored != null && stored.getAttribute(USER) instanceof String user) {
                listed.add(sessions.findByPrincipalName(user).containsKey(handleOf(stored)));
            }
        };
        try (QuorateClient own = cluster.clientBuilder()
                .requestTimeout(Duration.ofMinutes(1))
                .listener(new TracingListener() {
                    @Override
                    public OperationTrace onStart(final OperationKind kind) {
                        CompletableFuture.runAsync(check).join();
                        return null;
                    }
                })
                .connect()) {
            final QuorateSessionRepository instance = repositoryOn(own);
            watched.set(instance.createSession());
            logIn(instance, watched.get(), "ada").changeSessionId();
            instance.deleteById(logIn(instance, watched.get(), "bob").getId());
        }
        assertEquals(Set.of(true), Set.copyOf(listed));
    }

    @Test
    void shouldReadWhatItHasWrittenAndRefuseTheRestWhenPagesAreRandom() {
        final long seed = Long.getLong("quorate.seed", System.nanoTime());
        System.out.println("seed " + seed);
        final SplittableRandom random = new SplittableRandom(seed);
        IndexPage page = IndexPage.decode(null);
        for (int i = 0; i < 200; i++) {
            final String hash = SessionIds.sha256("" + random.nextLong());
            page = page.with(hash, hash.substring(0, 1), random.nextLong(1L << 33));
            final String text = page.encode();
            assertEquals(page, IndexPage.decode(text));
            assertThrows(
                    IllegalStateException.class,
                    () -> IndexPage.decode(new StringBuilder(text)
                            .insert(random.nextInt(text.length()), '-')
                            .toString()));
        }
    }
}

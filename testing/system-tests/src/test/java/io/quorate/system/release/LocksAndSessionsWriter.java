package io.quorate.system.release;

import io.quorate.AtomicKeys;
import io.quorate.Lease;
import io.quorate.QuorateClient;
import io.quorate.session.QuorateSessionProperties;
import io.quorate.session.QuorateSessionRepository;
import io.quorate.shedlock.QuorateLockProvider;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.javacrumbs.shedlock.core.LockConfiguration;
import org.springframework.session.Session;

/**
 * Leaves a lease with a waiter, a session and a held ShedLock lock in a cluster, for {@link LocksAndSessions}.
 * packaging/dist/make-fixtures runs this source file with the jars of a release.
 */
final class LocksAndSessionsWriter {
    static final String LEASE = "queued-lease";
    static final byte[] QUEUE = (LEASE + (char) 0xFF + "queue").getBytes(StandardCharsets.ISO_8859_1);
    static final Duration LIFETIME = Duration.ofDays(30_000);
    static final Duration DAY = Duration.ofDays(1);

    private LocksAndSessionsWriter() {}

    /** Takes the cluster's URL, and a folder for what a reader must know. */
    public static void main(final String[] args) throws Exception {
        final QuorateClient client = QuorateClient.connect(args[0]);
        final Path folder = Path.of(args[1]);

        if (new QuorateLockProvider(client).lock(job()).isEmpty()) {
            throw new IllegalStateException("the lock is taken: use a new cluster");
        }

        final QuorateSessionRepository sessions = sessions(client);
        final Session session = sessions.createSession();
        session.setAttribute("user", "ada");
        session.setAttribute("visits", 7);
        sessions.save(session);
        Files.write(
                folder.resolve("session.txt"),
                List.of(session.getId(), session.getCreationTime().toString()));

        final AtomicKeys keys = client.atomic();
        final Lease held = keys.acquire(LEASE, DAY, Duration.ZERO).orElseThrow();
        Files.writeString(folder.resolve(LEASE + ".token"), Long.toString(held.token()));
        new Thread(() -> keys.acquire(LEASE, DAY, DAY)).start();
        byte[] queue = null;
        while (queue == null) {
            queue = keys.get(QUEUE).bytes();
        }
        // Holding and waiting last a day at most, and a fixture for years. The queue ends with its waiter's deadline.
        final ByteBuffer places = ByteBuffer.wrap(queue);
        final int deadlineAt = queue.length - Long.BYTES;
        places.putLong(deadlineAt, places.getLong(deadlineAt) + LIFETIME.toMillis());
        keys.withTtl(LIFETIME).put(QUEUE, queue);
        keys.withTtl(LIFETIME).put(LEASE, keys.get(LEASE).text());

        // Closing the client would give up the lease and the place in its queue.
        Runtime.getRuntime().halt(0);
    }

    static LockConfiguration job() {
        return new LockConfiguration(Instant.now(), "report", LIFETIME, Duration.ZERO);
    }

    static QuorateSessionRepository sessions(final QuorateClient client) {
        return new QuorateSessionRepository(
                client, new QuorateSessionProperties("spring-session", List.of()), LIFETIME);
    }
}

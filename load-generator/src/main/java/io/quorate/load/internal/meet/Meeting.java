package io.quorate.load.internal.meet;

import io.quorate.ring.internal.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * One generator's place in a meeting of all generators of a load. The first one is the host: it draws the seed, names the instant at which all start,
 * and collects the results.
 *
 * <p><b>Threads.</b> One, except for {@link #close()}. Every method waits for the others, for a bounded time.
 *
 * <p><b>Errors.</b> {@link IOException} with a message for people.
 */
public interface Meeting extends AutoCloseable {
    /** Environment variable whose value all generators of one load must share. */
    String TOKEN = "QUORATE_MEET_TOKEN";

    /**
     * Joins a meeting, once all others have come.
     *
     * @param address where the first shard can be reached; it listens there
     * @param shard this generator's number, from 1
     * @param shards how many there are
     * @param seed the seed of this generator, which counts if it is the first
     * @param version version of this program, the same for all
     * @param timeout how long to wait for the others at each step
     * @return this generator's place
     * @throws IOException if somebody does not come, or does not fit
     * @throws InterruptedException if the thread is interrupted
     */
    static Meeting join(
            final HostPort address,
            final int shard,
            final int shards,
            final long seed,
            final String version,
            final Duration timeout)
            throws IOException, InterruptedException {
        final Handshake handshake = new Handshake(System.getenv().getOrDefault(TOKEN, ""), version, shard, shards);
        return shard == 1
                ? MeetingHost.open(address, handshake, seed, timeout)
                : MeetingGuest.join(address, handshake, timeout);
    }

    /** {@return the seed of all} */
    long seed();

    /**
     * Says that this generator could start, and waits until all can.
     *
     * @param runId the same for all whose options describe the same load
     * @return when to start
     * @throws IOException if another generator has left or has other options
     */
    Instant ready(String runId) throws IOException;

    /**
     * Brings the results together. The host gets those of everybody who still lives.
     *
     * @param own this generator's run folder
     * @param collected where the host puts the folders of the others
     * @return the run folders of all, this one included, for the host; for the others an empty list
     * @throws IOException if the host does not take this generator's results
     */
    List<Path> gather(Path own, Path collected) throws IOException;

    /** Leaves. May be called by any thread, and ends a wait. Idempotent. */
    @Override
    void close();
}

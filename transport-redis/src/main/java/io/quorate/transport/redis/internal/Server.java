package io.quorate.transport.redis.internal;

import io.quorate.redis.internal.RedisInfo;
import io.quorate.redis.internal.RespReply;
import io.quorate.redis.internal.RespWriter;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.transport.redis.internal.MarkerCommands.Step;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A server as an operator's command sees and changes it. Every exception names the server.
 *
 * <p><b>Threads.</b> One; methods block.
 */
public final class Server {
    private static final String WRONG_TYPE = "WRONGTYPE";
    private static final String OTHER_RING = "somebody else has just given it another ring: try again";

    private final OperatorLink link;
    private final RedisInfo info;
    private Marker marker;

    /** Waits for the connection, and reads the marker of a server that can be a replica. */
    public Server(final OperatorLink link) throws IOException, InterruptedException {
        this.link = link;
        this.info = link.info();
        final String problem = ServerChecks.problem(info);
        if (problem != null) {
            throw link.failure(problem, null);
        }
        this.marker = ask(link, MarkerCommands.read());
    }

    public static List<Marker> markers(final Collection<Server> servers) {
        return servers.stream().map(Server::marker).toList();
    }

    OperatorLink link() {
        return link;
    }

    public NodeDescriptor node() {
        return link.node();
    }

    public String address() {
        return link.node().address();
    }

    public RedisInfo info() {
        return info;
    }

    Overdraft overdraft() {
        return Overdraft.of(info);
    }

    /** Runs a script whose first argument is the store's identity, even on a full server. Fails if the identity is another. */
    <T> T run(final Script script, final Function<RespReply, T> reader, final byte[]... arguments)
            throws IOException, InterruptedException {
        final byte[] id = marker.requireStore().bytes();
        return link.ask(
                writer -> MarkerCommands.arguments(
                        MarkerCommands.arguments(script.with(overdraft()).callOnMarker(writer), id), arguments),
                reply -> {
                    StoreFiller.checkStore(reply);
                    return reader.apply(reply);
                });
    }

    /** As after the last change. */
    public Marker marker() {
        return marker;
    }

    /** Whether the server had no key at all when it was dialled. */
    boolean wasEmpty() {
        return info.isKnown() && info.field("db0") == null;
    }

    /** Whether two addresses lead to one server. */
    boolean isSameAs(final Server other) {
        return address().equals(other.address())
                || (info.field("run_id") != null && ServerChecks.process(info) == ServerChecks.process(other.info));
    }

    /** Fails if there is a problem. */
    public void refuseIf(final @Nullable String problem) throws IOException {
        if (problem != null) {
            throw link.failure(problem, null);
        }
    }

    /** Why the server has no vote, by its own marker and those of others; null if it has. */
    @Nullable
    public NoVote noVote(final Collection<Marker> others) {
        final NoVote own = ownNoVote();
        return own == null ? NoVote.by(others, marker, ServerChecks.process(info)) : own;
    }

    /** The same, by its own marker alone. Clients find out that it has no ring when they ask for it. */
    @Nullable
    public NoVote ownNoVote() {
        final NoVote own = NoVote.of(marker, info);
        return own == null && marker.ring() == null
                ? NoVote.because("its key " + Script.RING_KEY + " was deleted: run quorate redis rebuild")
                : own;
    }

    /** Gives the server an identity without a vote, unless somebody else has done so since its marker was read. Its records stay. */
    public void claim(final StoreId drawn, final RingState ring, final @Nullable Facts facts)
            throws IOException, InterruptedException {
        changeIdentity(
                MarkerCommands.claim(overdraft(), marker.store(), drawn, ring.reportedBy(node().name()), facts), drawn);
    }

    /** Takes the store's vote away. From then on it takes no write. */
    void revoke(final Revocation why) throws IOException, InterruptedException {
        final StoreId store = marker.requireStore();
        changeIdentity(MarkerCommands.revoke(overdraft(), store, why), store.revoked(why));
    }

    /** Gives the store a ring of a higher epoch; does nothing if it has one of this epoch. */
    public void raise(final RingState ring) throws IOException, InterruptedException {
        changeStore(MarkerCommands.raise(overdraft(), marker.requireStore(), ring.reportedBy(node().name())));
        refuseIf(marker.isOf(ring) ? null : OTHER_RING);
    }

    /** Makes the store refuse the requests of rings below this epoch. */
    void fence(final long epoch) throws IOException, InterruptedException {
        final RingState seen = marker.requireRing();
        final long expected = Math.max(epoch, marker.requireStore().epoch());
        changeStore(MarkerCommands.fence(overdraft(), marker.requireStore(), epoch));
        refuseIf(marker.isOf(seen) && marker.requireStore().epoch() == expected ? null : OTHER_RING);
    }

    AtomicVote atomicVote() {
        return marker.atomicVote();
    }

    void setAtomicVote(final AtomicVote vote) throws IOException, InterruptedException {
        changeStore(MarkerCommands.vote(overdraft(), marker.requireStore(), vote));
    }

    /** Reads the marker again, and fails if the store or its ring is another. */
    void refresh() throws IOException, InterruptedException {
        final long epoch = marker.requireStore().epoch();
        changeStore(MarkerCommands.read());
        refuseIf(marker.requireStore().epoch() == epoch ? null : OTHER_RING);
    }

    /** Records a sweep that has left so many states that expire later. */
    void noteSweep(final long left) throws IOException, InterruptedException {
        changeStore(
                writer -> Script.SWEPT.with(overdraft()).callOnMarker(writer).text(Long.toString(left)));
    }

    /** Records that no program of an earlier release is in use any more. */
    public void noteUpgrade() throws IOException, InterruptedException {
        changeStore(Script.UPGRADED.with(overdraft())::callOnMarker);
    }

    /** Updates the store's marks, and its facts unless they are null. */
    public void note(final Step step, final Collection<Sighting> news, final @Nullable Facts facts)
            throws IOException, InterruptedException {
        changeStore(
                MarkerCommands.note(overdraft(), marker.requireStore(), ServerChecks.process(info), step, news, facts));
    }

    /**
     * Tells each server what all others know, and that those have their stores in this epoch. Comes before a new store gets its vote, so that no
     * store that it replaces can vote beside it.
     */
    public static void introduce(final List<Server> servers, final long epoch)
            throws IOException, InterruptedException {
        for (final Server server : servers) {
            server.note(Step.NEWS_ONLY, server.marker.newsFrom(markers(servers)), null);
            final List<Sighting> others = servers.stream()
                    .filter(other -> other != server)
                    .map(other -> other.ownSighting().inEpoch(epoch))
                    .toList();
            server.note(Step.NEWS_ONLY, others, null);
        }
    }

    private Sighting ownSighting() {
        return Objects.requireNonNull(marker.sightingOf(node().name()), "no marks");
    }

    private void changeIdentity(final Consumer<RespWriter> command, final StoreId expected)
            throws IOException, InterruptedException {
        marker = ask(link, command);
        refuseIf(
                marker.hasStore(expected)
                        ? null
                        : "somebody else has just given it an identity: wait for them, then try again");
    }

    private void changeStore(final Consumer<RespWriter> command) throws IOException, InterruptedException {
        final StoreId store = marker.requireStore();
        marker = ask(link, command);
        refuseIf(marker.hasStore(store) ? null : "it has just lost its data: try again");
    }

    private static Marker ask(final OperatorLink link, final Consumer<RespWriter> command)
            throws IOException, InterruptedException {
        try {
            return link.ask(command, Marker::decode);
        } catch (final IOException e) {
            throw String.valueOf(e.getMessage()).contains(WRONG_TYPE) ? link.failure(Marker.FOREIGN, e) : e;
        }
    }
}

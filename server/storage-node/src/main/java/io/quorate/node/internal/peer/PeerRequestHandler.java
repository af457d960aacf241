package io.quorate.node.internal.peer;

import io.quorate.node.HashTree;
import io.quorate.node.internal.history.ClusterIdentity;
import io.quorate.node.internal.history.StoreHistory;
import io.quorate.node.internal.history.StoreRoster;
import io.quorate.node.internal.history.StoreRoster.Phase;
import io.quorate.node.internal.history.WriteMarks;
import io.quorate.node.internal.message.ClusterHistory;
import io.quorate.node.internal.message.ClusterHistory.Origin;
import io.quorate.node.internal.message.PeerAnswer;
import io.quorate.node.internal.message.PeerCall;
import io.quorate.node.internal.message.PeerEntry;
import io.quorate.node.internal.message.PeerResult;
import io.quorate.node.internal.message.PurgeStep;
import io.quorate.node.internal.message.RangeQuery;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.ring.ServedRing;
import io.quorate.node.internal.ring.TokenRanges;
import io.quorate.node.internal.store.FullShares;
import io.quorate.node.internal.store.KeyDensity;
import io.quorate.node.internal.store.LocalStore;
import io.quorate.node.internal.store.PageReader;
import io.quorate.node.internal.store.PartDigests;
import io.quorate.node.internal.store.PurgeSteps;
import io.quorate.node.internal.store.VersionPages;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.Standing;
import io.quorate.ring.StoreRecord;
import io.quorate.time.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests of a node's peers.
 *
 * <p><b>Threads.</b> Thread-safe; may wait for the disk.
 */
public final class PeerRequestHandler {

    private static final PeerResult REFUSED = new PeerResult.Refused();
    private static final PeerResult DONE = new PeerResult.Done();

    private final LocalStore store;
    private final NodeRing nodeRing;
    private final DigestMatcher matcher;
    private final StrayRecords strays;
    private final StoreRoster roster;
    private final StoreHistory history;
    private final WriteMarks marks;
    private final ClusterIdentity identity;
    private final BooleanSupplier isFitForSalvage;

    public PeerRequestHandler(
            final LocalStore store,
            final NodeRing nodeRing,
            final StoreRoster roster,
            final StoreHistory history,
            final WriteMarks marks,
            final ClusterIdentity identity,
            final BooleanSupplier isFitForSalvage,
            final Env env) {
        this.isFitForSalvage = isFitForSalvage;
        this.store = store;
        this.nodeRing = nodeRing;
        this.matcher = new DigestMatcher(store, env);
        this.strays = new StrayRecords(store, env::nowNs);
        this.roster = roster;
        this.history = history;
        this.marks = marks;
        this.identity = identity;
    }

    public PeerAnswer answer(final PeerCall call) {
        final PeerRequest request = PeerRequest.of(call);
        final StoreRecord from = call.from();
        final StoreRecord remembered = roster.of(from.member());
        final long rememberedMark = marks.of(remembered);
        final boolean isForeign = history.get().contradicts(call.history());
        if (!isForeign) {
            learnFrom(request, call, remembered);
            marks.learn(from, call.writeMark());
        }
        // Read only now: a fence must take effect before its answer, and so before the first page is read.
        final ServedRing served = nodeRing.served();
        final Standing standing =
                served.hasLeft || (served.votes() && history.hasMissedAPurge()) ? Standing.ASKING : served.standing;
        final StoreRecord known = roster.of(from.member());
        final boolean knowsAsker = !isForeign && known != null && known.isSameStore(from);
        final boolean isTrusted =
                call.salvages() ? maySalvage(call.history()) : standing == Standing.VOTES && knowsAsker;
        if (isTrusted
                && call.salvages()
                && !(request instanceof PeerRequest.LookUpInCopy)
                && !isFitForSalvage.getAsBoolean()) {
            throw new SalvageDeferredException();
        }
        // In an older ring, this node may still acknowledge writes that the caller would miss.
        final boolean isSameEpoch = call.ringEpoch() == 0 || call.ringEpoch() == served.epoch;
        final boolean isAboutStores = request instanceof PeerRequest.Handshake || request instanceof PeerRequest.Fence;
        final PeerResult ofKeys = !isAboutStores && isTrusted && isSameEpoch ? serve(request, served) : REFUSED;
        // Read before the stores: a peer that learns of a settled history must get its initial members too.
        final ClusterHistory own = history.get();
        return new PeerAnswer(
                roster.self(),
                standing,
                identity.isNew(),
                roster.phase() == Phase.VOTED,
                remembered,
                rememberedMark,
                knowsAsker,
                served.epoch,
                Objects.requireNonNullElse(served.state.fingerprintText(), ""),
                own,
                store.config().tombstoneGraceMs(),
                store.ballots().horizonMs(),
                store.wallMs(),
                isAboutStores ? known(served) : ofKeys);
    }

    private PeerResult known(final ServedRing served) {
        return new PeerResult.Known(
                roster.others(),
                served.state.nodes().stream().map(NodeDescriptor::name).toList());
    }

    /** Remembers the caller's store, and what it knows of the cluster. */
    private void learnFrom(final PeerRequest request, final PeerCall call, final @Nullable StoreRecord remembered) {
        final ClusterHistory theirs = call.history();
        // A node that was started without its peers must not take over their proposal: it would bootstrap a second
        // cluster with their ID.
        if (theirs.isSettled() || nodeRing.served().hasMember(call.from().member())) {
            if (theirs.isSettled()
                    && !history.isSettled()
                    && remembered != null
                    && remembered.isSameStore(call.from())) {
                history.adopt(theirs);
            }
            history.merge(theirs);
        }
        // This store has no ID and the caller has one. Only this store's own handshake can prove that they are of one
        // cluster.
        final boolean isUnproven = theirs.isSettled() && !history.isSettled();
        if (request instanceof PeerRequest.Fence) {
            roster.fence(call.from());
        } else if (request instanceof PeerRequest.Handshake handshake && handshake.votes() && !isUnproven) {
            roster.learn(List.of(call.from()));
        }
    }

    /** A store without an ID gives no records to a cluster that was bootstrapped with one: they cannot be that cluster's. */
    private boolean maySalvage(final ClusterHistory theirs) {
        final ClusterHistory own = history.get();
        return own.isSettled() ? own.id().equals(theirs.id()) : theirs.origin() != Origin.FOUNDED;
    }

    private PeerResult serve(final PeerRequest request, final ServedRing served) {
        if (request instanceof PeerRequest.Page page) {
            return resultOf(new PageReader(store).read(page.range(), page.limitCount(), true));
        }
        if (request instanceof PeerRequest.Comparison comparison) {
            return new PeerResult.EqualParts(matcher.matchKeys(comparison.range(), comparison.digests()));
        }
        if (request instanceof PeerRequest.Digests digests) {
            return digest(digests.ranges(), served);
        }
        if (request instanceof PeerRequest.NewerRecords newer) {
            final PageReader.Page page = new VersionPages(store, densityIn(served))
                    .readNewer(
                            TokenRanges.of(newer.ranges()),
                            newer.span(),
                            newer.held(),
                            new FullShares(newer.ranges().fullShares()),
                            newer.limitCount());
            return resultOf(page);
        }
        if (request instanceof PeerRequest.PurgeAtomic purge) {
            return purgeAtomic(purge.step(), purge.records(), served);
        }
        if (request instanceof PeerRequest.LookUp lookUp) {
            return isPulling(served) ? REFUSED : held(lookUp(lookUp.keys()));
        }
        if (request instanceof PeerRequest.LookUpInCopy lookUp) {
            // Before the keys: a join that ends in between raises it.
            final long floor = history.floorAtVote();
            final List<PeerEntry> held = lookUp(lookUp.keys());
            return new PeerResult.HeldInCopy(held, PeerResult.checksumOf(held), floor);
        }
        if (request instanceof PeerRequest.PurgeTombstones purge) {
            return isPulling(served) ? REFUSED : purge(purge.tombstones());
        }
        return DONE;
    }

    /** An import, or a page of an older ring, may still bring a deleted value. So such a node neither confirms nor purges tombstones. */
    private boolean isPulling(final ServedRing served) {
        return store.pulls().isPulling(served.epoch);
    }

    private KeyDensity densityIn(final ServedRing served) {
        return KeyDensity.of(store, served.state.nodes().size());
    }

    private PeerResult digest(final RangeQuery query, final ServedRing served) {
        final HashTree tree = query.byTree() ? store.engine().hashTree() : null;
        if (query.byTree() && tree == null) {
            return REFUSED;
        }
        final TokenRanges parts = TokenRanges.of(query).parts(query.partBits(), PartDigests.MAX_PARTS);
        return new PeerResult.Digests(PartDigests.of(store, densityIn(served), parts, tree));
    }

    private static PeerResult resultOf(final PageReader.Page page) {
        return new PeerResult.Page(
                page.entries(), PeerResult.checksumOf(page.entries()), page.next(), page.isDamaged());
    }

    private static PeerResult held(final List<PeerEntry> entries) {
        return new PeerResult.Held(entries, PeerResult.checksumOf(entries));
    }

    private List<PeerEntry> lookUp(final List<PeerEntry> keys) {
        final List<PeerEntry> held = new ArrayList<>();
        store.lookUp(keys, held);
        return held;
    }

    private PeerResult purge(final List<PeerEntry> tombstones) {
        final List<PeerEntry> old =
                tombstones.stream().filter(key -> store.grace().isOverFor(key)).toList();
        history.notePurge(old, store.grace().isFinite());
        // No need to wait: the next purge finds those that are left.
        store.dropAll(old, tally -> {});
        return DONE;
    }

    private PeerResult purgeAtomic(final PurgeStep step, final List<PeerEntry> records, final ServedRing served) {
        final PurgeSteps steps = new PurgeSteps(store);
        final long floor = history.get().confirmedFloor();
        switch (step) {
            case CONFIRM -> {
                final List<PeerEntry> held = steps.confirm(records, floor);
                if (held == null) {
                    return REFUSED;
                }
                // A page in flight may be from an older ring.
                return records.isEmpty()
                        ? new PeerResult.Strays(!isPulling(served) && strays.areNone(served.state, floor))
                        : held(held);
            }
            case STORE -> steps.store(records, floor);
            case DROP -> steps.drop(records, floor, tally -> {});
        }
        return DONE;
    }
}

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
import io.quorate.node.internal.message.PurgeStep;
import io.quorate.node.internal.message.RangeDigests;
import io.quorate.node.internal.message.RangeQuery;
import io.quorate.node.internal.ring.NodeRing;
import io.quorate.node.internal.ring.Range;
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
import io.quorate.ring.internal.AtomicNames;
import io.quorate.time.Env;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers the requests of a node's peers.
 *
 * <p><b>Threads.</b> Thread-safe; may wait for the disk.
 */
public final class PeerRequestHandler {

    /** The outcome of a request. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Result(boolean isServed, PageReader.Page page, long equalParts, long[] partDigests) {
        static final Result REFUSED = new Result(false, PageReader.Page.NONE, 0);
        static final Result DONE = new Result(true, PageReader.Page.NONE, 0);

        Result(final boolean isServed, final PageReader.Page page, final long equalParts) {
            this(isServed, page, equalParts, new long[0]);
        }
    }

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
        final Result result = isTrusted && isSameEpoch ? serve(request, served) : Result.REFUSED;
        if (result.page().isDamaged() && call.history() == null) {
            throw new IllegalStateException(
                    "a record is damaged, and the release of " + from.member() + " cannot skip it");
        }
        if (call.history() == null && hasAtomicRecords(result.page())) {
            // An older release would store atomic records under other tokens, and purge promises too early.
            throw new IllegalStateException("this cluster has atomic keys, which the release of " + from.member()
                    + " cannot copy: upgrade that node");
        }
        final boolean isAboutStores = request instanceof PeerRequest.Handshake || request instanceof PeerRequest.Fence;
        // Read before the stores: a peer that learns of a settled history must get its initial members too.
        final ClusterHistory own = history.get();
        return new PeerAnswer(
                roster.self(),
                standing,
                identity.isNew(),
                roster.phase() == Phase.VOTED,
                remembered,
                knowsAsker,
                isAboutStores ? roster.others() : List.of(),
                served.epoch,
                result.isServed(),
                result.page().entries(),
                result.page().next(),
                PeerAnswer.checksumOf(result.page().entries()),
                result.equalParts(),
                store.config().tombstoneGraceMs(),
                result.page().isDamaged(),
                served.state.fingerprintText(),
                own,
                store.wallMs(),
                store.ballots().horizonMs(),
                call.ranges() == null ? null : result.partDigests(),
                rememberedMark,
                isAboutStores
                        ? served.state.nodes().stream()
                                .map(NodeDescriptor::name)
                                .toList()
                        : List.of());
    }

    private static boolean hasAtomicRecords(final PageReader.Page page) {
        return page.entries().stream().anyMatch(entry -> AtomicNames.isReserved(entry.key(), 0, entry.key().length));
    }

    /** Remembers the caller's store, and what it knows of the cluster. */
    private void learnFrom(final PeerRequest request, final PeerCall call, final @Nullable StoreRecord remembered) {
        final ClusterHistory theirs = call.history();
        // A node that was started without its peers must not take over their proposal: it would bootstrap a second
        // cluster with their ID.
        if (theirs != null
                && (theirs.isSettled()
                        || nodeRing.served().hasMember(call.from().member()))) {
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
        final boolean isUnproven = theirs != null && theirs.isSettled() && !history.isSettled();
        if (request instanceof PeerRequest.Fence) {
            roster.fence(call.from());
        } else if (request instanceof PeerRequest.Handshake handshake && handshake.votes() && !isUnproven) {
            roster.learn(List.of(call.from()));
        }
    }

    /** A store without an ID gives no records to a cluster that was bootstrapped with one: they cannot be that cluster's. */
    private boolean maySalvage(final @Nullable ClusterHistory theirs) {
        final ClusterHistory own = history.get();
        return theirs != null && (own.isSettled() ? own.id().equals(theirs.id()) : theirs.origin() != Origin.FOUNDED);
    }

    private Result serve(final PeerRequest request, final ServedRing served) {
        if (request instanceof PeerRequest.Page page) {
            return new Result(true, new PageReader(store).read(page.range(), page.limitCount(), true), 0);
        }
        if (request instanceof PeerRequest.Comparison comparison) {
            return compare(comparison.digests(), comparison.range());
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
            return new Result(true, page, 0);
        }
        if (request instanceof PeerRequest.PurgeAtomic purge) {
            return purgeAtomic(purge.step(), purge.records(), served);
        }
        if (request instanceof PeerRequest.LookUp lookUp) {
            return isPulling(served) ? Result.REFUSED : lookUp(lookUp.keys());
        }
        if (request instanceof PeerRequest.LookUpInCopy lookUp) {
            // Before the keys: a join that ends in between raises it.
            final long floor = history.floorAtVote();
            return new Result(true, lookUp(lookUp.keys()).page(), floor);
        }
        if (request instanceof PeerRequest.PurgeTombstones purge) {
            return isPulling(served) ? Result.REFUSED : purge(purge.tombstones());
        }
        return Result.DONE;
    }

    /** An import, or a page of an older ring, may still bring a deleted value. So such a node neither confirms nor purges tombstones. */
    private boolean isPulling(final ServedRing served) {
        return store.pulls().isPulling(served.epoch);
    }

    private KeyDensity densityIn(final ServedRing served) {
        return KeyDensity.of(store, served.state.nodes().size());
    }

    private Result digest(final RangeQuery query, final ServedRing served) {
        final HashTree tree = query.byTree() ? store.engine().hashTree() : null;
        if (query.byTree() && tree == null) {
            return Result.REFUSED;
        }
        final TokenRanges parts = TokenRanges.of(query).parts(query.partBits(), PartDigests.MAX_PARTS);
        return new Result(true, PageReader.Page.NONE, 0, PartDigests.of(store, densityIn(served), parts, tree));
    }

    private Result compare(final RangeDigests digests, final Range range) {
        if (!digests.ofTree()) {
            return new Result(true, PageReader.Page.NONE, matcher.matchKeys(range, digests));
        }
        final HashTree tree = store.engine().hashTree();
        return tree == null
                ? Result.REFUSED
                : new Result(true, PageReader.Page.NONE, DigestMatcher.matchTree(tree, range, digests));
    }

    private Result lookUp(final List<PeerEntry> keys) {
        final List<PeerEntry> held = new ArrayList<>();
        store.lookUp(keys, held);
        return new Result(true, new PageReader.Page(held, null, false), 0);
    }

    private Result purge(final List<PeerEntry> tombstones) {
        final List<PeerEntry> old =
                tombstones.stream().filter(key -> store.grace().isOverFor(key)).toList();
        history.notePurge(old, store.grace().isFinite());
        // No need to wait: the next purge finds those that are left.
        store.dropAll(old, tally -> {});
        return Result.DONE;
    }

    private Result purgeAtomic(final PurgeStep step, final List<PeerEntry> records, final ServedRing served) {
        final PurgeSteps steps = new PurgeSteps(store);
        final long floor = history.get().confirmedFloor();
        switch (step) {
            case CONFIRM -> {
                final List<PeerEntry> held = steps.confirm(records, floor);
                if (held == null) {
                    return Result.REFUSED;
                }
                // A page in flight may be from an older ring.
                final boolean hasNoStrays =
                        records.isEmpty() && !isPulling(served) && strays.areNone(served.state, floor);
                return new Result(true, new PageReader.Page(held, null, false), hasNoStrays ? 1 : 0);
            }
            case STORE -> steps.store(records, floor);
            case DROP -> steps.drop(records, floor, tally -> {});
        }
        return Result.DONE;
    }
}

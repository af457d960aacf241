package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;
import static io.quorate.testkit.simulation.SourceBug.seed;

import io.quorate.testkit.simulation.SourceBug.Check;
import java.util.List;

/** Bugs of transactions, one for each of their rules. */
final class TransactionBugs {
    private static final String DECIDE = "return decide(doubt, deadline.withAtLeast(timeoutNs));";
    private static final Check SETTLED_DOUBT = of("shouldApplyOnceWhenAnotherClientHasSettledACommitInDoubt");
    private static final Check SCAN = of("shouldShowOnlyCommittedValuesAndLeaveNoClaimWhenAScanFollowsADeath");
    private static final Check KEPT_COMMIT = of("shouldKeepTheCommitOfADeadClientWhenOthersUseItsPrimary");
    private static final Check HOT = rivals("shouldFailNothingWhenSixteenDistantClientsShareTwoAccounts");

    static final List<SourceBug> ALL = List.of(
            bug(
                    "READ_KEYS_ARE_NOT_CLAIMED",
                    at(0),
                    in(
                            "TransactionAttempt",
                            "(work.writes().containsKey(key) || !claimed.contains(key))",
                            "work.writes().containsKey(key)")),
            bug(
                    "CLAIM_IGNORES_THE_VALUE_THAT_WAS_READ",
                    at(10),
                    in(
                            "TransactionAttempt",
                            "cell.isClaimedBy(id) || cell.isFreeWithValueOf(seen)",
                            "cell.isClaimedBy(id) || cell.claim() == null")),
            bug(
                    "CLAIM_REPLACES_ANOTHER",
                    at(12),
                    in("Cell", "claim == null && hasValueOf(earlier)", "hasValueOf(earlier)")),
            bug(
                    "ABSENT_PRIMARY_HAS_NO_STAMP",
                    at(12),
                    in("TransactionAttempt", "exists(key) || work.keys().size() == 1", "true")),
            bug(
                    "COMMIT_TAKES_A_LATER_STAMP",
                    at(3),
                    in(
                            "TransactionAttempt",
                            "cell.isClaimedBy(id) : cell.isFreeWithValueOf(seen)",
                            "cell.isClaimedBy(id) : cell.claim() == null")),
            bug(
                    "COMMIT_AFTER_ITS_CLAIM_IS_GONE",
                    at(40),
                    in(
                            "TransactionAttempt",
                            "chosen.isClaimed ? cell.isClaimedBy(id)",
                            "chosen.isClaimed ? cell.isClaimedBy(id) || cell.claim() == null")),
            bug(
                    "COMMIT_DROPS_OTHER_COMMITS",
                    KEPT_COMMIT,
                    in("Cell", "Stream.concat(commits.stream(), Stream.of(commit)).toList()", "List.of(commit)")),
            bug(
                    "CLAIM_DROPS_COMMITS",
                    KEPT_COMMIT,
                    in("Cell", "new Cell(stamp, value, next, commits)", "new Cell(stamp, value, next, List.of())")),
            bug(
                    "SETTLING_DROPS_COMMITS",
                    KEPT_COMMIT,
                    in(
                            "Cell",
                            "new Cell(id, claim.write.value, null, commits)",
                            "new Cell(id, claim.write.value, null, List.of())")),
            bug(
                    "ABORT_DROPS_COMMITS",
                    KEPT_COMMIT,
                    in(
                            "Cell",
                            "new Cell(newStamp, value, claim, commits)",
                            "new Cell(newStamp, value, claim, List.of())")),
            bug(
                    "CELL_WITH_COMMITS_IS_DELETED",
                    at(21),
                    in("Cell", "claim == null && commits.isEmpty()", "claim == null")),
            bug("EMPTY_CELL_STAYS", at(4), in("Cells", "after.isEmpty()", "false")),
            bug(
                    "UNKNOWN_FATE_COUNTS_AS_A_LOSS",
                    of("shouldNotRunAgainWhenTheFateOfACommitIsForgotten"),
                    in("Cells", "failure != null || fate == AtomicFate.UNKNOWN", "failure != null")),
            bug(
                    "READER_NEEDS_A_WRITE",
                    of("shouldWaitForNoWriteWhenAGetMeetsACommittedClaim"),
                    in(
                            "Claims",
                            "CompletableFuture.completedFuture(settleAside(key, cell, claim, true))",
                            "settle(key, claim.id(), true, deadline).thenCompose(settled -> read(key, deadline))")),
            bug(
                    "ORDINARY_SCAN_SHOWS_CELLS",
                    of("shouldLeaveCellsAloneWhenAtomicKeysAreDeletedByPrefix"),
                    in("ScanCalls", "found.isCell() ? null : convert.apply(found)", "convert.apply(found)")),
            bug("YOUNG_WAITER_DOES_NOT_HOLD_BACK", HOT, in("Waiter", "mustHoldBack && behindMs > 0", "false")),
            bug(
                    "OLDEST_WAITS_LIKE_ANY_OTHER",
                    of("shouldAbortALiveRivalOnlyWhenItIsMuchYounger"),
                    in("Waiter", "seemsDead || isOverdue", "seemsDead")),
            bug(
                    "COMMIT_IS_FORGOTTEN_FIRST",
                    at(6),
                    in(
                            "Claims",
                            "return Futures.each(commits,",
                            "cells.change(primary, cell -> cell.forgetting(commits), deadline); return Futures.each(commits,")),
            bug(
                    "ABORT_LEAVES_THE_PRIMARY_ALONE",
                    at(38),
                    in("Claims", "? abort(claim, waiter)", "? CompletableFuture.completedFuture(Fate.GONE)")),
            bug(
                    "ABORT_MISSES_A_COMMIT",
                    of("shouldSettleAClaimAsCommittedWhenItsAbortComesTooLate"),
                    in(
                            "Claims",
                            "waiter.deadline()).thenApply(primary -> primary.fateOf(claim))",
                            "waiter.deadline()).thenApply(primary -> Fate.GONE)")),
            bug("SETTLES_ANY_CLAIM", at(1), in("Cell", "claim == null || !claim.id.equals(id)", "claim == null")),
            bug(
                    "FORGOTTEN_COMMIT_SHOWS_THE_OLD_VALUE",
                    of("shouldReadTheKeyAgainWhenItsCommitIsForgottenMeanwhile"),
                    in(
                            "Claims",
                            "case GONE -> cells.read(key, deadline)",
                            "case GONE -> CompletableFuture.completedFuture(cell)")),
            bug(
                    "OPEN_CLAIM_SHOWS_ITS_VALUE",
                    SCAN,
                    in("Claims", "new Reading(cell, true)", "new Reading(cell.settled(claim.id(), true), true)")),
            bug(
                    "COMMITTED_CLAIM_SHOWS_THE_OLD_VALUE",
                    SCAN,
                    in(
                            "Claims",
                            "new Reading(cell.settled(claim.id(), isCommitted), true)",
                            "new Reading(cell, true)")),
            bug(
                    "READER_SKIPS_ITS_SECOND_READ",
                    at(16),
                    in(
                            "TransactionAttempt",
                            "CompletableFuture.completedFuture(true) : readAgain()",
                            "CompletableFuture.completedFuture(true) : CompletableFuture.completedFuture(true)")),
            bug(
                    "ABSENT_KEYS_ARE_ONLY_READ_AGAIN",
                    of("shouldConfirmByClaimsWhenAnAbsentKeyMayHaveComeAndGone"),
                    in("TransactionAttempt", "work.keys().stream().allMatch(this::exists)", "true")),
            bug(
                    "EXCEPTION_COUNTS_UNCONFIRMED",
                    at(26),
                    in(
                            "Run",
                            "attempt.work().dropWrites();",
                            "abandon(); return CompletableFuture.completedFuture(true);")),
            bug(
                    "DOUBT_COUNTS_AS_A_LOSS",
                    SETTLED_DOUBT,
                    in("Cells", DECIDE, "return CompletableFuture.completedFuture(false);")),
            bug(
                    "DOUBT_IS_DECIDED_BY_THE_LIST",
                    SETTLED_DOUBT,
                    in("Cells", DECIDE, "return read(key, deadline).thenApply(cell -> !cell.commits().isEmpty());")),
            bug(
                    "DOUBT_RELEASES_THE_CLAIMS",
                    at(173),
                    in("TransactionAttempt", "failure == null || Futures.isNotApplied(failure)", "true")),
            bug(
                    "ATTEMPTS_SHARE_AN_ID",
                    of("shouldKeepTheClaimOfALaterAttemptWhenAReaderSettlesAnEarlierOneLate"),
                    in(
                            "TransactionAttempt",
                            "this.id = cells.newId();",
                            "this.id = IDS.computeIfAbsent(deadline, first -> cells.newId());"),
                    in(
                            "TransactionAttempt",
                            "private final UUID id;",
                            "private final UUID id; private static final java.util.Map<Deadline, UUID> IDS = new java.util.WeakHashMap<>();")),
            bug(
                    "LOSER_NEVER_CLAIMS_FIRST",
                    HOT,
                    in("Run", "if (needsClaims) {", "if (false) {"),
                    in("Run", "mayClaim &&", "false &&")),
            bug(
                    "DEAD_CLIENT_IS_NEVER_ABORTED",
                    of("shouldDelayOthersByLessThanASecondWhenAClientDiesAtAnyStep"),
                    in("Waiter", "seemsDead || isOverdue", "isOverdue")),
            bug(
                    "SLOW_ATTEMPT_DOES_NOT_RENEW",
                    of("shouldDelayOthersByLessThanASecondWhenAClientDiesAfterItHasRenewedItsClaim"),
                    in("TransactionAttempt", "if (isEnding)", "if (true)")),
            bug(
                    "WAITER_KEEPS_HIGHER_KEYS",
                    rivals("shouldRepeatATransactionAboutOnceWhenSomeReadAllOfTwelveBusyAccounts"),
                    in("TransactionAttempt", "areFree.stream().takeWhile(isFree -> isFree)", "areFree.stream()"),
                    in("TransactionAttempt", "skip(heldCount + 1L)", "limit(0)")),
            bug(
                    "RENEWAL_UNDOES_AN_ABORT",
                    at(138),
                    in(
                            "TransactionAttempt",
                            "cell.isClaimedBy(id) ? cell.claimed(next) : cell",
                            "cell.claim() == null || cell.isClaimedBy(id) ? cell.claimed(next) : cell")),
            bug(
                    "FIRST_CLAIM_REPLACES_ANOTHER",
                    at(8),
                    in(
                            "TransactionAttempt",
                            "cell.claim() == null ? cell.claimed(claim) : cell",
                            "cell.claimed(claim)")),
            bug(
                    "SECOND_READ_IGNORES_CLAIMS",
                    at(51),
                    in(
                            "TransactionAttempt",
                            "key -> claims.read(key, deadline)",
                            "key -> cells.read(key, deadline).thenApply(cell -> new Reading(cell, false))")),
            bug(
                    "PRIMARY_IS_READ_BEFORE_THE_CLAIM",
                    at(5),
                    in(
                            "Claims",
                            "cells.read(claim.primary(), deadline)",
                            "earlier.computeIfAbsent(claim.primary(), primary -> cells.read(primary, deadline))"),
                    in(
                            "Claims",
                            "private final Cells cells;",
                            "private final Cells cells; private final java.util.Map<Key, CompletableFuture<Cell>> earlier = new java.util.HashMap<>();")),
            bug("SCAN_LEAVES_CLAIMS", SCAN, in("SettlingWalk", "free = claim == null", "free = true")),
            bug("SCAN_LEAVES_COMMITS", SCAN, in("SettlingWalk", "now.commits().isEmpty()", "true")),
            bug(
                    "COMMITS_PILE_UP",
                    of("shouldKeepFewCommitsWhenManyClientsDieAfterTheirs"),
                    in("TransactionAttempt", "!cells.limits().hasRoomForCommit(seen)", "false")));

    private TransactionBugs() {}

    private static Check of(final String method) {
        return script(TransactionScriptsTest.class, method);
    }

    private static Check rivals(final String method) {
        return script(TransactionRivalsTest.class, method);
    }

    private static Check at(final long seed) {
        return seed("transactions", seed);
    }
}

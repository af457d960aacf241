package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.PlantedSource.in;
import static io.quorate.testkit.simulation.SourceBug.bug;
import static io.quorate.testkit.simulation.SourceBug.script;

import java.util.List;

/** Bugs of rings, bootstraps and joins. Each proves that its script still meets its situation. */
final class ClusterBugs {

    static final List<SourceBug> ALL = List.of(
            bug(
                    "RETURNING_SEED_CLOSED",
                    script(RingScriptsTest.class, "shouldReachAServerWhenItJoinsLeavesAndJoinsBeforeAnyMemberAnswers"),
                    in("Members", "|| leaving.contains(node)", "")),
            bug(
                    "KNOWN_STORE_IGNORED",
                    script(RingScriptsTest.class, "shouldKnowAMemberByItsStoreWhenAllOthersAreNew"),
                    in("Members", "everStores.contains(store) ||", "")),
            bug(
                    "LEFT_BEHIND_UNTIL_THE_NEXT_REFRESH",
                    script(RingScriptsTest.class, "shouldTurnToItsSeedsWhenTheOnlyKnownMemberHasLeftButStillAnswers"),
                    in("RingManager", "adoption.isLeftBehindBy(state)", "false")),
            bug(
                    "MEMBERS_TRUSTED_IN_AN_UNCONFIRMED_RING",
                    script(
                            RingScriptsTest.class,
                            "shouldAskEveryMemberAgainWhenAClientFromBeforeTheBootstrapHearsOfAWrongRing"),
                    in("ClusterChoice", "return !isConfirmed && !isOther", "return false && !isOther")),
            bug(
                    "INITIAL_MEMBER_JOINS",
                    script(
                            ClusterScriptsTest.class,
                            "shouldGiveEveryMemberItsVoteWhenTwoCannotAskTheOneThatBootstraps"),
                    in(
                            "SyncMachine",
                            "answers.isInitialMember() &&",
                            "answers.isInitialMember() && answers.areComplete() &&")),
            bug(
                    "FENCED_SOURCE_NOT_ASKED_AGAIN",
                    script(ClusterScriptsTest.class, "shouldEndAJoinWhenASourceRestartsRightAfterItsFence"),
                    in("SyncMachine", "&& answers.sources().contains(member)", "")),
            bug(
                    "STRAY_NODE_TAKES_A_PROPOSAL",
                    script(
                            ClusterScriptsTest.class,
                            "shouldGiveAStrayNodeItsOwnHistoryWhenAProposalOfTheMembersReachesIt"),
                    in("PeerRequestHandler", "nodeRing.served().hasMember(call.from().member())", "true")),

            // The simulation itself.
            bug(
                    "LATE_FENCE_UNNOTICED",
                    script(
                            ClusterScriptsTest.class,
                            "shouldLoseNothingWhenAnUndoneMistakeCostsAVoteWhileAnotherStoreIsLost"),
                    in("SimulatedOperator", "putBackWhileJoining.add(node.name());", "")),
            bug(
                    "UNCONFIRMED_GET_MUST_LAST",
                    script(
                            ClusterScriptsTest.class,
                            "shouldCountNoLossWhenAnUnconfirmedGetShowedWhatOnlyOneReplicaHad"),
                    in("HistoryRecorder", "unconfirmed.add(get);", "")),
            bug(
                    "REFRESH_IS_A_LEFTOVER",
                    script(ClusterScriptsTest.class, "shouldFindNoLeftoverWhenAnIdleClientRefreshesItsRing"),
                    in("SimulatedConnection", "call.request.kind() == ReplicaRequest.RING_STATE ? 0 : 1", "1")),
            bug(
                    "STRANGER_STAYS",
                    script(ClusterScriptsTest.class, "shouldGiveAMemberItsAddressBackWhenFaultsEndWhileAStrangerHasIt"),
                    in("Nemesis", "rest.forEach(Runnable::run);", "")));

    private ClusterBugs() {}
}

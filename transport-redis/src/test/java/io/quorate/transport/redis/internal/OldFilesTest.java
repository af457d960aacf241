package io.quorate.transport.redis.internal;

import static io.quorate.transport.redis.internal.Deployment.USUAL;
import static io.quorate.transport.redis.internal.Deployment.assertRefused;
import static io.quorate.transport.redis.internal.Deployment.assertSays;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.quorate.QuorateClient;
import io.quorate.testkit.internal.Poll;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Servers that come back with older files, or after they were replaced. Each test follows the advice that it gets. */
@Timeout(120)
@Tag("slow")
class OldFilesTest {
    private static final int A = 0;
    private static final int B = 1;
    private static final int C = 2;
    private static final int D = 3;

    private final Deployment cluster = new Deployment(4);

    @BeforeEach
    void found() throws Exception {
        cluster.init(USUAL, A, B, C);
        cluster.put("k");
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** Returns a copy of a's files that lacks a write which only a and b have. */
    private Path oldCopyOfA() throws Exception {
        final Path old = cluster.copyOf(cluster.folder(A));
        cluster.putWithout(C, "k", "new");
        return old;
    }

    @Test
    void shouldVoteOnlyOnItsLatestFilesWhenStartedFromAnOldCopy() throws Exception {
        final Path latest = cluster.folder(A);
        cluster.restartOn(A, oldCopyOfA());

        assertSays("start it on its latest files", cluster.whyNoVote(A));
        cluster.stop(B);
        cluster.restart(A);
        cluster.assertNoWrongAnswer();

        cluster.restartOn(A, latest);
        cluster.assertEveryKey();
    }

    @Test
    void shouldBeRebuiltWhenNoClientHasSeenTheOldCopy() throws Exception {
        cluster.restartOn(A, oldCopyOfA());

        assertRefused("quorate redis rebuild", () -> cluster.init(USUAL, A, B, C));
        assertSays("has its vote again", cluster.rebuild());

        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldBeFoundOutByAServerThatWasAwayWhenAClientHasToldIt() throws Exception {
        final Path old = oldCopyOfA();
        cluster.visit();
        cluster.stop(B);

        cluster.restartOn(A, old);

        assertSays("old copy", cluster.whyNoVote(A));
    }

    @Test
    void shouldBeFoundOutWhenTheOnlyWitnessReturnsLater() throws Exception {
        final Path old = oldCopyOfA();
        cluster.stop(B);
        cluster.restartOn(A, old);
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            cluster.restart(B);

            Poll.until(
                    "a is dismissed", () -> String.valueOf(client.ringHealth()).contains("old copy"));
        }
    }

    @Test
    void shouldBeFoundOutWhenTheClientWasConnectedBeforeTheCopy() throws Exception {
        try (QuorateClient client = cluster.client(USUAL).connect()) {
            final long marks = cluster.marker(A).markCount();
            final Path old = cluster.copyOf(cluster.folder(A));
            final List<String> keys = List.of("k", "new");
            keys.forEach(key -> cluster.put(client, key));
            Poll.until("b knows of a later mark of a", () -> marksOfASeenByB() > marks);

            cluster.restartOn(A, old);

            assertSays("old copy", cluster.whyNoVote(A));
        }
    }

    private long marksOfASeenByB() {
        try {
            return cluster.marker(B).sightingOf(cluster.address(A)).count();
        } catch (final Exception e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void shouldWaitForAWitnessWhenRestartedAlone() {
        cluster.stop(B);
        cluster.stop(C);
        cluster.restart(A);

        assertSays("start one of them", cluster.whyNoVote(A));

        cluster.restart(B);
        cluster.assertEveryKey();
    }

    @Test
    void shouldKeepItsRecordsWhenAllItsWitnessesAreGoneForGood() throws Exception {
        cluster.putWithout(C, "k");
        cluster.stop(B);
        cluster.stop(C);
        cluster.restart(A);

        assertSays("--accept-loss --replace", cluster.whyNoVote(A));

        cluster.rebuild(USUAL, Map.of(cluster.address(B), cluster.address(D)), true);
        cluster.assertEveryKey();
    }

    /** No client has connected since the snapshot, so no mark can tell. */
    @Test
    void shouldStayWithoutAVoteWhenItsLogIsSwitchedOnOverASnapshot() throws Exception {
        cluster.restartWithoutLog(A, cluster.snapshotOf(A));
        assertSays("otherwise give it the data of the others", cluster.whyNoVote(A));

        cluster.switchLogOn(A);

        assertSays("without its append-only file", cluster.whyNoVote(A));
        assertSays("has its vote again", cluster.rebuild());
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldVoteAgainWhenRestartedWithTheLogThatItWasStartedWithout() throws Exception {
        cluster.run(A, "SAVE");
        cluster.putWithout(C, "k");
        cluster.restartWithoutLog(A, cluster.folder(A));
        assertSays("restart it with appendonly yes", cluster.whyNoVote(A));

        cluster.restart(A);

        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldVoteAgainWhenItsSettingsAreMendedWithoutARestart() {
        cluster.run(A, "CONFIG", "SET", "appendonly", "no");
        assertSays("set appendonly yes and appendfsync always", cluster.whyNoVote(A));

        cluster.switchLogOn(A);

        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldHaveNoVoteWhenItsOwnFolderReturnsAfterARebuild() throws Exception {
        final Path own = cluster.folder(A);
        cluster.restartOn(A, cluster.emptyFolder());
        cluster.rebuild();
        cluster.putWithout(C, "k");

        cluster.restartOn(A, own);

        assertSays("otherwise give it the data of the others", cluster.whyNoVote(A));
        cluster.rebuild();
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldUseTheNewServerAndNeverTheOldOneWhenClientsHaveTheOldList() throws Exception {
        cluster.stop(C);
        assertSays("not read: " + cluster.address(C), cluster.replace(C, D));
        cluster.putWithout(B, "k");

        cluster.restart(C);

        assertSays("stop it", cluster.whyNoVote(C));
        cluster.putWithout(B, "k", "new");
        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldHaveNoVoteWhenOnlyTheRingSaysThatItWasReplaced() throws Exception {
        cluster.stop(C);
        cluster.replace(C, D);
        cluster.dropFactsAndMarks(A, B, D);
        cluster.restart(C);
        cluster.dropFactsAndMarks(C);

        assertSays("has replaced it", cluster.whyNoVote(C));
    }

    @Test
    void shouldLoseItsVoteAtOnceWhenReplacedWhileItRuns() throws Exception {
        cluster.replace(C, D);

        assertSays("another store has taken its place", cluster.whyNoVote(C));
        cluster.stop(C);
        cluster.assertEveryKeyWithout(A);
    }

    @Test
    void shouldFinishAHandoverWhenAPlainRebuildFollowsOneThatEndedEarly() throws Exception {
        cluster.putWithout(A, "k");
        cluster.stop(B);
        cluster.run(C, "ACL", "SETUSER", "default", "-strlen");
        assertRefused(cluster.address(C), () -> cluster.replace(C, D));
        cluster.run(C, "ACL", "SETUSER", "default", "+strlen");
        assertSays("stop it once quorate redis rebuild", cluster.whyNoVote(C));

        cluster.rebuild();

        cluster.stop(C);
        cluster.assertEveryKey();
    }

    @Test
    void shouldHandOverOnlyWhenAMajorityLearnsOfIt() throws Exception {
        cluster.stop(A);
        cluster.stop(B);
        assertRefused("too few servers", () -> cluster.replace(C, D));
        cluster.rebuild(USUAL, Map.of(cluster.address(C), cluster.address(D)), true);
        cluster.restart(A);
        cluster.restart(B);
        cluster.target(A);

        assertSays("nothing to do", cluster.rebuild());

        assertSays("another store has taken its place", cluster.whyNoVote(C));
    }

    @Test
    void shouldKeepTheRecordsOfAReplacedServerWhenItsIdentityWasDeleted() throws Exception {
        cluster.putWithout(A, "k");
        cluster.run(B, "FLUSHALL");
        cluster.run(C, "DEL", Script.ID_KEY);

        cluster.rebuild(USUAL, Map.of(cluster.address(C), cluster.address(D)), true);

        cluster.assertEveryKey();
    }

    @Test
    void shouldMoveAMemberWhenTheNewServerHasItsFolder() throws Exception {
        cluster.stop(C);
        cluster.restartOn(D, cluster.folder(C));
        cluster.put("k");

        assertSays("--replace " + cluster.address(C) + "=" + cluster.address(D), cluster.whyNoVote(D));

        assertSays("has its vote again", cluster.replace(C, D));
        cluster.assertEveryKeyWithout(A);
        assertSays("already", cluster.replace(C, D));
    }

    @Test
    void shouldChangeNothingWhenTheNewServerCannotTakeThePlace() throws Exception {
        cluster.run(A, "FLUSHALL");
        cluster.stop(D);
        final Map<String, String> toD = Map.of(cluster.address(C), cluster.address(D));

        assertRefused("start a server there", () -> cluster.rebuild(USUAL, toD, true));
        assertRefused("a server of its own", () -> cluster.replace(C, A));
        assertEquals(1, cluster.marker(B).requireStore().epoch());

        cluster.restart(D);
        cluster.rebuild();
        cluster.replace(C, D);
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldHaveEveryKeyWhenAllServersAreRestoredFromCopiesOfDifferentAges() throws Exception {
        final Path oldA = cluster.copyOf(cluster.folder(A));
        final Path oldC = cluster.copyOf(cluster.folder(C));
        cluster.putWithout(C, "k", "new");
        cluster.visit();
        cluster.restartOn(A, oldA);
        cluster.restartOn(C, oldC);
        cluster.restart(B);

        cluster.assertNoWrongAnswer();
        assertRefused("add --accept-loss", cluster::rebuild);

        cluster.rebuildAcceptingLoss();
        cluster.assertEveryKeyWithout(B);
    }

    @Test
    void shouldAnswerReadsWhenServersAreTooFullForAMark() {
        for (final int server : List.of(A, B, C)) {
            cluster.run(server, "CONFIG", "SET", "maxmemory", "1");
        }

        cluster.assertEveryKey();
        assertFalse(cluster.run(A, "SET", "x", "y").equals("OK"));
    }
}

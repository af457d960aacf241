package io.quorate.cli.internal.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.node.NodeConfig;
import io.quorate.node.internal.HistoryRecord;
import io.quorate.node.internal.MemberChange;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.RingState;
import io.quorate.ringsource.internal.RingSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** No member answers here, so a change only ends if somebody else ends it. */
@Timeout(60)
class ChangeDriverTest {

    private static final NodeDescriptor A = NodeDescriptor.of("a:1");
    private static final NodeDescriptor B = NodeDescriptor.of("b:1");
    private static final NodeDescriptor C = NodeDescriptor.of("c:1");
    private static final NodeDescriptor D = NodeDescriptor.of("d:1");
    private static final RingState FIRST =
            NodeConfig.of("a:1", List.of(A, B, C)).ringState(0).reportedBy(null);
    private static final RingState CHANGING = MemberChange.begin(FIRST, List.of(A, B, C, D), 0);

    private final StringWriter out = new StringWriter();
    private final List<List<NodeDescriptor>> proposed = new ArrayList<>();

    @Test
    void shouldFailWhenSomebodyElseTakesTheChangeBack() {
        final ChangeDriver driver = driver(FIRST, CHANGING, MemberChange.undo(CHANGING, 0));

        final CommandFailure failure = assertThrows(CommandFailure.class, () -> driver.change(ChangeDriverTest::add));

        assertTrue(failure.getMessage().startsWith("somebody else has changed the members too"), failure.getMessage());
    }

    @Test
    void shouldNotBeginAgainWhenTheChangeIsTakenBackWhileTheSourceIsAway() {
        final ChangeDriver driver = driver(FIRST, MemberChange.undo(CHANGING, 0));

        assertThrows(CommandFailure.class, () -> driver.change(ChangeDriverTest::add));
    }

    @Test
    void shouldSucceedWhenAnotherChangeBeginsBeforeThisOneIsSeenToEnd() throws InterruptedException {
        final RingState done = MemberChange.finish(CHANGING, 0);

        driver(FIRST, CHANGING, MemberChange.begin(done, List.of(B, C, D), 0)).change(ChangeDriverTest::add);

        assertEquals(List.of(CHANGING.nodes()), proposed, "the driver must leave the other change alone");
        assertTrue(out.toString().startsWith(MemberChange.describe(FIRST.nodes(), CHANGING.nodes())), out::toString);
    }

    @Test
    void shouldFailToTakeAChangeBackWhenSomebodyElseHasFinishedIt() {
        final ChangeDriver driver = driver(MemberChange.finish(CHANGING, 0));

        final CommandFailure failure = assertThrows(CommandFailure.class, () -> driver.undo(CHANGING));

        assertTrue(failure.getMessage().startsWith("somebody else has changed the members too"), failure.getMessage());
    }

    @Test
    void shouldGoOnWithItsOwnChangeAndSucceedWhenSomebodyElseEndsIt() throws InterruptedException {
        driver(CHANGING, MemberChange.finish(CHANGING, 0)).change(ChangeDriverTest::add);

        assertTrue(out.toString().endsWith("epoch 3, 4 members: a:1, b:1, c:1, d:1" + System.lineSeparator()));
    }

    @Test
    void shouldSayThatNothingChangesWhenTheMembersAreThereAlready() throws InterruptedException {
        driver(FIRST).change(members -> members);

        assertEquals("nothing to change", out.toString().lines().findFirst().orElse(""));
    }

    @Test
    void shouldFailToResumeWhenTheChangeWasTakenBackAndHasBegunAgain() {
        final ChangeDriver driver = driver(MemberChange.begin(MemberChange.undo(CHANGING, 0), CHANGING.nodes(), 0));

        assertThrows(CommandFailure.class, () -> driver.finish(CHANGING));
    }

    private static List<NodeDescriptor> add(final List<NodeDescriptor> members) {
        final List<NodeDescriptor> after = new ArrayList<>(members);
        if (!after.contains(D)) {
            after.add(D);
        }
        return after;
    }

    private ChangeDriver driver(final RingState... rings) {
        return new ChangeDriver(
                new Script(rings), members -> Map.of(), new ChangeCheck.Terms(false, true, ""), new PrintWriter(out));
    }

    /** Other drivers publish these rings, one after each read; the last one stays. */
    private final class Script implements RingSource {

        private final Deque<RingState> rings;

        Script(final RingState... rings) {
            this.rings = new ArrayDeque<>(List.of(rings));
        }

        @Override
        public RingState read() {
            return rings.size() == 1 ? rings.getFirst() : rings.removeFirst();
        }

        @Override
        public boolean publish(final RingState next) {
            proposed.add(next.nodes());
            return false;
        }

        @Override
        public HistoryRecord readHistory() {
            return HistoryRecord.EMPTY;
        }

        @Override
        public HistoryRecord rememberHistory(final HistoryRecord more) {
            return HistoryRecord.EMPTY;
        }

        @Override
        public void forgetHistory() {
            // It keeps none.
        }

        @Override
        public String historyLocation() {
            return "nowhere";
        }

        @Override
        public @Nullable RingState readWaiting() {
            return null;
        }

        @Override
        public void writeWaiting(final @Nullable RingState waiting) throws IOException {
            throw new IOException("it keeps no waiting change");
        }

        @Override
        public void watch(final Runnable hint) {
            // So that the driver does not pause.
            for (int i = 0; i < 9; i++) {
                hint.run();
            }
        }

        @Override
        public void close() {
            // Nothing is open.
        }
    }
}

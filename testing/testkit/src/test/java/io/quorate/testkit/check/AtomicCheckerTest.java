package io.quorate.testkit.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.testkit.check.AtomicOperation.End;
import io.quorate.testkit.check.AtomicOperation.Kind;
import io.quorate.testkit.check.AtomicOperation.Seen;
import io.quorate.version.Version;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Histories by hand. That the checker finds real bugs is shown by {@code SourceBugTest}. */
final class AtomicCheckerTest {

    private static final AtomicChecker.Expiry EXACT = new AtomicChecker.Expiry(0, 0);
    private static final Seen A = new Seen("a", new Version(1, 0));
    private static final Seen B = new Seen("b", new Version(2, 0));

    private static AtomicOperation get(final long atNs, final Seen found) {
        return new AtomicOperation("k", Kind.GET, null, null, 0, atNs, atNs + 1, End.UNCHANGED, found, found);
    }

    private static AtomicOperation write(
            final Kind kind, final long atNs, final long ttlNs, final Seen before, final Seen after) {
        return new AtomicOperation("k", kind, after.value(), null, ttlNs, atNs, atNs + 1, End.APPLIED, before, after);
    }

    private static AtomicOperation failed(final Kind kind, final String written, final long atNs, final End end) {
        return new AtomicOperation("k", kind, written, null, 0, atNs, atNs + 1, end, null, null);
    }

    private static void assertPasses(final AtomicOperation... history) {
        assertEquals(List.of(), AtomicChecker.check(List.of(history), EXACT));
    }

    private static void assertFinds(final String words, final AtomicOperation... history) {
        final String found = AtomicChecker.check(List.of(history), EXACT).toString();
        assertTrue(found.contains(words), found);
    }

    @Test
    void shouldFindItWhenAGetIsStaleOrATokenFalls() {
        assertPasses(write(Kind.PUT, 0, 0, null, A), write(Kind.PUT, 10, 0, A, B), get(10, A), get(20, B));
        assertFinds("not linearizable", write(Kind.PUT, 0, 0, null, A), write(Kind.PUT, 10, 0, A, B), get(20, A));
        assertFinds("not the next", write(Kind.PUT, 0, 0, null, B), write(Kind.PUT, 10, 0, B, A));
    }

    @Test
    void shouldFindItWhenAClaimHasTwoWinners() {
        assertFinds(
                "not linearizable", write(Kind.PUT_IF_ABSENT, 0, 0, null, A), write(Kind.PUT_IF_ABSENT, 0, 0, null, B));
    }

    @Test
    void shouldLetOnlyAChangeInDoubtTakeEffectWhenItsCallHasFailed() {
        assertPasses(failed(Kind.PUT, "a", 0, End.IN_DOUBT), get(10, null), get(20, A));
        assertPasses(write(Kind.PUT, 0, 0, null, A), failed(Kind.DELETE, null, 10, End.IN_DOUBT), get(20, null));
        assertFinds("said not to be applied", failed(Kind.PUT, "a", 0, End.NOT_APPLIED), get(20, A));
        assertFinds("not linearizable", failed(Kind.PUT, "a", 0, End.SETTLED_AS_APPLIED), get(10, null), get(20, A));
        assertFinds("nobody has written", get(20, A));
    }

    @Test
    void shouldFindItWhenAValueExpiresEarlyOrLateOrComesBack() {
        final AtomicOperation expiring = write(Kind.PUT, 0, 100, null, A);

        assertPasses(expiring, get(90, A), get(110, null));
        assertFinds("not linearizable", expiring, get(90, null));
        assertFinds("outlived", expiring, get(110, A));
        assertEquals(
                1,
                AtomicChecker.check(List.of(expiring, get(10, null), get(20, A)), AtomicChecker.Expiry.ANY_TIME)
                        .size());
    }

    @Test
    void shouldFindItWhenAnIncrementCountsTwiceOrNotAtAll() {
        final Seen two = new Seen("2", B.version());

        assertFinds("must be 0 to 1", failed(Kind.INCREMENT, null, 0, End.IN_DOUBT), get(10, two));
        assertFinds("must be 1 to 1", failed(Kind.INCREMENT, null, 0, End.SETTLED_AS_APPLIED), get(10, null));
    }

    @Test
    void shouldLetASetApplyTwiceOnlyWhenItsCallHasNotEnded() {
        final Seen repeated = new Seen("a", new Version(3, 0));
        final AtomicOperation between = write(Kind.PUT, 10, 0, A, B);

        assertPasses(
                new AtomicOperation("k", Kind.SET, "a", null, 0, 0, 15, End.APPLIED, null, repeated),
                between,
                get(20, repeated));
        assertFinds("after its success", write(Kind.SET, 0, 0, null, A), between, get(20, repeated));
        assertFinds("not linearizable", write(Kind.SET, 0, 0, null, repeated), between);
        assertFinds("said not to be applied", failed(Kind.SET, "a", 0, End.NOT_APPLIED), get(20, A));
    }

    @Test
    void shouldFindItWhenASetIsLostToAnEarlierWrite() {
        assertFinds("not linearizable", write(Kind.PUT, 0, 0, null, B), write(Kind.SET, 10, 0, null, A));
        assertFinds("not linearizable", write(Kind.PUT, 0, 0, null, A), write(Kind.SET, 10, 0, null, B), get(20, A));
    }
}

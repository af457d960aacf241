package io.quorate.testkit.contract.target;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.target.Outcome;
import io.quorate.target.Promise;
import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import io.quorate.target.TargetProvider;
import io.quorate.testkit.contract.internal.TargetCaller;
import io.quorate.testkit.contract.target.CounterCaller.Count;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * What every {@link Target} must do, as a JUnit 5 suite: extend it, start a real server, name your provider, and run it unchanged.
 *
 * <p>One server serves all tests of a class. Override {@link #options}, {@link #path}, {@link #user} and {@link #password} if your URLs need them;
 * the options must make gets see earlier puts.
 *
 * <p><b>Threads.</b> JUnit's. Every wait has a bound.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class TargetContract {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SHORT_TIMEOUT = Duration.ofMillis(500);
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration SHORT_CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration TTL = Duration.ofMillis(300);
    private static final int MAX_IN_FLIGHT = 128;
    private static final int LARGE_KEY = 512;
    private static final int LARGE_VALUE = 1 << 20;
    private static final int BYTES = 256;
    private static final int RIVALS = 8;
    private static final int FROZEN_CALLS = 40;
    private static final long FROZEN_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(25);

    private final AtomicInteger keys = new AtomicInteger();
    private final List<Target> open = new ArrayList<>();
    private @Nullable TargetServer server;

    /** For subclasses. */
    protected TargetContract() {}

    /**
     * Starts a server without keys. Called once; use JUnit's assumptions to skip the suite where there is no such server.
     *
     * @return the server, which the suite stops
     * @throws Exception if it does not start
     */
    protected abstract TargetServer startServer() throws Exception;

    /** {@return the provider to test} */
    protected abstract TargetProvider provider();

    /** {@return the options of the URL} */
    protected Map<String, String> options() {
        return Map.of();
    }

    /** {@return the path of the URL without its first slash} */
    protected String path() {
        return "";
    }

    /** {@return the user name, or null} */
    protected @Nullable String user() {
        return null;
    }

    /** {@return the password that the server wants; null if it wants none, which skips the test of a wrong one} */
    protected @Nullable String password() {
        return null;
    }

    @BeforeAll
    final void startOnce() throws Exception {
        server = startServer();
    }

    @AfterAll
    final void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @AfterEach
    final void closeTargets() {
        open.forEach(Target::close);
        open.clear();
    }

    private TargetServer server() {
        if (server == null) {
            throw new IllegalStateException("no server was started");
        }
        return server;
    }

    private Target create(
            final List<String> servers,
            final @Nullable String password,
            final Duration timeout,
            final Duration connectTimeout) {
        final Target target = provider()
                .create(new TargetConfig(
                        provider().schemes().get(0),
                        servers,
                        path(),
                        options(),
                        user(),
                        password,
                        null,
                        timeout,
                        connectTimeout,
                        MAX_IN_FLIGHT,
                        TargetEvents.NONE,
                        null));
        open.add(target);
        return target;
    }

    private Target connect(final Duration timeout) throws TargetException, InterruptedException {
        final Target target = create(server().addresses(), password(), timeout, CONNECT_TIMEOUT);
        target.connect();
        return target;
    }

    private byte[] newKey() {
        return bytes("contract-" + keys.incrementAndGet());
    }

    private static byte[] bytes(final String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static void assertHolds(final TargetCaller caller, final byte[] key, final byte[] value)
            throws InterruptedException {
        final TargetCaller.End end = caller.get(key);
        end.assertOutcome(Outcome.OK);
        assertArrayEquals(value, end.value());
    }

    // ---- single operations

    @Test
    void shouldDescribeItselfWhenConnected() throws Exception {
        final Target target = connect(TIMEOUT);

        assertTrue(target.capabilities().maxKeyBytes() > 0, target.capabilities()::toString);
        assertTrue(target.capabilities().maxValueBytes() > 0, target.capabilities()::toString);
        assertNotEquals(Promise.NONE, target.promise());
        final String password = password();
        target.facts().forEach((name, fact) -> {
            assertFalse(name.isBlank() || fact.isBlank(), target.facts()::toString);
            assertFalse(password != null && fact.contains(password), "the facts show the password");
        });
    }

    @Test
    void shouldFindNothingWhenNothingWasPut() throws Exception {
        final TargetCaller.End end = new TargetCaller(connect(TIMEOUT), TIMEOUT).get(newKey());

        end.assertOutcome(Outcome.ABSENT);
        assertNull(end.value());
    }

    @Test
    void shouldFindTheNewestValueWhenAKeyIsOverwritten() throws Exception {
        final TargetCaller caller = new TargetCaller(connect(TIMEOUT), TIMEOUT);
        final byte[] key = newKey();

        for (final String value : new String[] {"first", "a longer second value", "3"}) {
            caller.put(key, bytes(value)).assertOutcome(Outcome.OK);
            assertHolds(caller, key, bytes(value));
        }
    }

    @Test
    void shouldTellAnEmptyValueFromNone() throws Exception {
        final TargetCaller caller = new TargetCaller(connect(TIMEOUT), TIMEOUT);
        final byte[] key = newKey();

        caller.put(key, new byte[0]).assertOutcome(Outcome.OK);

        assertHolds(caller, key, new byte[0]);
    }

    @Test
    void shouldKeepTheLargestKeyAndValue() throws Exception {
        final Target target = connect(TIMEOUT);
        final TargetCaller caller = new TargetCaller(target, TIMEOUT);
        final byte[] key = new byte[Math.min(LARGE_KEY, target.capabilities().maxKeyBytes())];
        Arrays.fill(key, (byte) 'k');
        final byte[] value =
                new byte[Math.min(LARGE_VALUE, target.capabilities().maxValueBytes())];
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) ('a' + i % 23);
        }

        caller.put(key, value).assertOutcome(Outcome.OK);

        assertHolds(caller, key, value);
    }

    @Test
    void shouldKeepAnyBytesWhenItSaysSo() throws Exception {
        final Target target = connect(TIMEOUT);
        assumeTrue(target.capabilities().binary(), "this target takes text only");
        final TargetCaller caller = new TargetCaller(target, TIMEOUT);
        final byte[] value = new byte[BYTES];
        for (int i = 0; i < BYTES; i++) {
            value[i] = (byte) i;
        }
        final byte[] key = {'k', 0, (byte) 0xff, (byte) 0x80, '\n', '%'};

        caller.put(key, value).assertOutcome(Outcome.OK);

        assertHolds(caller, key, value);
    }

    @Test
    void shouldFindNothingWhenTheKeyWasDeleted() throws Exception {
        final Target target = connect(TIMEOUT);
        assumeTrue(target.capabilities().deletes(), "this target cannot delete");
        final TargetCaller caller = new TargetCaller(target, TIMEOUT);
        final byte[] key = newKey();

        caller.put(key, bytes("v")).assertOutcome(Outcome.OK);
        caller.delete(key).assertOutcome(Outcome.OK);
        caller.get(key).assertOutcome(Outcome.ABSENT);
        assertTrue(caller.delete(key).outcome().isSuccess(), "to delete what is not there succeeds");
        caller.put(key, bytes("again")).assertOutcome(Outcome.OK);

        assertHolds(caller, key, bytes("again"));
    }

    // ---- TTLs and multi-gets

    @Test
    void shouldExpireAValueOnlyWhenItsOwnTtlIsOver() throws Exception {
        final Target target = connect(TIMEOUT);
        assumeTrue(target.hasTtls(), "this target has no TTLs");
        final TargetCaller caller = new TargetCaller(target, TIMEOUT);
        final byte[] overwritten = newKey();
        final byte[] lasting = newKey();
        final byte[] key = newKey();
        caller.putExpiring(overwritten, bytes("old"), TTL).assertOutcome(Outcome.OK);
        caller.put(overwritten, bytes("kept")).assertOutcome(Outcome.OK);
        caller.putExpiring(lasting, bytes("lasting"), Duration.ofHours(1)).assertOutcome(Outcome.OK);

        final long startNs = System.nanoTime();
        caller.putExpiring(key, bytes("v"), TTL).assertOutcome(Outcome.OK);
        while (caller.get(key).outcome() != Outcome.ABSENT) {
            assertTrue(System.nanoTime() - startNs < TIMEOUT.toNanos(), "the value does not expire");
            LockSupport.parkNanos(FROZEN_EVERY_NS);
        }

        // Servers count in whole milliseconds.
        assertTrue(System.nanoTime() - startNs >= TTL.minusMillis(2).toNanos(), "the value has expired early");
        assertHolds(caller, overwritten, bytes("kept"));
        assertHolds(caller, lasting, bytes("lasting"));
    }

    @Test
    void shouldPassEachValueAtItsPositionWhenSeveralKeysAreRead() throws Exception {
        final Target target = connect(TIMEOUT);
        assumeTrue(target.hasMultiGets(), "this target has no multi-gets");
        final TargetCaller caller = new TargetCaller(target, TIMEOUT);
        final byte[] first = newKey();
        final byte[] empty = newKey();
        final byte[] longer = bytes("contract-with-a-longer-key");
        caller.put(first, bytes("1")).assertOutcome(Outcome.OK);
        caller.put(empty, new byte[0]).assertOutcome(Outcome.OK);
        caller.put(longer, bytes("two")).assertOutcome(Outcome.OK);

        assertEquals(
                Map.of(0, "two", 2, "1", 3, "", 4, "two"),
                caller.multiGet(List.of(longer, newKey(), first, empty, longer)));
        assertEquals(Map.of(), caller.multiGet(List.of(newKey(), newKey())));
        assertEquals(Map.of(0, "1"), caller.multiGet(List.of(first)));
        assertHolds(caller, first, bytes("1"));
    }

    // ---- counters

    private List<CounterCaller> rivalsForANewCounter() throws TargetException, InterruptedException {
        final Target target = connect(TIMEOUT);
        assumeTrue(target.hasCounters(), "this target has no counters");
        final byte[] key = newKey();
        return Stream.generate(() -> new CounterCaller(target, key, TIMEOUT))
                .limit(RIVALS)
                .toList();
    }

    @Test
    void shouldChangeACounterOnlyWhenTheConditionHolds() throws Exception {
        final CounterCaller caller = rivalsForANewCounter().get(0);
        assertEquals(new Count(0, false), caller.get().await());
        assertEquals(new Count(0, false), caller.compareAndSet(1).await());
        assertEquals(new Count(1, true), caller.compareAndSet(0).await());
        assertEquals(new Count(1, false), caller.compareAndSet(0).await());
        assertEquals(new Count(2, true), caller.increment().await());
        assertEquals(new Count(2, false), caller.compareAndSet(1).await());
        assertEquals(new Count(3, true), caller.compareAndSet(2).await());
        assertEquals(new Count(3, false), caller.get().await());
    }

    @Test
    void shouldFreeALockOnlyWhenItsOwnerUnlocksOrItExpires() throws Exception {
        final Target target = connect(TIMEOUT);
        assumeTrue(target.hasLocks(), "this target has no locks");
        final CounterCaller caller = new CounterCaller(target, newKey(), TIMEOUT);
        final long hourMs = Duration.ofHours(1).toMillis();

        assertTrue(caller.lock(1, hourMs).await().changed());
        caller.unlock(2);
        assertFalse(caller.lock(2, hourMs).await().changed());
        caller.unlock(1);
        assertTrue(caller.lock(3, 1).await().changed());
        final long endNs = System.nanoTime() + TIMEOUT.toNanos();
        for (long owner = 4; !caller.lock(owner, 1).await().changed(); owner++) {
            assertTrue(System.nanoTime() - endNs < 0, "the lock has not expired");
        }
    }

    @Test
    void shouldCountAnewWhenTheFirstRequestsWindowHasEnded() throws Exception {
        final Target target = connect(TIMEOUT);
        assumeTrue(target.hasRateLimits(), "this target has no rate limits");
        final CounterCaller caller = new CounterCaller(target, newKey(), TIMEOUT);
        final long hourMs = Duration.ofHours(1).toMillis();

        assertEquals(1, caller.incrementInWindow(100).await().number());
        final long endNs = System.nanoTime() + TIMEOUT.toNanos();
        while (caller.incrementInWindow(hourMs).await().number() > 1) {
            assertTrue(System.nanoTime() - endNs < 0, "later requests have extended the window");
        }
        assertEquals(new Count(2, true), caller.incrementInWindow(hourMs).await());
    }

    @Test
    void shouldLetOneWinWhenCompareAndSetsRace() throws Exception {
        final List<CounterCaller> rivals = rivalsForANewCounter();
        for (long expected = 0; expected < 2; expected++) {
            for (final CounterCaller rival : rivals) {
                rival.compareAndSet(expected);
            }
            int winners = 0;
            for (final CounterCaller rival : rivals) {
                final Count count = rival.await();
                assertEquals(expected + 1, count.number());
                winners += count.changed() ? 1 : 0;
            }
            assertEquals(1, winners);
        }
    }

    @Test
    void shouldReturnEachNumberOnceWhenIncrementsRace() throws Exception {
        final List<CounterCaller> rivals = rivalsForANewCounter();
        rivals.forEach(CounterCaller::increment);
        final Set<Count> counts = new HashSet<>();
        final Set<Count> expected = new HashSet<>();
        for (final CounterCaller rival : rivals) {
            counts.add(rival.await());
            expected.add(new Count(expected.size() + 1L, true));
        }
        assertEquals(expected, counts);
    }

    // ---- documents

    private List<DocumentCaller> rivalsForANewDocument() throws TargetException, InterruptedException {
        final Target target = connect(TIMEOUT);
        assumeTrue(target.hasDocuments(), "this target has no documents");
        final byte[] key = newKey();
        return Stream.generate(() -> new DocumentCaller(target, key, TIMEOUT))
                .limit(RIVALS)
                .toList();
    }

    @Test
    void shouldPassTheReplacedValueWhenADocumentIsUpdated() throws Exception {
        final DocumentCaller caller = rivalsForANewDocument().get(0);
        final String longText = "a".repeat(2 * Target.Call.IDENTIFYING_BYTES);

        assertEquals(DocumentCaller.ABSENT, caller.read().await());
        assertEquals(DocumentCaller.ABSENT, caller.prepend(longText).await());
        assertEquals(longText, caller.prepend("b").await());
        assertEquals(DocumentCaller.NOT_WRITTEN, caller.putIfAbsent("c").await());
        assertEquals("b" + longText, caller.read().await());
    }

    @Test
    void shouldLoseNoUpdateWhenUpdatesRace() throws Exception {
        final List<DocumentCaller> rivals = rivalsForANewDocument();
        rivals.forEach(rival -> rival.prepend("a"));
        final Set<String> replaced = new HashSet<>();
        final Set<String> expected = new HashSet<>();
        for (final DocumentCaller rival : rivals) {
            replaced.add(rival.await());
            expected.add(expected.isEmpty() ? DocumentCaller.ABSENT : "a".repeat(expected.size()));
        }
        assertEquals(expected, replaced);
        assertEquals("a".repeat(RIVALS), rivals.get(0).read().await());
    }

    @Test
    void shouldKeepTheOneWinnersValueWhenPutsIfAbsentRace() throws Exception {
        final List<DocumentCaller> rivals = rivalsForANewDocument();
        for (int i = 0; i < RIVALS; i++) {
            rivals.get(i).putIfAbsent("rival " + i);
        }
        final Set<String> winners = new HashSet<>();
        for (int i = 0; i < RIVALS; i++) {
            final String end = rivals.get(i).await();
            if (!end.equals(DocumentCaller.NOT_WRITTEN)) {
                assertEquals(DocumentCaller.WRITTEN, end);
                winners.add("rival " + i);
            }
        }
        assertEquals(Set.of(rivals.get(0).read().await()), winners);
    }

    // ---- connections

    @Test
    void shouldNameTheServerWhenNobodyListens() throws IOException {
        final String nobody = "127.0.0.1:" + ServerProcess.freePort();
        final Target target = create(List.of(nobody), password(), TIMEOUT, SHORT_CONNECT_TIMEOUT);

        final long startNs = System.nanoTime();
        final TargetException error = assertThrows(TargetException.class, target::connect);

        assertTrue(
                System.nanoTime() - startNs
                        < SHORT_CONNECT_TIMEOUT.plus(TargetCaller.MARGIN).toNanos(),
                "it took too long");
        assertTrue(String.valueOf(error.getMessage()).contains(nobody), error.getMessage());
    }

    @Test
    void shouldRefuseAWrongPasswordWithoutShowingIt() {
        final String password = password();
        assumeTrue(password != null, "this server wants no password");
        final String wrong = password + "-Wr0ng";
        final Target target = create(server().addresses(), wrong, TIMEOUT, CONNECT_TIMEOUT);

        final TargetException error = assertThrows(TargetException.class, target::connect);

        assertNotNull(error.getMessage());
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            assertFalse(cause.toString().contains(wrong), "an exception shows the password");
        }
    }

    @Test
    void shouldEndEveryOperationOnceWhenClosedUnderLoad() throws Exception {
        final Target target = connect(TIMEOUT);
        final TargetCaller caller = new TargetCaller(target, TIMEOUT);
        final ContractLoad load = new ContractLoad(target, TIMEOUT);
        load.awaitSuccesses();

        target.close();
        load.awaitFailures();
        load.end();

        final Outcome late = caller.get(newKey()).outcome();
        assertTrue(late == Outcome.ABORTED || late == Outcome.NOT_SENT, "after close: " + late);
        target.close();
    }

    // ---- servers in trouble

    @Test
    void shouldEndEveryOperationAndConnectAgainWhenTheServerIsKilled() throws Exception {
        final ContractLoad load = new ContractLoad(connect(SHORT_TIMEOUT), SHORT_TIMEOUT);
        load.awaitSuccesses();

        server().kill();
        try {
            load.awaitFailures();
        } finally {
            server().restart();
        }
        load.awaitSuccesses();

        load.end();
    }

    @Test
    void shouldKeepTheDeadlineWhenTheServerIsFrozen() throws Exception {
        final ContractLoad load = new ContractLoad(connect(SHORT_TIMEOUT), SHORT_TIMEOUT);
        load.awaitSuccesses();

        server().pause();
        try {
            load.awaitFailures();
        } finally {
            server().resume();
        }
        load.awaitSuccesses();

        load.end();
    }

    /** Whoever begins while the server is frozen waits for its end, and no longer: nothing is dropped, hidden or delayed further. */
    @Test
    void shouldChargeAFreezeToWhatBeginsInIt() throws Exception {
        final Target target = connect(TIMEOUT);
        final List<FrozenCall> calls = new ArrayList<>();
        for (int i = 0; i < FROZEN_CALLS; i++) {
            calls.add(new FrozenCall(target));
        }
        new TargetCaller(target, TIMEOUT).put(newKey(), bytes("v")).assertOutcome(Outcome.OK);

        final long resumedNs;
        server().pause();
        try {
            final long startNs = System.nanoTime();
            for (int i = 0; i < FROZEN_CALLS; i++) {
                LockSupport.parkNanos(startNs + i * FROZEN_EVERY_NS - System.nanoTime());
                calls.get(i).begin(newKey());
            }
        } finally {
            resumedNs = System.nanoTime();
            server().resume();
        }

        for (final FrozenCall call : calls) {
            call.assertEndedAfter(resumedNs, TIMEOUT);
        }
    }
}

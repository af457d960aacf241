package io.quorate.engine.internal.atomic;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.quorate.engine.internal.atomic.LeaseQueue.Place;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class LeaseQueueTest {
    private final long seed = Long.getLong("quorate.seed", System.nanoTime());
    private final Random random = new Random(seed);

    private static Entry apply(final Change change, final Entry present) {
        final Change.Edit edit = change.editOf(present);
        if (edit == null) {
            return present;
        }
        return edit.value() == null ? null : new Entry(edit.value(), Version.NONE, edit.notBeforeMs());
    }

    @Test
    void shouldActLikeAListWhenWaitersJoinLeaveAndGiveUp() {
        final List<Place> model = new ArrayList<>();
        Entry queue = null;
        for (int step = 0; step < 2_000; step++) {
            final long nowMs = step;
            final Place place = new Place(new UUID(seed, random.nextInt(8)), nowMs + 1 + random.nextInt(30));
            if (random.nextBoolean()) {
                queue = apply(LeaseQueue.remove(List.of(place.id())), queue);
                model.removeIf(other -> other.id().equals(place.id()));
            } else {
                queue = apply(join(place, nowMs), queue);
                if (model.stream().noneMatch(other -> other.id().equals(place.id()))) {
                    model.removeIf(other -> other.untilMs() <= nowMs);
                    model.add(place);
                }
            }
            assertEquals(model, LeaseQueue.decode(queue), "seed " + seed);
            assertEquals(
                    model.stream().mapToLong(Place::untilMs).max().orElse(0),
                    queue == null ? 0 : queue.expiresAtMs(),
                    "seed " + seed);
        }
    }

    @Test
    void shouldChangeNothingWhenTheKeyHoldsSomethingElse() {
        final UUID id = new UUID(1, 2);
        for (int length = 0; length < 200; length++) {
            final Entry other = new Entry(new byte[length], Version.NONE, 0);
            random.nextBytes(other.value());

            assertNull(join(new Place(id, 1), 0).editOf(other), "seed " + seed);
            assertNull(LeaseQueue.remove(List.of(id)).editOf(other), "seed " + seed);
        }
    }

    @Test
    void shouldKeepItsStoredFormWhenTheCodeChanges() {
        assertArrayEquals(HexFormat.of().parseHex("6bff7175657565"), LeaseQueue.keyOf(new byte[] {'k'}));
        assertArrayEquals(
                HexFormat.of().parseHex("514c5101" + "0000000000000001" + "0000000000000002" + "0000000000000003"),
                apply(join(new Place(new UUID(1, 2), 3), 0), null).value());
    }

    @Test
    void shouldNominateTheFirstLiveWaiterWhenAllTryInAnyOrder() {
        final Version freed = new Version(random.nextLong(), random.nextLong());
        final List<Place> places = new ArrayList<>();
        Entry queue = null;
        for (int i = 0; i < 10; i++) {
            places.add(new Place(new UUID(seed, i), 100));
            queue = apply(join(places.get(i), 0), queue);
        }
        final int[] live = random.ints(5, 1, places.size()).toArray();
        for (final int i : live) {
            queue = apply(LeaseQueue.nominate(places.get(i).id(), freed, places.subList(0, i), null), queue);
        }
        queue = apply(join(new Place(new UUID(seed, 10), 100), 50), queue);

        final UUID first = places.get(Arrays.stream(live).min().orElseThrow()).id();
        assertEquals(first, LeaseQueue.nomineeFor(freed, LeaseQueue.decode(queue)), "seed " + seed);
        assertEquals(11, LeaseQueue.waiterCount(queue.value(), 0), "seed " + seed);
        assertEquals(
                10,
                LeaseQueue.decode(apply(LeaseQueue.remove(List.of(first)), queue))
                        .size(),
                "seed " + seed);
    }

    @Test
    void shouldKeepQueuesApartAndWithinTheLimitWhenNamesAreLong() {
        final byte[] name = new byte[256];
        final byte[] first = LeaseQueue.keyOf(name);
        name[255] = 1;

        assertEquals(name.length, first.length);
        assertFalse(Arrays.equals(first, LeaseQueue.keyOf(name)));
    }

    @Test
    void shouldLeaveAWaiterOutWhenItHasEndedBeforeItsJoin() {
        final Place ended = new Place(new UUID(1, 1), 9);
        final Place waiting = new Place(new UUID(1, 2), 9);

        assertEquals(
                List.of(waiting),
                LeaseQueue.decode(apply(LeaseQueue.join(List.of(ended, waiting), waiting.id()::equals, 0), null)));
    }

    private static Change join(final Place place, final long nowMs) {
        return LeaseQueue.join(List.of(place), id -> true, nowMs);
    }
}

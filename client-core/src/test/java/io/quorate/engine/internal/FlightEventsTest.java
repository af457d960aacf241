package io.quorate.engine.internal;

import static io.quorate.engine.internal.Rig.KEY;
import static io.quorate.engine.internal.Rig.MS;
import static io.quorate.transport.FakeReply.absent;
import static io.quorate.transport.FakeReply.value;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.transport.ReplicaListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a flight recording with the settings that come with the library shows of a client. */
class FlightEventsTest {
    private static final Path SETTINGS = Path.of("..", "packaging", "deploy", "jfr", "quorate.jfc");

    @TempDir
    private Path temp;

    @Test
    void shouldRecordWhatTheSettingsSayWhenARecordingRuns() throws Exception {
        // Compiled and linked before the recording starts, as in a program that has run for long.
        exercise();
        final List<RecordedEvent> events;
        try (Recording recording = new Recording(Configuration.create(SETTINGS))) {
            recording.start();
            exercise();
            recording.stop();
            recording.dump(temp.resolve("quorate.jfr"));
            events = RecordingFile.readAllEvents(temp.resolve("quorate.jfr"));
        }
        exercise();

        final Map<String, List<RecordedEvent>> byName = events.stream()
                .filter(event -> event.getEventType().getName().startsWith("quorate."))
                .collect(Collectors.groupingBy(event -> event.getEventType().getName()));
        assertEquals(
                new TreeSet<>(List.of(
                        "quorate.Connection",
                        "quorate.Operation",
                        "quorate.Overload",
                        "quorate.Repair",
                        "quorate.Retry",
                        "quorate.RingChange")),
                new TreeSet<>(byName.keySet()));
        final List<String> slow = new ArrayList<>();
        byName.get("quorate.Operation")
                .forEach(event -> slow.add(event.getString("operation") + " " + event.getDuration("latencyNs")));
        assertEquals(List.of("GET " + Duration.ofMillis(25)), slow, "the fast ones are left out");
        final RecordedEvent get = byName.get("quorate.Operation").get(0);
        assertEquals("get REPLICA", get.getString("call") + " " + get.getString("cause"));
        assertTrue(get.getString("account").matches("get took 25 ms: .* in its read.*"), get.getString("account"));
        assertEquals(6, byName.get("quorate.Connection").size(), "three nodes of two clients");
        assertEquals(1, byName.get("quorate.RingChange").get(0).getLong("epoch"));
        assertTrue(byName.get("quorate.Overload").get(0).getString("reason").contains("maxInFlight=1"));
    }

    /** A slow get with a retry, a get that repairs a replica, and one too many. */
    private static void exercise() {
        try (Rig rig = new Rig().quorums(3, 3).limits(1, 1 << 20, 16)) {
            rig.start();
            final List<FakePeer> replicas = rig.replicas(KEY);
            rig.get(KEY);
            rig.get(KEY);
            replicas.get(0).next().reply(absent());
            replicas.get(1).next().reply(absent());
            replicas.get(2).next().fail(ReplicaListener.OVERLOADED, ReplicaListener.CODE_OVERLOADED, null);
            long waitedMs = 0;
            while (replicas.get(2).pending.isEmpty()) {
                rig.env.advance(MS);
                waitedMs++;
            }
            rig.env.advance((25 - waitedMs) * MS);
            replicas.get(2).next().reply(absent());
        }
        try (Rig rig = new Rig()) {
            rig.start();
            final List<FakePeer> replicas = rig.replicas(KEY);
            rig.get(KEY);
            replicas.get(0).next().reply(value(5, 1, "v"));
            replicas.get(1).next().reply(value(5, 1, "v"));
            replicas.get(2).next().reply(absent());
            rig.env.advance(MS);
        }
    }
}

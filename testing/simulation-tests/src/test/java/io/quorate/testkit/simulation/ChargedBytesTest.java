package io.quorate.testkit.simulation;

import static io.quorate.testkit.simulation.LoadedCluster.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.quorum.internal.atomic.Change;
import io.quorate.testkit.TestRequest;
import io.quorate.version.Version;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(QuietLogs.class)
final class ChargedBytesTest {
    private static final byte[] KEY = LoadedCluster.key(-1);

    @Test
    void shouldChargeAFixedLengthWhenALeaseNamesThisProcessAndHost() {
        final LoadedCluster load = new LoadedCluster(3, 1, client -> true);
        Peak.acquire(load, 0);
        final List<byte[]> values = new ArrayList<>();
        final Change read = present -> {
            values.add(present.value());
            return null;
        };
        final var unused = Crowd.call(load.atomic(0), KEY, new byte[0], read, SECOND);
        load.run(SECOND);

        assertEquals(
                "lease of process 10000, on pc since 2031-05-06T07:08:09Z, 01234567-0123-0123-0123-0123456789ab"
                        .length(),
                ChargedBytes.of(TestRequest.store(KEY, values.get(0), Version.NONE)));
    }

    @Test
    void shouldChargeEveryByteWhenAValueIsNoLease() {
        assertEquals(100, ChargedBytes.of(TestRequest.store(KEY, new byte[100], Version.NONE)));
    }
}

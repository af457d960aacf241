package io.quorate.load.internal.workload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PresetTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ycsb-a|get=50,put=50|ycsb-zipf",
                "ycsb-b|get=95,put=5|ycsb-zipf",
                "ycsb-c|get=100|ycsb-zipf",
                "ycsb-d|get=95,insert=5|latest:0.99",
                "ycsb-f|get=50,rmw=50|ycsb-zipf",
                "read|get=100|uniform",
                "write|put=100|uniform",
                "mix:get=80,put=15,delete=2,rmw=3|get=80,put=15,delete=2,rmw=3|uniform",
            })
    void shouldKnowMixAndKeys(final String name, final String mix, final String keys) {
        final Preset preset = Preset.parse(name);
        assertEquals(mix, preset.mix().toString());
        assertEquals(keys, preset.keyChoice().toString());
        assertEquals(name, preset.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ycsb-a", "ycsb-b", "ycsb-c", "ycsb-f"})
    void shouldHaveTheSkewOfYcsbWhenItIsNamedAfterIt(final String name) {
        for (final int keys : new int[] {1_000, 1_000_000}) {
            final Workload workload =
                    Workload.builder().preset(Preset.parse(name)).keyCount(keys).build();
            // YCSB's first item has 1 / zeta of the operations, whatever the number of keys.
            assertEquals(1 / 26.469, KeySkew.of(workload, 50_000).hottestKeyShare(), 0.005);
        }
    }

    @ParameterizedTest
    @CsvSource({"ycsb-a,1000", "ycsb-b,1000", "ycsb-c,1000", "ycsb-d,1000", "ycsb-f,1000", "read,128", "write,128"})
    void shouldSetTheValueSizeWhenNoOtherIsGiven(final String name, final int bytes) {
        final Preset preset = Preset.parse(name);
        assertEquals(
                bytes, Workload.builder().preset(preset).build().valueSizes().max());
        assertEquals(
                7,
                Workload.builder()
                        .valueSizes(ValueSizes.fixed(7))
                        .preset(preset)
                        .build()
                        .valueSizes()
                        .max());
    }

    @Test
    void shouldWriteAMixInItsCanonicalForm() {
        assertEquals("mix:get=1,put=2", Preset.parse("mix:put=2, get=1").toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ycsb-e|it needs range scans, which this store does not support",
                "ycsb-x|there is no workload of that name",
                "''|there is no workload of that name",
            })
    void shouldSayWhatIsWrong(final String text, final String problem) {
        final var error = assertThrows(IllegalArgumentException.class, () -> Preset.parse(text));
        assertEquals(
                "workload=" + text + ": " + problem
                        + "; use ycsb-a, ycsb-b, ycsb-c, ycsb-d, ycsb-f, read, write, sessions, rate-limits, locks, documents or mix:get=95,put=5",
                error.getMessage());
        assertThrows(IllegalArgumentException.class, () -> Preset.parse("mix:get"));
    }
}

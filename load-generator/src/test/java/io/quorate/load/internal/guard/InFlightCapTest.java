package io.quorate.load.internal.guard;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.load.internal.workload.Amount;
import io.quorate.load.internal.workload.OperationSizes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InFlightCapTest {

    @ParameterizedTest
    @CsvSource({"8000, 6500000, 37", "8000, 4000000, 1", "1000000, 4000000, 1", "1000000, 21000000, 4"})
    void shouldAllowManyOnlyWhenLongValuesAreRareAndTwoFit(final int usual, final long room, final int cap) {
        final OperationSizes.Values values = new OperationSizes.Values(usual, Amount.NONE);
        final OperationSizes sizes = new OperationSizes(1e6, 1e6, 1e6, Amount.ofDrawn(1, 1), values, values);
        assertEquals(cap, InFlightCap.of(sizes, 1, true, room).operations());
    }
}

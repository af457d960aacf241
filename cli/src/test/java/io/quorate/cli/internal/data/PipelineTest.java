package io.quorate.cli.internal.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.quorate.error.ErrorDetails;
import io.quorate.error.Outcome;
import io.quorate.error.OverloadedException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PipelineTest {
    private final Pipeline pipeline = new Pipeline(2);
    private final List<Integer> results = new ArrayList<>();
    private int calls;

    private void startWithOneFailure(final Outcome outcome) {
        final OverloadedException error =
                new OverloadedException("busy", new ErrorDetails(outcome, null, true, List.of(), null));
        pipeline.start(
                () -> ++calls == 1
                        ? CompletableFuture.<Integer>failedFuture(error)
                        : CompletableFuture.completedFuture(calls),
                results::add);
    }

    @Test
    void shouldRepeatACallWhenItWasNotApplied() {
        startWithOneFailure(Outcome.NOT_APPLIED);
        pipeline.finishAll();

        assertEquals(List.of(2), results);
    }

    @Test
    void shouldNotRepeatACallWhenItIsInDoubt() {
        startWithOneFailure(Outcome.INDETERMINATE);

        assertThrows(OverloadedException.class, pipeline::finishAll);
        assertEquals(1, calls);
    }
}

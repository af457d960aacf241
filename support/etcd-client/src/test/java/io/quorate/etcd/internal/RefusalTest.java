package io.quorate.etcd.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.grpc.Status;
import org.junit.jupiter.api.Test;

class RefusalTest {

    @Test
    void shouldSeeAMissingRightWhenOnlyTheTextOfTheAnswerTellsIt() {
        assertEquals(Refusal.NO_RIGHT, Refusal.of(Status.UNKNOWN.withDescription("auth: permission denied")));
        assertEquals(Refusal.OTHER, Refusal.of(Status.UNKNOWN.withDescription("open member/wal: permission denied")));
    }
}

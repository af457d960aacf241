package io.quorate.cli.internal.members;

import io.quorate.ring.RingState;
import io.quorate.server.grpc.internal.calls.RestoreCalls;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** What has come of looking for a member. */
public sealed interface MemberAnswer {

    /** The member itself, on a connection that belongs to the {@link MemberFinder}. */
    record Found(RingState ring, RestoreCalls calls) implements MemberAnswer {}

    /** {@code stranger} is what another node has told in the member's place, if any. */
    record Missing(String problem, @Nullable RingState stranger) implements MemberAnswer {}

    /** {@return the member} Throws with the reason if it is missing. */
    default Found orElseThrow() throws IOException {
        if (this instanceof Missing missing) {
            throw new IOException(missing.problem());
        }
        return (Found) this;
    }
}

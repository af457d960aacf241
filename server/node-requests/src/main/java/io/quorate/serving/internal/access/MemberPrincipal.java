package io.quorate.serving.internal.access;

import io.quorate.ring.RingState;
import io.quorate.ring.internal.HostPort;
import io.quorate.serving.internal.limits.ClientLoad;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A caller with a certificate for the host of a member. It has the role admin only while the ring has that member, also on an open stream.
 *
 * <p><b>Threads.</b> Thread-safe. <b>Allocation.</b> Only when the ring state has changed.
 */
final class MemberPrincipal extends Principal {
    private static final Grant ADMIN = new Grant(Role.ADMIN, new byte[0]);

    private final Predicate<String> hosts;
    private final Supplier<RingState> ring;
    private volatile @Nullable Verdict last;

    private record Verdict(RingState state, boolean isMember) {}

    /** {@code hosts} says which hosts the certificate is for. */
    MemberPrincipal(final Predicate<String> hosts, final Supplier<RingState> ring, final ClientLoad load) {
        super("a member", Grant.NONE, load);
        this.hosts = hosts;
        this.ring = ring;
    }

    @SuppressWarnings("ReferenceEquality") // to compare the content would cost as much as to decide again
    boolean isMember() {
        final RingState state = ring.get();
        Verdict verdict = last;
        if (verdict == null || verdict.state() != state) {
            // Leaving members keep their rights until the membership change has ended.
            verdict = new Verdict(
                    state,
                    Stream.concat(state.nodes().stream(), state.former().stream())
                            .anyMatch(member ->
                                    hosts.test(HostPort.parse(member.name()).host())));
            last = verdict;
        }
        return verdict.isMember();
    }

    @Override
    public String name() {
        return isMember() ? super.name() : "a former member";
    }

    @Override
    Grant grant() {
        return isMember() ? ADMIN : Grant.NONE;
    }
}

package io.quorate.serving.internal.access;

import io.quorate.ring.RingState;
import io.quorate.serving.internal.limits.AddressLimits;
import io.quorate.serving.internal.limits.ClientLoad;
import io.quorate.transport.ReplicaListener;
import java.net.SocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides who calls a node, and what they may do.
 *
 * <p>A call with a token is from the token's principal, any other from the principal in the client's certificate.
 * A caller is a member, and has the role admin, if its certificate {@linkplain PeerIdentity#belongsTo belongs to} the host of a member of the ring.
 * So it is if the certificate has the same names as this node's, since nodes may share one.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
public final class Access {

    /**
     * What a protocol knows of a caller.
     *
     * @param address where it connects from
     * @param certificate what its certificate says
     * @param showsToken whether it has tried to show a token; its certificate then does not count
     * @param token the token; null if there is none, or if it is malformed
     */
    public record Caller(
            SocketAddress address,
            PeerIdentity certificate,
            boolean showsToken,
            @Nullable String token) {}

    /** The kinds of calls, by who may make them. */
    public enum Call {
        /** Carries requests for single keys, which {@link GuardedNode} checks one by one. */
        KEYS,
        /** Needs the role admin. Members make it all the time, so theirs stay out of the audit log. */
        SCAN,
        /** Needs the role admin. It is made each second, so the audit log has only the first of a connection. */
        SAMPLE,
        /** Needs the role admin. */
        ADMIN
    }

    /** Whether a call may proceed. */
    public sealed interface Verdict {}

    /**
     * The call may proceed.
     *
     * @param node the node as the caller may see it
     */
    public record Admitted(GuardedNode node) implements Verdict {}

    /**
     * The call is refused.
     *
     * @param code one of the {@code CODE_} constants of {@link ReplicaListener}
     * @param why the reason, for the caller
     */
    public record Refused(int code, String why) implements Verdict {}

    private final ClientLoad loadOfMembers = new ClientLoad();
    private final AccessFile file;
    private final AccessLog log = new AccessLog();
    private final AddressLimits addresses;
    private final NodeHandler node;
    private final Supplier<RingState> ring;
    /** What this node's own certificate says. */
    private final Supplier<PeerIdentity> self;

    public Access(
            final AccessFile file,
            final AddressLimits addresses,
            final NodeHandler node,
            final Supplier<RingState> ring,
            final Supplier<PeerIdentity> self) {
        this.file = file;
        this.addresses = addresses;
        this.node = node;
        this.ring = ring;
        this.self = self;
    }

    public void close() {
        file.close();
    }

    public AccessLog log() {
        return log;
    }

    /** Decides on a call, and logs what has to be logged. {@code method} names the call in messages. */
    public Verdict admit(final Caller caller, final Call call, final String method) {
        final SocketAddress address = caller.address();
        if (addresses.isGuessing(address)) {
            return new Refused(ReplicaListener.CODE_UNAUTHENTICATED, "too many failed logins from this address");
        }
        final Role needed = call == Call.KEYS ? Role.READ : Role.ADMIN;
        // Membership comes first and does not depend on the file, so no line can be removed to any caller's gain.
        final Principal member = caller.showsToken() ? null : asMember(caller.certificate());
        final Principal principal = member != null
                ? member
                : caller.showsToken() ? ofToken(caller.token()) : ofCertificate(caller.certificate());
        if (principal == null) {
            final String why = whyUnknown(caller);
            addresses.failed(address);
            log.unauthenticated(why + ", from " + address);
            return new Refused(ReplicaListener.CODE_UNAUTHENTICATED, why);
        }
        if (!principal.grant().includes(needed)) {
            final String why = principal.name() + " may not call " + method;
            log.denied(why);
            return new Refused(ReplicaListener.CODE_PERMISSION_DENIED, why);
        }
        if (call == Call.ADMIN || (call == Call.SCAN && member == null)) {
            log.admin(principal.name(), address.toString(), method);
        } else if (call == Call.SAMPLE) {
            log.adminOnce(principal.name(), address.toString(), method);
        }
        return new Admitted(new GuardedNode(node, principal, address.toString(), log));
    }

    private static String whyUnknown(final Caller caller) {
        if (caller.showsToken()) {
            return "the token is not valid";
        }
        final String name = caller.certificate().name();
        return name == null
                ? "a token is needed, or a certificate with a URI or DNS name"
                : name + " is not known to this node";
    }

    private @Nullable Principal ofToken(final @Nullable String token) {
        return token == null ? null : file.ofToken(token);
    }

    private @Nullable Principal ofCertificate(final PeerIdentity peer) {
        return peer.name() == null ? null : file.ofCertificate(peer.name());
    }

    /** The caller as a member, or null. */
    private @Nullable Principal asMember(final PeerIdentity peer) {
        final boolean hasOwnNames = peer.equals(self.get());
        final MemberPrincipal member = new MemberPrincipal(
                host -> hasOwnNames ? peer.covers(host) : peer.belongsTo(host), ring, loadOfMembers);
        return member.isMember() ? member : null;
    }
}

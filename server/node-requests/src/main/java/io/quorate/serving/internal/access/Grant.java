package io.quorate.serving.internal.access;

import io.quorate.transport.ReplicaRequest;
import java.nio.ByteBuffer;

/**
 * A role, and the start of the keys that it is for.
 *
 * <p><b>Threads.</b> Immutable. <b>Allocation.</b> Checks allocate nothing.
 */
public final class Grant {
    static final Grant NONE = new Grant(Role.NONE, new byte[0]);

    private final Role role;
    private final byte[] prefix;
    private final boolean mayList;

    public Grant(final Role role, final byte[] prefix) {
        this(role, prefix, false);
    }

    /** Listing is a permission of its own, since names such as session IDs are secrets. */
    Grant(final Role role, final byte[] prefix, final boolean mayList) {
        this.mayList = mayList || role == Role.ADMIN;
        this.role = role;
        this.prefix = prefix.clone();
    }

    /** The least role for a request, whatever its key. */
    static Role needed(final ReplicaRequest request) {
        return switch (request.kind()) {
            case ReplicaRequest.READ,
                    ReplicaRequest.READ_VERSION,
                    ReplicaRequest.RING_STATE,
                    ReplicaRequest.CHANGES,
                    ReplicaRequest.SCAN -> Role.READ;
            case ReplicaRequest.READ_PAIR -> ReplicaRequest.mayWrite(request) ? Role.WRITE : Role.READ;
            case ReplicaRequest.STORE,
                    ReplicaRequest.REPAIR,
                    ReplicaRequest.PREPARE,
                    ReplicaRequest.ACCEPT,
                    ReplicaRequest.QUEUED_PREPARE,
                    ReplicaRequest.WITHDRAW ->
                (request.flags() & ReplicaRequest.FLAG_PURGE) == 0 ? Role.WRITE : Role.ADMIN;
            default -> Role.ADMIN;
        };
    }

    boolean includes(final Role needed) {
        return role.compareTo(needed) >= 0;
    }

    boolean allows(final ReplicaRequest request) {
        return includes(needed(request)) && covers(request) && (mayList || request.kind() != ReplicaRequest.SCAN);
    }

    /** Whether the key starts as it must. The ring has no key, and is for everyone with a role. */
    boolean covers(final ReplicaRequest request) {
        if (prefix.length == 0 || request.kind() == ReplicaRequest.RING_STATE) {
            return true;
        }
        if (request.keyLength() < prefix.length) {
            return false;
        }
        final ByteBuffer bytes = request.bytes();
        final int offset = request.keyOffset();
        for (int i = 0; i < prefix.length; i++) {
            if (bytes.get(offset + i) != prefix[i]) {
                return false;
            }
        }
        return true;
    }
}

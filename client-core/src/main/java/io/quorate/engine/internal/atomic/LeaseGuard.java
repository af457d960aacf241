package io.quorate.engine.internal.atomic;

import io.quorate.error.ErrorDetails;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import io.quorate.quorum.internal.atomic.Change;
import io.quorate.quorum.internal.atomic.Changes;
import io.quorate.quorum.internal.atomic.Entry;
import io.quorate.transport.internal.fields.LeaseShape;
import io.quorate.validation.internal.KeyText;
import org.jspecify.annotations.Nullable;

/** Keeps ordinary writes and leases apart: only a lease's own calls change it, and no other call writes what would be taken for one. */
public final class LeaseGuard {

    /** An operator's delete of a lease. It leaves any other value alone. */
    public static final Change BREAK =
            Changes.as(Change.Kind.CONDITIONAL, present -> isLease(present) ? Change.Edit.DELETE : null);

    private LeaseGuard() {}

    /** Null if an ordinary change may make this edit. A set replaces even a lease, as it does where it skips the read. */
    @SuppressWarnings("ReferenceEquality") // a constant
    static @Nullable QuorateException refusalOf(
            final byte[] key, final Change change, final @Nullable Entry present, final Change.Edit edit) {
        if (isLease(present) && change != BREAK && !change.kind().isSet()) {
            return new ValidationException(
                    "atomic key \"" + KeyText.of(key)
                            + "\" is a lease, which only its holder may change: use another key,"
                            + " or wait for its release. An operator can end it by 'quorate atomic delete --break-lease'",
                    ErrorDetails.PERMANENT);
        }
        final byte[] value = edit.value();
        return value == null ? null : refusalOf(key, value);
    }

    /** Null if an ordinary change may write this value. One in the form of a lease could not be deleted, and no scan would show it. */
    public static @Nullable QuorateException refusalOf(final byte[] key, final byte[] value) {
        return LeaseValue.hasFormOfLease(value)
                ? new ValidationException(
                        "the value for atomic key \"" + KeyText.of(key) + "\" has the form of a lease, \""
                                + LeaseShape.START + "...\" with an ID at its end: put any other text before it",
                        ErrorDetails.PERMANENT)
                : null;
    }

    public static boolean isLease(final @Nullable Entry entry) {
        return entry != null && LeaseValue.isLease(entry.value(), entry.expiresAtMs());
    }
}

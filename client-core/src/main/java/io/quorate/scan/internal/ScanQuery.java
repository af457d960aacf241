package io.quorate.scan.internal;

import io.quorate.transport.internal.fields.PageTerms;
import io.quorate.validation.internal.KeyText;

/**
 * What a scan looks for.
 *
 * @param wants as in {@link PageTerms}
 * @param timeoutNs of each step
 * @param showsLeases true only for operators, since a job that rewrites or deletes what it finds must not meet a lease
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record ScanQuery(byte[] prefix, int wants, long timeoutNs, boolean showsLeases) {
    public ScanQuery(final byte[] prefix, final int wants, final long timeoutNs) {
        this(prefix, wants, timeoutNs, false);
    }

    boolean wantsValues() {
        return (wants & PageTerms.VALUES) != 0;
    }

    @Override
    public String toString() {
        return prefix.length == 0 ? "the scan of all keys" : "the scan of prefix \"" + KeyText.of(prefix) + "\"";
    }
}

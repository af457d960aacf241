package io.quorate.cli.internal.top;

import io.quorate.cli.internal.data.SafeText;
import io.quorate.ring.internal.CellNames;
import io.quorate.serving.internal.traffic.TrafficSample.Call;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A key or a prefix.
 *
 * @param chars one for each byte
 * @param isAtomic whether it is an atomic key; a prefix covers both kinds
 * @param isCut whether only the start of the key is known
 */
record Subject(String chars, boolean isAtomic, boolean isCut) {
    private static final int MAX_PREFIXES = 4;

    static Subject of(final Call call) {
        return new Subject(
                new String(call.key(), StandardCharsets.ISO_8859_1), call.use().isAtomic(), call.isKeyCut());
    }

    /** A transactional key has its own name here, not that of its cell. */
    byte[] bytes() {
        final byte[] name = chars.getBytes(StandardCharsets.ISO_8859_1);
        return isAtomic ? CellNames.keyOf(name) : name;
    }

    boolean isTransactional() {
        return isAtomic && CellNames.isCell(chars.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** With a remark unless it is a plain key. */
    String textWithKind() {
        return isAtomic && !isTransactional() ? text() + "  (atomic)" : text();
    }

    /** Its first prefixes, each of which ends with a slash or a colon. */
    List<Subject> prefixes() {
        final List<Subject> prefixes = new ArrayList<>(MAX_PREFIXES);
        for (int i = 0; i < chars.length() && prefixes.size() < MAX_PREFIXES; i++) {
            if (chars.charAt(i) == '/' || chars.charAt(i) == ':') {
                prefixes.add(new Subject(chars.substring(0, i + 1), false, false));
            }
        }
        return prefixes;
    }

    /** Safe for a terminal. */
    String text() {
        return SafeText.escaped(bytes()) + (isCut ? "..." : "") + (isTransactional() ? "  (transactional)" : "");
    }
}

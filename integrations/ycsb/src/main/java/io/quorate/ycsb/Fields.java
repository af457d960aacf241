package io.quorate.ycsb;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The stored form of a record: the byte 1, then the name and value of each field, both after a length of 4 bytes. */
final class Fields {

    private static final byte FORMAT = 1;
    private static final String FOREIGN =
            "a key holds no YCSB record of format 1: load another table, with -p table=NAME";

    private Fields() {}

    static byte[] encode(final Map<String, byte[]> fields) {
        final List<byte[]> parts = new ArrayList<>();
        fields.forEach((name, value) -> Collections.addAll(parts, name.getBytes(StandardCharsets.UTF_8), value));
        final int size =
                parts.stream().mapToInt(part -> Integer.BYTES + part.length).sum();
        final ByteBuffer out = ByteBuffer.allocate(1 + size).put(FORMAT);
        parts.forEach(part -> out.putInt(part.length).put(part));
        return out.array();
    }

    static Map<String, byte[]> decode(final byte[] record) {
        final ByteBuffer in = ByteBuffer.wrap(record);
        if (!in.hasRemaining() || in.get() != FORMAT) {
            throw new IllegalArgumentException(FOREIGN);
        }
        final Map<String, byte[]> fields = new HashMap<>();
        while (in.hasRemaining()) {
            fields.put(new String(next(in), StandardCharsets.UTF_8), next(in));
        }
        return fields;
    }

    static byte[] merge(final byte[] record, final Map<String, byte[]> changed) {
        final Map<String, byte[]> fields = decode(record);
        fields.putAll(changed);
        return encode(fields);
    }

    private static byte[] next(final ByteBuffer in) {
        final int length = in.remaining() < Integer.BYTES ? -1 : in.getInt();
        if (length < 0 || length > in.remaining()) {
            throw new IllegalArgumentException(FOREIGN);
        }
        final byte[] part = new byte[length];
        in.get(part);
        return part;
    }
}

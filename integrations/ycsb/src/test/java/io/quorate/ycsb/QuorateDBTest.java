package io.quorate.ycsb;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.DBException;
import site.ycsb.Status;
import site.ycsb.StringByteIterator;

class QuorateDBTest {

    private static final String EMBEDDED = "quorate+embedded://?timeout=60s";

    @Test
    void shouldKeepEveryFieldWhenThreadsUpdateOneRecord() throws DBException {
        final DB loader = open(EMBEDDED);
        final DB db = open(EMBEDDED);
        assertEquals(Status.OK, loader.insert("t", "k", field("first")));
        loader.cleanup();

        IntStream.range(0, 50).parallel().forEach(i -> assertEquals(Status.OK, db.update("t", "k", field("f" + i))));

        final Map<String, ByteIterator> read = new HashMap<>();
        assertEquals(Status.OK, db.read("t", "k", Set.of("f7"), read));
        assertEquals(Map.of("f7", "of f7"), StringByteIterator.getStringMap(read));
        db.read("t", "k", null, read);
        assertEquals(51, read.size());
        assertEquals(Status.OK, db.delete("t", "k"));
        assertEquals(Status.NOT_FOUND, db.update("t", "k", field("late")));
        assertEquals(Status.NOT_FOUND, db.read("t", "k", null, read));
        assertEquals(Status.BAD_REQUEST, db.delete("t", "k".repeat(300)));
        assertEquals(Status.NOT_IMPLEMENTED, db.scan("t", "k", 1, null, null));
        db.cleanup();
        assertEquals(Status.ERROR, db.delete("t", "k"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no URL"})
    void shouldNameThePropertyWhenItIsWrong(final String url) {
        assertTrue(assertThrows(DBException.class, () -> open(url)).getMessage().startsWith("quorate.url "));
    }

    @Test
    void shouldWriteFixedBytesAndRefuseOthersWhenTheFormatIsOne() {
        assertEquals("0100000001610000000107", HexFormat.of().formatHex(Fields.encode(Map.of("a", new byte[] {7}))));
        for (final String foreign : List.of("", "02", "0100", "017fffffff")) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> Fields.decode(HexFormat.of().parseHex(foreign)));
        }
    }

    private static Map<String, ByteIterator> field(final String name) {
        return Map.of(name, new StringByteIterator("of " + name));
    }

    private static DB open(final String url) throws DBException {
        final DB db = new QuorateDB();
        db.getProperties().setProperty("quorate.url", url);
        db.init();
        return db;
    }
}

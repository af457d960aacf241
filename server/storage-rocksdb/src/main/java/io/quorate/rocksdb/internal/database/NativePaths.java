package io.quorate.rocksdb.internal.database;

import io.quorate.node.internal.StoreRefusedException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/** RocksDB gets a path in JNI's modified UTF-8. With an emoji, or with an accent in another locale, that names another file than Java means. */
public final class NativePaths {
    private static final Charset OF_FILE_NAMES = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));

    private NativePaths() {}

    public static boolean isFoundByRocksDb(final Path path) {
        final String text = path.toString();
        return text.codePoints().allMatch(Character::isBmpCodePoint)
                && Arrays.equals(text.getBytes(OF_FILE_NAMES), text.getBytes(StandardCharsets.UTF_8));
    }

    public static void requireWritable(final Path path) throws StoreRefusedException {
        if (!isFoundByRocksDb(path)) {
            throw new StoreRefusedException("RocksDB cannot write to " + path + ", because of a character in that path,"
                    + " such as an emoji: rename the directory, or name it by a symbolic link with a plain path");
        }
    }
}

package io.quorate.load.internal.workload;

import io.quorate.internal.files.Excerpt;
import io.quorate.load.internal.file.Lines;
import io.quorate.load.internal.file.SavedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/** Keys as a file names them: one index per line, as {@link TraceLine} reads it. */
final class TraceFile {
    static final String FIX = "write one key index per line, from 0 to the number of keys, exclusive";

    private static final int MAX_KEYS = 100_000_000;
    private static final int MAX_MEBIBYTES = 2_048;
    private static final int LONGEST_LINE = 4_096;
    private static final int LONGEST_SHOWN = 40;
    private static final int PARTS_OF_HEAP = 3;

    /** Keys are kept in blocks, because one array would need twice its memory while it grows. */
    private static final int BLOCK_KEYS = 1 << 12;

    private final SpecText spec;
    private final List<int[]> blocks = new ArrayList<>();
    private int count;
    private int highest = -1;
    private long lineOfHighest;

    private TraceFile(final SpecText spec) {
        this.spec = spec;
    }

    static TraceFile read(final SpecText spec, final String file) {
        return read(spec, file, Runtime.getRuntime().maxMemory());
    }

    static TraceFile read(final SpecText spec, final String file, final long heapBytes) {
        if (file.isEmpty()) {
            throw spec.wrong("no file is named");
        }
        final Path path;
        try {
            path = Path.of(file);
        } catch (final IllegalArgumentException e) {
            throw spec.wrong(String.valueOf(e.getMessage()));
        }
        final TraceFile trace = new TraceFile(spec);
        try (Lines lines = Lines.open(path, LONGEST_LINE, MAX_MEBIBYTES)) {
            trace.read(lines, Math.min(MAX_KEYS, heapBytes / PARTS_OF_HEAP / Integer.BYTES));
        } catch (final NoSuchFileException e) {
            throw spec.wrong("there is no such file");
        } catch (final AccessDeniedException e) {
            throw spec.wrong("this user may not read the file");
        } catch (final IOException e) {
            throw spec.wrong("the file cannot be read: " + e.getMessage());
        }
        return trace;
    }

    private void read(final Lines lines, final long maxKeys) throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            final int key = TraceLine.key(line);
            if (key >= 0) {
                if (count == maxKeys) {
                    throw tooMany();
                }
                add(key, lines.number());
            } else if (key == TraceLine.WRONG || (key == TraceLine.HEADING && count > 0)) {
                if (!SavedText.isText(line)) {
                    throw spec.wrong("line " + lines.number() + " " + SavedText.NO_TEXT);
                }
                throw spec.wrong("line " + lines.number() + ", \"" + Excerpt.of(line.strip(), LONGEST_SHOWN)
                        + "\", is not a whole number of 0 to " + Integer.MAX_VALUE);
            }
        }
        if (count == 0) {
            throw spec.wrong(lines.number() == 0 ? "the file is empty" : "the file has no line with a number");
        }
    }

    private IllegalArgumentException tooMany() {
        final String fix = count == MAX_KEYS
                ? "shorten it"
                : "that fills a third of the Java heap, so shorten it, or raise -Xmx in QUORATE_JAVA_OPTS";
        return new SpecText(spec.option(), spec.text(), fix).wrong("the file has more than " + count + " keys");
    }

    private void add(final int key, final long line) {
        if (count % BLOCK_KEYS == 0) {
            blocks.add(new int[BLOCK_KEYS]);
        }
        blocks.get(count / BLOCK_KEYS)[count % BLOCK_KEYS] = key;
        count++;
        if (key > highest) {
            highest = key;
            lineOfHighest = line;
        }
    }

    /** SHA-256 of the keys, four bytes each, so that it does not depend on how the file was saved. */
    String digest() {
        final MessageDigest digest;
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
        final ByteBuffer bytes = ByteBuffer.allocate(BLOCK_KEYS * Integer.BYTES);
        for (int i = 0; i < blocks.size(); i++) {
            bytes.asIntBuffer().put(blocks.get(i));
            digest.update(bytes.array(), 0, Math.min(BLOCK_KEYS, count - i * BLOCK_KEYS) * Integer.BYTES);
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    KeyPicker picker(final int keyCount) {
        if (highest >= keyCount) {
            throw spec.wrong("line " + lineOfHighest + ", " + highest + ", must be less than keys=" + keyCount);
        }
        final int[][] keys = blocks.toArray(int[][]::new);
        final int length = count;
        return (index, bits, existing) -> {
            final int place = (int) (index % length);
            return keys[place / BLOCK_KEYS][place % BLOCK_KEYS];
        };
    }
}

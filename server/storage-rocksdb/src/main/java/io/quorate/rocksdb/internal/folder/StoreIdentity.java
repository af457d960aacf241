package io.quorate.rocksdb.internal.folder;

import io.quorate.node.NodeConfig;
import io.quorate.node.StoreFacts;
import io.quorate.node.internal.StoreOrigin;
import io.quorate.node.internal.StoreRefusedException;
import io.quorate.rocksdb.internal.database.DiskWork;
import io.quorate.rocksdb.internal.database.Folders;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Whose store a folder is, and what it remembers beside its keys: one small text file, which is always replaced as a whole.
 *
 * <p>It lies beside the database, so that a node can refuse a folder before it opens, and changes, anything in it. Thread-safe.
 */
public final class StoreIdentity implements StoreFacts {
    public static final String FILE = "store.properties";

    private static final int FIRST_FORMAT = 1;

    /** The same, once it has records of atomic keys. Older releases would not find these, so they must refuse it. */
    private static final int FORMAT = 2;

    private static final String HEADING =
            "# The store of a Quorate node. Do not edit: the last line protects the others.";
    private static final String FORMAT_KEY = "format";
    private static final String MEMBER = "member";
    private static final String HASH = "hash";
    private static final String STORE = "store";
    private static final String BOOTS = "boots";
    private static final String ALWAYS_SYNCED = "always-synced";
    private static final String GRACE = "shortest-tombstone-grace-ms";
    private static final String FACT = "fact.";
    /** Stored as a fact, because earlier releases would copy any other line into later backups. */
    private static final String BACKUP_TIME = FACT + "backup-time-ms";

    /** The last start that knew all names to be checked. Earlier releases count starts without it. */
    private static final String NAMES_CHECKED = FACT + "names-checked";

    private static final String PROGRESS = FACT + "reached";

    private static final String CHECKSUM = "checksum=";
    private static final Pattern FACT_NAME = Pattern.compile("[A-Za-z0-9.-]{1,100}");

    private final Path folder;
    private final @Nullable UUID store;
    private final Map<String, String> lines;
    private @Nullable FolderWatch watch;
    private DiskWork writes = new DiskWork("an unwatched write");
    private boolean hasUnreadNames;

    private StoreIdentity(final Path folder, final Map<String, String> lines) {
        this.folder = folder;
        this.lines = lines;
        final String uuid = lines.get(STORE);
        this.store = uuid == null ? null : UUID.fromString(uuid);
    }

    /** Writes the identity of a store that is about to be created. */
    static StoreIdentity create(final Path folder, final String member, final String hash, final UUID store)
            throws IOException {
        final Map<String, String> lines = new TreeMap<>();
        lines.put(FORMAT_KEY, Integer.toString(FIRST_FORMAT));
        lines.put(MEMBER, member);
        lines.put(HASH, hash);
        lines.put(STORE, store.toString());
        lines.put(BOOTS, "0");
        final StoreIdentity created = new StoreIdentity(folder, lines);
        created.write();
        return created;
    }

    /**
     * Writes the identity of a backup, which has no UUID yet.
     *
     * @param facts all the facts that it gets
     * @param timeMs when its store had this data, in milliseconds since 1970; empty if nobody knows
     * @param sequence the number of a change that it has
     */
    public synchronized void writeCopy(
            final Path target, final Map<String, String> facts, final OptionalLong timeMs, final long sequence)
            throws IOException {
        final Map<String, String> copied = new TreeMap<>(lines);
        copied.keySet().removeIf(key -> key.startsWith(FACT));
        facts.forEach((name, value) -> copied.put(FACT + name, value));
        timeMs.ifPresent(ms -> copied.put(BACKUP_TIME, Long.toString(ms)));
        copied.put(PROGRESS, new Progress(0, sequence, true).text());
        copied.remove(STORE);
        copied.put(BOOTS, "0");
        new StoreIdentity(target, copied).write();
    }

    /** The identity that a backup has from its first start on; not written yet. */
    synchronized StoreIdentity withStore(final UUID drawn) {
        final Map<String, String> named = new TreeMap<>(lines);
        named.put(STORE, drawn.toString());
        // The backup of an earlier release does not say that it is one.
        StoreOrigin.factsOfBackup(this).forEach((name, value) -> named.putIfAbsent(FACT + name, value));
        return new StoreIdentity(folder, named);
    }

    /** Reads the identity of a folder; null if it has none. */
    static @Nullable StoreIdentity read(final Path folder) throws IOException {
        final Path file = folder.resolve(FILE);
        if (!Files.exists(file)) {
            return null;
        }
        // Bytes that are no UTF-8 fail the checksum.
        final String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        final int last = text.lastIndexOf(CHECKSUM);
        final Map<String, String> lines = new TreeMap<>();
        text.substring(0, Math.max(0, last))
                .lines()
                .filter(line -> !line.startsWith("#") && line.indexOf('=') > 0)
                .forEach(
                        line -> lines.put(line.substring(0, line.indexOf('=')), line.substring(line.indexOf('=') + 1)));
        // First, since a later version may protect its lines in another way.
        final String format = lines.get(FORMAT_KEY);
        if (format != null
                && !format.equals(Integer.toString(FIRST_FORMAT))
                && !format.equals(Integer.toString(FORMAT))) {
            throw new StoreRefusedException(folder + " has format " + format + ", this version of Quorate reads format "
                    + FORMAT + ": start the version that wrote it, or a later one");
        }
        if (last < 0 || !text.substring(last).strip().equals(CHECKSUM + checksum(text.substring(0, last)))) {
            throw new StoreRefusedException(
                    file + " is damaged or was edited: restore a backup, or start with an empty directory");
        }
        return new StoreIdentity(folder, lines);
    }

    String member() {
        return line(MEMBER);
    }

    /** {@return the hash by which the keys are ordered} */
    String hash() {
        return line(HASH);
    }

    /** Whether this is a backup that no node has started from. */
    boolean isBackup() {
        return store == null;
    }

    /** {@return when the store of a backup had its data, in milliseconds since 1970; empty if it does not say, or a node has changed it} */
    public OptionalLong backupTimeMs() {
        return isBackup() || StoreOrigin.of(this).isUnchangedBackup() ? number(BACKUP_TIME) : OptionalLong.empty();
    }

    /** {@return the shortest time for which a node has kept the tombstones of this store, in milliseconds; empty if none has said} */
    OptionalLong shortestGraceMs() {
        return number(GRACE);
    }

    /** Notes how long this start keeps tombstones. It is written with the count of starts. */
    synchronized void noteGrace(final long graceMs) {
        if (graceMs < shortestGraceMs().orElse(NodeConfig.KEEP_TOMBSTONES)) {
            lines.put(GRACE, Long.toString(graceMs));
        }
    }

    private OptionalLong number(final String key) {
        final String text = line(key);
        return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
    }

    /** From now on, writes nothing once the folder is another one: a backup that was put in its place would pass for this store. */
    public synchronized void guardBy(final FolderWatch newWatch, final DiskWork watchedWrites) {
        watch = newWatch;
        writes = watchedWrites;
    }

    /** Whether no node was ever started here, so that nothing can be lost. */
    boolean isUnborn() {
        return store != null && bootCount() == 0;
    }

    public UUID store() {
        return Objects.requireNonNull(store, "a backup has no UUID");
    }

    /** Whether the last start was in the mode that syncs every store. */
    synchronized boolean wasAlwaysSynced() {
        return Boolean.parseBoolean(line(ALWAYS_SYNCED));
    }

    @Override
    public synchronized long bootCount() {
        return Long.parseLong(line(BOOTS));
    }

    public synchronized boolean allowsAtomicRecords() {
        return Integer.toString(FORMAT).equals(line(FORMAT_KEY));
    }

    /** Raises the format for records of atomic keys. When this returns, it is durable. */
    public synchronized void allowAtomicRecords() throws IOException {
        final String before = lines.put(FORMAT_KEY, Integer.toString(FORMAT));
        if (!Integer.toString(FORMAT).equals(before)) {
            try {
                write();
            } catch (final IOException e) {
                lines.put(FORMAT_KEY, Integer.toString(FIRST_FORMAT));
                throw e;
            }
        }
    }

    synchronized boolean areNamesChecked() {
        return line(NAMES_CHECKED).equals(line(BOOTS));
    }

    /** Makes the next start look for {@link ReservedKeys} again. */
    synchronized void noteUnreadNames() {
        hasUnreadNames = true;
    }

    /** Counts a start. When this returns, the new count is durable. */
    synchronized void countBoot(final long count, final long sequence, final boolean alwaysSyncs) throws IOException {
        lines.put(BOOTS, Long.toString(count));
        if (!hasUnreadNames) {
            lines.put(NAMES_CHECKED, Long.toString(count));
        }
        lines.put(ALWAYS_SYNCED, Boolean.toString(alwaysSyncs));
        noteProgress(sequence, false);
    }

    Progress progress() {
        final String text = line(PROGRESS);
        return text.isEmpty() ? Progress.UNKNOWN : Progress.parse(text);
    }

    /** Remembers how far the database has come, which must be durable there. When this returns, it is durable here too. */
    public synchronized void noteProgress(final long sequence, final boolean isFinal) throws IOException {
        lines.put(PROGRESS, new Progress(bootCount(), sequence, isFinal).text());
        write();
    }

    @Override
    public synchronized @Nullable String recall(final String name) {
        return lines.get(FACT + name);
    }

    @Override
    public synchronized void remember(final String name, final @Nullable String value) {
        if (!FACT_NAME.matcher(name).matches()
                || (value != null && value.lines().count() > 1)) {
            throw new IllegalArgumentException(
                    "fact " + name + " must have a name of letters, digits, '.' and '-', and one line of text");
        }
        final String before = value == null ? lines.remove(FACT + name) : lines.put(FACT + name, value);
        try {
            write();
        } catch (final IOException e) {
            // The file may still have the old content, so undo the change in memory.
            if (before == null) {
                lines.remove(FACT + name);
            } else {
                lines.put(FACT + name, before);
            }
            throw new UncheckedIOException("the store cannot remember " + name, e);
        }
    }

    private synchronized void write() throws IOException {
        writes.begin();
        try {
            replaceFile();
        } finally {
            writes.end();
        }
    }

    /** Writes a new file, syncs it, puts it in place of the old one, and syncs the folder. After a crash there is the one or the other. */
    private void replaceFile() throws IOException {
        final String lost = watch == null ? null : watch.problem();
        if (lost != null) {
            throw new IOException(lost);
        }
        final StringBuilder text = new StringBuilder(HEADING).append('\n');
        lines.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
        final String sum = checksum(text.toString());
        text.append(CHECKSUM).append(sum).append('\n');
        final Path next = folder.resolve(FILE + ".next");
        try (FileChannel file = FileChannel.open(
                next, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            OwnerOnly.restrictFile(next);
            final ByteBuffer bytes = StandardCharsets.UTF_8.encode(text.toString());
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            file.force(true);
        }
        Files.move(next, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        Folders.sync(folder);
    }

    private synchronized String line(final String key) {
        return lines.getOrDefault(key, "");
    }

    private static String checksum(final String text) {
        final CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}

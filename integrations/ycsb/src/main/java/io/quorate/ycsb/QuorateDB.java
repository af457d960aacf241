package io.quorate.ycsb;

import io.quorate.AtomicKeys;
import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.error.ValidationException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Vector;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import site.ycsb.ByteArrayByteIterator;
import site.ycsb.ByteIterator;
import site.ycsb.DB;
import site.ycsb.DBException;
import site.ycsb.Status;

/**
 * YCSB's access to the cluster that the property {@code quorate.url} names. A record is the atomic key {@code TABLE/KEY},
 * so concurrent updates of different fields keep each other. Scans are not implemented.
 *
 * <p><b>Threads.</b> YCSB makes an instance for each thread. Those with the same URL share one client. Calls block.
 *
 * <p><b>Errors.</b> A failed operation is not repeated, even if it is in doubt. Each instance logs its first failure.
 */
public final class QuorateDB extends DB {

    private static final Logger LOG = LoggerFactory.getLogger(QuorateDB.class);
    private static final List<QuorateDB> OPEN = new ArrayList<>();

    private String url = "";
    private @Nullable QuorateClient client;
    private boolean hasFailed;

    /** Creates a binding that is not connected yet. */
    public QuorateDB() {}

    @Override
    public void init() throws DBException {
        url = getProperties().getProperty("quorate.url", "");
        if (url.isBlank()) {
            throw new DBException("quorate.url is not set: add -p quorate.url=quorate://127.0.0.1:7001");
        }
        synchronized (OPEN) {
            try {
                client = sharedClient().orElseGet(() -> QuorateClient.connect(url));
            } catch (final QuorateException | IllegalArgumentException e) {
                throw new DBException("quorate.url cannot be used: " + e.getMessage(), e);
            }
            OPEN.add(this);
        }
    }

    @Override
    public void cleanup() {
        synchronized (OPEN) {
            if (OPEN.remove(this) && sharedClient().isEmpty()) {
                Objects.requireNonNull(client).close();
            }
        }
    }

    private Optional<QuorateClient> sharedClient() {
        return OPEN.stream().filter(other -> other.url.equals(url)).findAny().map(other -> other.client);
    }

    @Override
    public Status read(
            final String table,
            final String key,
            final @Nullable Set<String> fields,
            final Map<String, ByteIterator> result) {
        return statusOf(keys -> {
            final byte[] record = keys.get(keyOf(table, key)).bytes();
            if (record != null) {
                Fields.decode(record).forEach((name, value) -> {
                    if (fields == null || fields.contains(name)) {
                        result.put(name, new ByteArrayByteIterator(value));
                    }
                });
            }
            return record != null;
        });
    }

    @Override
    public Status insert(final String table, final String key, final Map<String, ByteIterator> values) {
        return statusOf(keys ->
                keys.put(keyOf(table, key), Fields.encode(drain(values))).applied());
    }

    @Override
    public Status update(final String table, final String key, final Map<String, ByteIterator> values) {
        // The function may run several times, and an iterator can be read once.
        final Map<String, byte[]> changed = drain(values);
        return statusOf(
                keys -> keys.update(keyOf(table, key), record -> record == null ? null : Fields.merge(record, changed))
                        .applied());
    }

    @Override
    public Status delete(final String table, final String key) {
        return statusOf(keys -> keys.delete(keyOf(table, key)).applied());
    }

    @Override
    @SuppressWarnings("NonApiType") // YCSB's signature
    public Status scan(
            final String table,
            final String firstKey,
            final int count,
            final @Nullable Set<String> fields,
            final Vector<HashMap<String, ByteIterator>> result) {
        return Status.NOT_IMPLEMENTED;
    }

    private Status statusOf(final Predicate<AtomicKeys> findsRecord) {
        try {
            return findsRecord.test(
                            Objects.requireNonNull(client, "call init first").atomic())
                    ? Status.OK
                    : Status.NOT_FOUND;
        } catch (final QuorateException | IllegalArgumentException e) {
            if (!hasFailed) {
                hasFailed = true;
                LOG.warn("the first failure of this thread: {}", e.getMessage());
            }
            return e instanceof ValidationException ? Status.BAD_REQUEST : Status.ERROR;
        }
    }

    private static byte[] keyOf(final String table, final String key) {
        return (table + "/" + key).getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, byte[]> drain(final Map<String, ByteIterator> values) {
        final Map<String, byte[]> fields = new HashMap<>();
        values.forEach((name, value) -> fields.put(name, value.toArray()));
        return fields;
    }
}

package io.quorate.transport.redis.internal;

import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.validation.internal.KeyText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;

/** Finds plain keys that a release without atomic keys has stored under the names of their records. */
final class ReservedNames {

    private ReservedNames() {}

    /** Refuses servers that have such a key, which rounds and sweeps would overwrite once atomic keys are on. */
    static void requireUnused(final List<Server> servers, final Facts facts, final RedisTransportOptions options)
            throws IOException, InterruptedException {
        if (AtomicVote.isInUse(servers)) {
            return;
        }
        final byte[] prefix = Objects.requireNonNullElse(facts.keyPrefix(), options.keyPrefix())
                .getBytes(StandardCharsets.US_ASCII);
        for (final Server server : servers) {
            String cursor = StoreFiller.FIRST_PAGE;
            do {
                final StoreFiller.Page page = read(server, cursor, prefix);
                final ByteBuffer found = page.records();
                if (found.hasRemaining()) {
                    final byte[] key = new byte[found.getInt() - prefix.length];
                    found.get(found.position() + prefix.length, key);
                    server.refuseIf("it has the key " + KeyText.of(key) + " (--key-hex "
                            + HexFormat.of().formatHex(key)
                            + "), whose last 8 bytes are now reserved for atomic keys: with the release that wrote it, copy it"
                            + " to another name, and delete it with a --write-quorum of all replicas");
                }
                cursor = page.cursor();
            } while (!cursor.equals(StoreFiller.FIRST_PAGE));
        }
    }

    private static StoreFiller.Page read(final Server server, final String cursor, final byte[] prefix)
            throws IOException, InterruptedException {
        final byte[] store = server.marker().requireStore().bytes();
        return server.link()
                .ask(
                        writer -> {
                            MarkerCommands.arguments(Script.STATES.callOnMarker(writer), store)
                                    .text(cursor);
                            MarkerCommands.arguments(writer, RecordNames.ATOMIC.pattern(prefix))
                                    .number(1);
                        },
                        StoreFiller.Page::read);
    }
}

package io.quorate.cli.internal.data;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import io.quorate.ring.internal.CellNames;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What to tell a user who has found nothing, perhaps by a habit from another tool. */
public final class Hints {

    private static final Pattern WILDCARD = Pattern.compile("\\.\\*|[*?\\[]|%$");

    private Hints() {}

    /** Empty, or a remark to append. */
    static String onPrefix(final String prefix) {
        final Matcher wildcard = WILDCARD.matcher(prefix);
        if (!wildcard.find()) {
            return "";
        }
        return "; a prefix is no pattern, and no key begins with " + quoted(prefix) + ": "
                + (wildcard.start() == 0
                        ? "'quorate keys' without a prefix lists all"
                        : "try " + quoted(prefix.substring(0, wildcard.start())));
    }

    /** {@return a remark on a key that has no value; empty if there is none} */
    public static Optional<String> onAbsent(
            final QuorateClient client, final Item.Kind kind, final byte[] key, final String command) {
        try {
            return onOtherKind(client, kind, key, command).or(() -> onPattern(key));
        } catch (final QuorateException e) {
            // A hint fails no command.
            return onPattern(key);
        }
    }

    /** {@return a remark if another key space has a key of this name} Throws if too few replicas answer. */
    public static Optional<String> onOtherKind(
            final QuorateClient client, final Item.Kind kind, final byte[] key, final String command) {
        if (!has(client, kind == Item.Kind.PLAIN ? Item.Kind.ATOMIC : Item.Kind.PLAIN, key)) {
            return has(client, Item.Kind.TRANSACTIONAL, key)
                    ? Optional.of(
                            "only a transactional key has this name: 'quorate export KEY' shows it, and a transaction changes it")
                    : Optional.empty();
        }
        final String ofAtomicKeys = command.equals("watch") ? "watch --atomic" : "atomic " + command;
        return Optional.of(
                kind == Item.Kind.PLAIN
                        ? "only an atomic key has this name: use 'quorate " + ofAtomicKeys + "'"
                        : "only a plain key has this name: use 'quorate " + command + "'");
    }

    /** {@return a remark if the key looks like a pattern} */
    public static Optional<String> onPattern(final byte[] key) {
        return key.length > 0 && key[key.length - 1] == '*'
                ? Optional.of(
                        "a key is no pattern: for all keys that begin alike, use 'quorate keys PREFIX' or 'quorate delete --prefix'")
                : Optional.empty();
    }

    /** Waits for {@link #exists}, and throws if too few replicas answer. */
    static boolean has(final QuorateClient client, final Item.Kind kind, final byte[] key) {
        try {
            return exists(client, kind, key).join();
        } catch (final CompletionException e) {
            throw e.getCause() instanceof QuorateException cause ? cause : e;
        }
    }

    /** False also if it can never be read: a user may have access to only one key space, and old servers have only one. */
    static CompletableFuture<Boolean> exists(final QuorateClient client, final Item.Kind kind, final byte[] key) {
        try {
            final CompletableFuture<Boolean> found = kind != Item.Kind.PLAIN
                    ? client.atomic()
                            .async()
                            .get(kind == Item.Kind.ATOMIC ? key : CellNames.cellOf(key))
                            .thenApply(value -> isUsers(Item.of(key, value)))
                    : client.async().get(key).thenApply(value -> isUsers(Item.of(key, value)));
            return found.exceptionally(error -> {
                if (error.getCause() instanceof QuorateException cause && cause.retryable()) {
                    throw cause;
                }
                return false;
            });
        } catch (final QuorateException e) {
            return CompletableFuture.completedFuture(false);
        }
    }

    private static boolean isUsers(final @Nullable Item item) {
        return item != null && !item.isQueue();
    }

    private static String quoted(final String text) {
        return "'" + SafeText.escaped(text.getBytes(StandardCharsets.UTF_8)) + "'";
    }
}

package io.quorate.load.cli.data;

import io.quorate.QuorateClient;
import io.quorate.error.QuorateException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
        if (exists(client, kind.other(), key)) {
            final String ofAtomicKeys = command.equals("watch") ? "watch --atomic" : "atomic " + command;
            return Optional.of(
                    kind == Item.Kind.PLAIN
                            ? "only an atomic key has this name: use 'quorate " + ofAtomicKeys + "'"
                            : "only a plain key has this name: use 'quorate " + command + "'");
        }
        return key.length > 0 && key[key.length - 1] == '*'
                ? Optional.of(
                        "a key is no pattern: for all keys that begin alike, use 'quorate keys PREFIX' or 'quorate delete --prefix'")
                : Optional.empty();
    }

    /** A hint never fails a command. */
    static boolean exists(final QuorateClient client, final Item.Kind kind, final byte[] key) {
        try {
            final Item item =
                    kind == Item.Kind.ATOMIC ? Item.of(key, client.atomic().get(key)) : Item.of(key, client.get(key));
            return item != null && !item.isQueue();
        } catch (final QuorateException e) {
            return false;
        }
    }

    private static String quoted(final String text) {
        return "'" + SafeText.escaped(text.getBytes(StandardCharsets.UTF_8)) + "'";
    }
}

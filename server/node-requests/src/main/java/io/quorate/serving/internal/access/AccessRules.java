package io.quorate.serving.internal.access;

import io.quorate.internal.files.Excerpt;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The text of an access file. Each line names a principal, its role, and optionally the start of its keys, the hash of its token, and that it may list those keys:
 *
 * <pre>{@code
 * spiffe://acme/orders   write  prefix=orders/  list
 * dashboard.example      read
 * reports                read   token=<SHA-256 of the token, 64 hexadecimal digits>
 * }</pre>
 *
 * <p>A principal with a token has no rights by its certificate. <b>Threads.</b> Immutable.
 */
final class AccessRules {
    private static final String PREFIX = "prefix=";
    private static final String TOKEN = "token=";
    private static final String LIST = "list";
    private static final int HASH_BYTES = 32;
    /** A principal takes about 400 bytes of a node's heap, but a line of the file as little as 7. */
    private static final int MAX_RULES = 50_000;
    /** One more than a rule can have, which is enough to refuse it. */
    private static final int MAX_WORDS = 6;
    /** Spaces other than those between words, and what a screen does not show. The two joiners are part of ordinary words. */
    private static final Pattern ODD_CHARACTER = Pattern.compile("[\\p{Z}\\p{Cc}\\p{Cf}&&[^\\s\\u200C\\u200D]]");

    private static final Pattern QUOTE = Pattern.compile("[\"'`\\u201E\\p{Pi}\\p{Pf}]");
    /** What a script gets that hashes an unset variable. */
    private static final List<String> OF_NOTHING =
            List.of(HexFormat.of().formatHex(sha256("")), HexFormat.of().formatHex(sha256("\n")));

    /** Rights of a certificate's principals, by name. */
    private final Map<String, Grant> certificates = new HashMap<>();

    private final List<TokenRule> tokens = new ArrayList<>();

    /** Who a token is from, and what it allows. */
    record TokenRule(String principal, String hash, Grant grant) {}

    private AccessRules() {}

    /** Reads a file's text. Throws an {@link IllegalArgumentException} that names the line. */
    static AccessRules parse(final String text) {
        final AccessRules rules = new AccessRules();
        final Set<String> hashes = new HashSet<>();
        int number = 0;
        for (final Iterator<String> lines = text.lines().iterator(); lines.hasNext(); ) {
            number++;
            final String rule = lines.next().strip();
            if (rule.isEmpty() || rule.startsWith("#")) {
                continue;
            }
            try {
                refuseOddCharacters(rule);
                rules.add(rule.split("\\s+", MAX_WORDS), hashes);
            } catch (final IllegalArgumentException e) {
                throw new IllegalArgumentException("line " + number + ": " + e.getMessage(), e);
            }
        }
        return rules;
    }

    /** A pasted character of this kind would become part of a name or prefix, and lock its owner out. */
    private static void refuseOddCharacters(final String rule) {
        final Matcher odd = ODD_CHARACTER.matcher(rule);
        if (odd.find()) {
            final int character = odd.group().codePointAt(0);
            throw new IllegalArgumentException(String.format(
                    Locale.ROOT,
                    "column %d has the invisible character U+%04X (%s), which would count as part of a principal or prefix:"
                            + " delete it, or type a space",
                    odd.start() + 1,
                    character,
                    Character.getName(character)));
        }
    }

    private static void refuseQuotes(final String what, final String word) {
        if (QUOTE.matcher(word).lookingAt()) {
            throw new IllegalArgumentException(
                    what + " begins with a quote, which would count as part of it: write it without quotes");
        }
    }

    private static String prefixOf(final String principal, final String prefix) {
        if (prefix.isEmpty()) {
            throw new IllegalArgumentException(
                    "prefix= of " + principal
                            + " is empty: write the start of its keys right after the =, or leave the option out to grant every key");
        }
        refuseQuotes("the prefix of " + principal, prefix);
        if (prefix.endsWith("*")) {
            throw new IllegalArgumentException(
                    "the prefix of " + principal + " ends with *, but a prefix is no pattern: remove the *");
        }
        return prefix;
    }

    private void add(final String[] words, final Set<String> hashes) {
        if (certificates.size() + tokens.size() == MAX_RULES) {
            throw new IllegalArgumentException("a file may have at most " + MAX_RULES
                    + " rules: let the instances of an application share one principal");
        }
        if (words.length < 2) {
            throw new IllegalArgumentException("write a principal and its role, for example: app.example read");
        }
        refuseQuotes("the principal", words[0]);
        final String principal = Excerpt.of(words[0]);
        final Role role = Role.parse(words[1]);
        String prefix = "";
        String hash = "";
        boolean mayList = false;
        for (int i = 2; i < words.length; i++) {
            if (words[i].startsWith(PREFIX) && prefix.isEmpty()) {
                prefix = prefixOf(principal, words[i].substring(PREFIX.length()));
            } else if (words[i].equals(LIST) && !mayList) {
                mayList = true;
            } else if (words[i].startsWith(TOKEN) && hash.isEmpty()) {
                hash = hashOf(words[i].substring(TOKEN.length()));
                if (OF_NOTHING.contains(hash)) {
                    throw new IllegalArgumentException("token= of " + principal
                            + " is the SHA-256 of an empty token, which anybody can send: hash the token itself");
                }
            } else {
                throw new IllegalArgumentException("option " + (i - 1) + " of " + principal
                        + " is neither prefix=... nor token=... nor list, is given twice, or has a space in it");
            }
        }
        if (role == Role.ADMIN && !prefix.isEmpty()) {
            throw new IllegalArgumentException("role admin is for all keys: remove the prefix of " + principal);
        }
        final Grant grant = new Grant(role, prefix.getBytes(StandardCharsets.UTF_8), mayList);
        if (hash.isEmpty()) {
            if (certificates.putIfAbsent(words[0], grant) != null) {
                throw new IllegalArgumentException(principal + " is given twice");
            }
        } else if (hashes.add(hash)) {
            tokens.add(new TokenRule(words[0], hash, grant));
        } else {
            throw new IllegalArgumentException("the token of " + principal + " belongs to somebody else already");
        }
    }

    private static String hashOf(final String digits) {
        if (digits.length() == 2 * HASH_BYTES) {
            try {
                return HexFormat.of().formatHex(HexFormat.of().parseHex(digits));
            } catch (final IllegalArgumentException e) {
                throw notAHash(e);
            }
        }
        throw notAHash(null);
    }

    /** Does not show what was written: it may be the token itself. */
    private static IllegalArgumentException notAHash(final @Nullable Throwable cause) {
        return new IllegalArgumentException(
                "token= needs the SHA-256 of the token, in " + 2 * HASH_BYTES + " hexadecimal digits", cause);
    }

    static byte[] sha256(final String token) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.UTF_8));
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    Map<String, Grant> certificates() {
        return certificates;
    }

    List<TokenRule> tokens() {
        return tokens;
    }
}

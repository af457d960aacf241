package io.quorate.ringsource.etcd.internal;

import io.quorate.etcd.internal.EtcdOptions;
import io.quorate.internal.files.Secrets;
import io.quorate.ring.internal.Seeds;
import io.quorate.url.internal.UrlQuery;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Where a ring is in etcd: {@code //host:port,.../prefix}, with options after a question mark, separated by {@code &}. The port may be left out.
 *
 * <ul>
 * <li>{@code ca=FILE} encrypts, and trusts the certificates in this PEM file; {@code certificate=FILE} and {@code key=FILE} identify this process.
 * <li>{@code tls-ca}, {@code tls-cert} and {@code tls-key} mean the same, and are written as in a client's URL, with escapes.
 * <li>{@code user=NAME} and {@code password-file=FILE} log in.
 * </ul>
 *
 * @param etcd the cluster
 * @param key the key that holds the ring: the prefix, then {@code /ring}
 */
record EtcdAddress(EtcdOptions etcd, String key) {

    private static final List<String> OPTIONS = List.of("ca", "certificate", "key", "user", "password-file");
    private static final Map<String, String> CLIENT_NAMES =
            Map.of("tls-ca", "ca", "tls-cert", "certificate", "tls-key", "key");
    private static final String FORM = "write etcd://host:port,.../prefix";

    /** Throws an {@link IllegalArgumentException} that shows no password, however the address is malformed. */
    static EtcdAddress parse(final String address) {
        try {
            return parseParts(address);
        } catch (final IllegalArgumentException e) {
            final String whole = "etcd:" + address;
            final String shown = Secrets.hide(whole);
            // If the address has a secret, hide the original error: it quotes a part of the address.
            throw shown.equals(whole) ? e : mayHavePassword(shown);
        }
    }

    private static IllegalArgumentException mayHavePassword(final String shown) {
        return new IllegalArgumentException(shown + " is malformed: " + FORM + "?user=NAME&password-file=FILE. The"
                + " password itself has no place in it; the other options are ca=, certificate= and key=");
    }

    private static EtcdAddress parseParts(final String address) {
        final int question = address.indexOf('?');
        final String place = question < 0 ? address : address.substring(0, question);
        final int slash = place.indexOf('/', 2);
        if (!place.startsWith("//") || slash < 0 || slash == place.length() - 1) {
            throw new IllegalArgumentException(
                    "etcd:" + place + " names no servers, or no prefix for its keys: " + FORM);
        }
        final Map<String, String> options = question < 0 ? Map.of() : options(address.substring(question + 1));
        final boolean encrypts = options.containsKey("ca") || options.containsKey("certificate");
        return new EtcdAddress(
                new EtcdOptions(
                        Seeds.check(Seeds.parse(place.substring(2, slash)), EtcdOptions.DEFAULT_PORT),
                        options.get("user"),
                        null,
                        encrypts
                                ? new EtcdOptions.Tls(
                                        file(options.get("ca")),
                                        file(options.get("certificate")),
                                        file(options.get("key")))
                                : null,
                        file(options.get("password-file"))),
                place.substring(slash + 1) + "/ring");
    }

    /** The key that holds the cluster's history: the prefix, then {@code /history}. */
    String historyKey() {
        return beside("history");
    }

    String waitingKey() {
        return beside("waiting");
    }

    private String beside(final String name) {
        return key.substring(0, key.lastIndexOf('/') + 1) + name;
    }

    private static Map<String, String> options(final String text) {
        final Map<String, String> options = new TreeMap<>();
        for (final UrlQuery.Pair pair : UrlQuery.pairs(text)) {
            final String name = CLIENT_NAMES.getOrDefault(pair.name(), pair.name());
            if (!pair.hasValue() || !OPTIONS.contains(name)) {
                throw new IllegalArgumentException("the address of etcd has no option \"" + pair.name() + "\": use "
                        + String.join("=, ", OPTIONS) + "=");
            }
            // Releases take their own options literally, so a % in one of those is part of the value.
            options.put(name, CLIENT_NAMES.containsKey(pair.name()) ? pair.value() : pair.rawValue());
        }
        return options;
    }

    private static @Nullable Path file(final @Nullable String name) {
        return name == null ? null : Path.of(name);
    }

    @Override
    public String toString() {
        return etcd + "/" + key;
    }
}

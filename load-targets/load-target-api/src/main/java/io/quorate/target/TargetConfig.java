package io.quorate.target;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Where a cluster is and how to use it: the parts of a target's URL, and the limits of the load.
 *
 * <p><b>Threads.</b> Immutable. <b>Guarantee.</b> {@link #toString()} shows no password.
 *
 * @param scheme the URL's scheme, lower case
 * @param servers {@code host:port} of each server; IPv6 hosts in brackets
 * @param path the URL's path without its first slash, empty if there is none
 * @param options the options of the URL's query by name, without user, password and TLS options
 * @param user the user name, or null
 * @param password the password, or null
 * @param tls how to encrypt, or null for plaintext
 * @param timeout the deadline of each operation
 * @param connectTimeout the longest that {@link Target#connect} may take
 * @param maxInFlight the most operations in flight at a time
 * @param events receives what the target notices about its servers
 * @param passwordFile the file from whose first line {@code password} was read, or null; a target that reads it again for each login follows a
 *     change of the password
 */
public record TargetConfig(
        String scheme,
        List<String> servers,
        String path,
        Map<String, String> options,
        @Nullable String user,
        @Nullable String password,
        @Nullable Tls tls,
        Duration timeout,
        Duration connectTimeout,
        int maxInFlight,
        TargetEvents events,
        @Nullable Path passwordFile) {

    /**
     * How to encrypt connections.
     *
     * @param ca PEM file with the certificates to trust, or null for the system's
     * @param certificate PEM file with the client's certificate chain, or null
     * @param key PEM file with the client's private key, or null
     */
    public record Tls(
            @Nullable Path ca,
            @Nullable Path certificate,
            @Nullable Path key) {}

    /** Copies the collections. */
    public TargetConfig {
        servers = List.copyOf(servers);
        options = Map.copyOf(options);
    }

    /**
     * An option of the URL.
     *
     * @param option the option, with its default
     * @return its value, or the default
     */
    public String text(final TargetOption option) {
        return options.getOrDefault(option.name(), option.defaultValue());
    }

    /**
     * An option that is on or off.
     *
     * @param option the option, with its default
     * @return whether it is on
     * @throws IllegalArgumentException if it is neither {@code true} nor {@code false}
     */
    public boolean flag(final TargetOption option) {
        final String value = text(option);
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException(option.name() + "=" + value + " must be true or false");
        }
        return value.equals("true");
    }

    /**
     * An option with a whole number.
     *
     * @param option the option, with its default
     * @param min lowest valid value
     * @param max highest valid value
     * @return its value
     * @throws IllegalArgumentException if it is not a number in this range
     */
    public int number(final TargetOption option, final int min, final int max) {
        final String value = text(option);
        try {
            final int number = Integer.parseInt(value);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (final NumberFormatException e) {
            throw new IllegalArgumentException(outOfRange(option, value, min, max), e);
        }
        throw new IllegalArgumentException(outOfRange(option, value, min, max));
    }

    private static String outOfRange(final TargetOption option, final String value, final int min, final int max) {
        return option.name() + "=" + value + " must be " + min + " to " + max;
    }

    @Override
    public String toString() {
        return scheme + "://" + String.join(",", servers) + (path.isEmpty() ? "" : "/" + path);
    }
}

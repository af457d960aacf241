package io.quorate.load.internal.plugin;

import io.quorate.internal.files.Secrets;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The options that the URL of every target may have, whatever its plugin: who logs in, and how connections are encrypted.
 *
 * <p><b>Threads.</b> Any. <b>Errors.</b> {@link IllegalArgumentException} with a message for people, which never shows a password.
 */
public final class CommonOptions {

    private static final TargetOption PASSWORD_FILE =
            new TargetOption("password-file", "", "File whose first line is the password.");
    private static final TargetOption PASSWORD_ENV =
            new TargetOption("password-env", "", "Environment variable with the password.");
    private static final TargetOption TLS =
            new TargetOption("tls", "false", "Whether to encrypt connections: true or false.");
    private static final TargetOption TLS_CA =
            new TargetOption("tls-ca", "", "PEM file with the certificates to trust; the system's if there is none.");
    private static final TargetOption TLS_CERT =
            new TargetOption("tls-cert", "", "PEM file with the client's certificate chain.");
    private static final TargetOption TLS_KEY =
            new TargetOption("tls-key", "", "PEM file with the client's private key.");

    /** All of them, in the order in which people should read of them. */
    public static final List<TargetOption> ALL = List.of(PASSWORD_FILE, PASSWORD_ENV, TLS, TLS_CA, TLS_CERT, TLS_KEY);

    private CommonOptions() {}

    /** Whether these options say where the password is. */
    static boolean namesPassword(final Map<String, String> options) {
        return options.containsKey(PASSWORD_FILE.name()) || options.containsKey(PASSWORD_ENV.name());
    }

    /** The password, wherever it is; null if there is none. */
    static @Nullable String password(final TargetUrl url, final UnaryOperator<@Nullable String> environment) {
        final String file = url.options().get(PASSWORD_FILE.name());
        final String variable = url.options().get(PASSWORD_ENV.name());
        if ((url.password() == null ? 0 : 1) + (file == null ? 0 : 1) + (variable == null ? 0 : 1) > 1) {
            throw new IllegalArgumentException(
                    "there is more than one password: use only one of the URL, password-file and password-env");
        }
        if (file != null) {
            return firstLine(file);
        }
        if (variable == null) {
            return url.password();
        }
        final String value = environment.apply(variable);
        if (value == null) {
            throw new IllegalArgumentException("password-env=" + variable + ": there is no such environment variable");
        }
        return value;
    }

    /** The file with the password, for targets to read again; null if there is none. */
    static @Nullable Path passwordFile(final Map<String, String> options) {
        final String name = options.get(PASSWORD_FILE.name());
        return name == null ? null : path(PASSWORD_FILE, name);
    }

    private static String firstLine(final String file) {
        try {
            return Secrets.read(path(PASSWORD_FILE, file));
        } catch (final IOException e) {
            throw new IllegalArgumentException("password-file=" + file + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** How to encrypt; null if nothing says so. */
    static TargetConfig.@Nullable Tls tls(final Map<String, String> options) {
        final Path ca = file(options, TLS_CA);
        final Path certificate = file(options, TLS_CERT);
        final Path key = file(options, TLS_KEY);
        if ((certificate == null) != (key == null)) {
            throw new IllegalArgumentException("tls-cert and tls-key belong together: pass both or neither");
        }
        final boolean hasFiles = ca != null || certificate != null;
        final String tls = options.getOrDefault(TLS.name(), Boolean.toString(hasFiles));
        if (!tls.equals("true") && !tls.equals("false")) {
            throw new IllegalArgumentException("tls=" + tls + " must be true or false");
        }
        if (tls.equals("false")) {
            if (hasFiles) {
                throw new IllegalArgumentException("tls=false contradicts the other TLS options: leave them out");
            }
            return null;
        }
        return new TargetConfig.Tls(ca, certificate, key);
    }

    /** An empty name, from an unset variable, would mean the current folder. */
    private static Path path(final TargetOption option, final String name) {
        if (name.isEmpty()) {
            throw new IllegalArgumentException(option.name() + "= is empty: name a file, or leave the option out");
        }
        return Path.of(name);
    }

    private static @Nullable Path file(final Map<String, String> options, final TargetOption option) {
        final String name = options.get(option.name());
        if (name == null) {
            return null;
        }
        final Path file = path(option, name);
        if (!Files.isReadable(file)) {
            throw new IllegalArgumentException(option.name() + "=" + name + " cannot be read");
        }
        return file;
    }
}

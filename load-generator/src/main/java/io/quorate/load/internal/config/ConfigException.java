package io.quorate.load.internal.config;

/** An invalid configuration file. The message names the file, the line if known, and the fix. */
public final class ConfigException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    ConfigException(final String message) {
        super(message);
    }

    ConfigException(final String message, final Throwable cause) {
        super(message, cause);
    }
}

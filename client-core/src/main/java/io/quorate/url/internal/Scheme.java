package io.quorate.url.internal;

import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** The beginning of a URL, which names a transport. */
public enum Scheme {
    DIRECT("quorate", "quorate-transport-direct"),
    GRPC("quorate+grpc", "quorate-transport-grpc"),
    REDIS("quorate+redis", "quorate-transport-redis"),
    EMBEDDED("quorate+embedded", "quorate-transport-inprocess");

    private final String prefix;
    private final String artifact;

    Scheme(final String name, final String artifact) {
        this.prefix = name + "://";
        this.artifact = artifact;
    }

    /** For example {@code quorate://}. */
    public String prefix() {
        return prefix;
    }

    /** The scheme that a text begins with, or null. */
    public static @Nullable Scheme of(final String url) {
        for (final Scheme scheme : values()) {
            if (url.regionMatches(true, 0, scheme.prefix, 0, scheme.prefix.length())) {
                return scheme;
            }
        }
        return null;
    }

    /** Finds the transport on the application's class path, or else on that of this class. */
    public TransportProvider provider() {
        final ClassLoader[] loaders = {Thread.currentThread().getContextClassLoader(), Scheme.class.getClassLoader()};
        ServiceConfigurationError broken = null;
        for (final ClassLoader loader : loaders) {
            try {
                for (final TransportProvider provider : ServiceLoader.load(TransportProvider.class, loader)) {
                    if (provider.scheme() == this) {
                        return provider;
                    }
                }
            } catch (final ServiceConfigurationError e) {
                // For example, the context's loader has another copy of Quorate.
                broken = e;
            }
        }
        throw new IllegalArgumentException(
                prefix + " needs the dependency io.quorate:" + artifact + ", which is not on the class path: add it."
                        + " A jar that merges others must also merge their META-INF/services",
                broken);
    }
}

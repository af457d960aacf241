package io.quorate.load.internal.plugin;

import io.quorate.target.Target;
import io.quorate.target.TargetConfig;
import io.quorate.target.TargetEvents;
import io.quorate.target.TargetException;
import io.quorate.target.TargetOption;
import io.quorate.target.TargetProvider;
import io.quorate.target.internal.KeySource;
import io.quorate.url.internal.NearNames;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A target of a plugin, as its URL names it; checked as far as that goes without creating it.
 *
 * <p><b>Threads.</b> One. <b>Guarantee.</b> {@link #toString()} gives the URL without its password.
 */
public final class PluginName {

    private final TargetUrl url;
    private final TargetProvider provider;
    private final @Nullable String password;
    private final TargetConfig.@Nullable Tls tls;

    private PluginName(final TargetUrl url, final TargetProvider provider) {
        this.url = url;
        this.provider = provider;
        url.options().keySet().forEach(this::requireKnown);
        this.password = CommonOptions.password(url, System::getenv);
        this.tls = CommonOptions.tls(url.options());
    }

    /**
     * {@return whether a target's name is a URL, which no Quorate cluster has}
     *
     * @param text the target's name
     */
    public static boolean isUrl(final String text) {
        return text.contains("://");
    }

    /**
     * Reads a URL, and finds who knows its scheme.
     *
     * @param text the URL
     * @throws IllegalArgumentException if the URL is malformed, or scheme or option unknown; never shows a password
     */
    public static PluginName of(final String text, final Plugins plugins) {
        final TargetProvider provider = plugins.named(TargetUrl.schemeOf(text));
        final TargetUrl url = TargetUrl.parse(text, provider.defaultPort());
        try {
            return new PluginName(url, provider);
        } catch (final IllegalArgumentException e) {
            throw url.withoutSecret(e);
        }
    }

    private void requireKnown(final String option) {
        final List<String> known = Stream.concat(provider.options().stream(), CommonOptions.ALL.stream())
                .map(TargetOption::name)
                .toList();
        if (!known.contains(option)) {
            final List<String> near = NearNames.to(option, known);
            throw new IllegalArgumentException("there is no option " + option + " of " + url.scheme() + "://: "
                    + (near.isEmpty()
                            ? "use " + String.join(", ", known)
                            : "did you mean " + String.join(" or ", near) + "?"));
        }
    }

    /**
     * Creates the target without connecting to it.
     *
     * @param timeout deadline of each operation
     * @param connectTimeout the longest that connecting may take
     * @param maxInFlight the most operations in flight
     * @param events receives what the target notices
     * @throws IllegalArgumentException if an option is not valid
     */
    public Target create(
            final Duration timeout, final Duration connectTimeout, final int maxInFlight, final TargetEvents events) {
        try {
            return PluginTarget.create(provider, configOf(timeout, connectTimeout, maxInFlight, events));
        } catch (final IllegalArgumentException e) {
            throw url.withoutSecret(e);
        }
    }

    /**
     * Finds the servers, to read their keys.
     *
     * @param connectTimeout the longest that connecting may take
     * @throws IllegalArgumentException if an option is not valid, or the plugin cannot read keys
     */
    @SuppressWarnings("try") // the loader is only there to be closed
    public KeySource openSource(final Duration connectTimeout) throws TargetException, InterruptedException {
        if (!(provider instanceof KeySource.Provider sources)) {
            throw new IllegalArgumentException(
                    "the keys of " + url.scheme() + ":// cannot be read: name a Redis or Valkey, or a file");
        }
        try (ContextLoader ignored = new ContextLoader(provider.getClass().getClassLoader())) {
            return sources.open(configOf(connectTimeout, connectTimeout, 1, TargetEvents.NONE));
        } catch (final IllegalArgumentException e) {
            throw url.withoutSecret(e);
        }
    }

    private TargetConfig configOf(
            final Duration timeout, final Duration connectTimeout, final int maxInFlight, final TargetEvents events) {
        final Map<String, String> own = new HashMap<>(url.options());
        CommonOptions.ALL.forEach(option -> own.remove(option.name()));
        return new TargetConfig(
                url.scheme(),
                url.servers(),
                url.path(),
                own,
                url.user(),
                password,
                tls,
                timeout,
                connectTimeout,
                maxInFlight,
                events,
                CommonOptions.passwordFile(url.options()));
    }

    @Override
    public String toString() {
        return url.toString();
    }
}

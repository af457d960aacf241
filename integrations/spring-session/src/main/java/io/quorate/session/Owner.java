package io.quorate.session;

import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;

/**
 * This application, as the owner of sessions. It keeps apart those that share a namespace only because that is the default.
 *
 * @param name empty if the application has none
 * @param shares whether it has chosen its namespace, and so records no owner
 */
record Owner(String name, boolean shares) {
    static final String NAMESPACE = "spring.session.quorate.namespace";

    /** Of a repository that knows no application. Its caller has chosen the namespace. */
    static final Owner NONE = new Owner("", true);

    static Owner of(final QuorateSessionProperties properties, final SingletonBeanRegistry beans) {
        if (!(beans.getSingleton(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME)
                instanceof Environment environment)) {
            return NONE;
        }
        final Binder binder = Binder.get(environment);
        // Boot 4 has renamed Redis's setting.
        final String name = Stream.of(
                        "spring.session.data.redis.namespace",
                        "spring.session.redis.namespace",
                        "spring.application.name")
                .flatMap(setting -> textOf(binder, setting).stream())
                .findFirst()
                .orElse("");
        final boolean shares = properties.namespace().equals(QuorateSessionProperties.DEFAULT_NAMESPACE)
                ? textOf(binder, NAMESPACE).isPresent()
                : isChosen(properties.namespace());
        return new Owner(name, shares);
    }

    private static Optional<String> textOf(final Binder binder, final String setting) {
        return Optional.ofNullable(binder.bind(setting, String.class).orElse(null))
                .filter(Owner::isChosen);
    }

    /** A placeholder that has lost its variable is the same text in every application. */
    private static boolean isChosen(final String text) {
        return StringUtils.hasText(text) && !text.contains("${");
    }

    /** Also one that shares accepts its own name, so that choosing the namespace logs nobody out. */
    boolean accepts(final StoredSession session) {
        return session.owner() == null || session.owner().equals(name);
    }

    StoredSession claim(final StoredSession session) {
        return session.withOwner(shares ? null : name);
    }
}

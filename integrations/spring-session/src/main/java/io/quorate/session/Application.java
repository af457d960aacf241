package io.quorate.session;

import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Decides which sessions are this application's. It keeps apart those that share a namespace only because that is the default.
 *
 * @param name empty if the application has none
 * @param mainClass empty if the application has none
 * @param shares whether it has chosen its namespace, which then is the {@link Owner} of its sessions
 */
record Application(String name, String mainClass, boolean shares) {
    static final String NAMESPACE = "spring.session.quorate.namespace";

    /** Of a repository that knows no application. Its caller has chosen the namespace. */
    static final Application UNKNOWN = new Application("", "", true);

    static Application of(final QuorateSessionProperties properties, final ConfigurableListableBeanFactory beans) {
        if (!(beans.getSingleton(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME)
                instanceof Environment environment)) {
            return UNKNOWN;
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
        return new Application(name, mainClassIn(beans), shares);
    }

    private static Optional<String> textOf(final Binder binder, final String setting) {
        return Optional.ofNullable(binder.bind(setting, String.class).orElse(null))
                .filter(Application::isChosen);
    }

    /** A placeholder that has lost its variable is the same text in every application. */
    private static boolean isChosen(final String text) {
        return StringUtils.hasText(text) && !text.contains("${");
    }

    /**
     * Boot registers the class that it is told to run before all that this one scans or imports. Unlike the class with the method
     * {@code main}, it is the same in a jar, a servlet container and a test.
     */
    private static String mainClassIn(final ConfigurableListableBeanFactory beans) {
        return Arrays.stream(beans.getBeanDefinitionNames())
                .map(bean ->
                        beans.getMergedBeanDefinition(bean).getResolvableType().toClass())
                .filter(type -> AnnotatedElementUtils.hasAnnotation(type, EnableAutoConfiguration.class))
                .map(type -> ClassUtils.getUserClass(type).getName())
                .findFirst()
                .orElse("");
    }

    /** Also one that shares accepts what it had before, so that choosing the namespace logs nobody out. */
    boolean accepts(final StoredSession session) {
        final Owner owner = session.owner();
        if (owner.equals(Owner.NAMESPACE)) {
            return shares;
        }
        // Nobody can tell which application without a name has created a session on 0.10.0.
        return name.equals(owner.name()) && (owner.mainClass() == null || mainClass.equals(owner.mainClass()));
    }

    StoredSession claim(final StoredSession session) {
        return session.withOwner(shares ? Owner.NAMESPACE : new Owner(name, mainClass));
    }
}

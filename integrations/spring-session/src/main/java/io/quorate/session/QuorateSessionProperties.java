package io.quorate.session;

import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties below {@code spring.session.quorate}.
 *
 * @param namespace Prefix of the keys. Applications that set the same one share their sessions. If it is not set, each application accepts only its own.
 * @param allowedClasses Further classes that sessions may hold, as patterns of ObjectInputFilter such as com.example.**.
 */
@ConfigurationProperties(prefix = "spring.session.quorate", ignoreUnknownFields = false)
public record QuorateSessionProperties(
        @DefaultValue(DEFAULT_NAMESPACE) String namespace,
        @DefaultValue List<String> allowedClasses) {
    static final String DEFAULT_NAMESPACE = "spring-session";
}

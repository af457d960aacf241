package io.quorate.session;

import java.io.ObjectInputFilter;
import java.io.ObjectInputFilter.FilterInfo;
import java.io.ObjectInputFilter.Status;
import java.io.Serializable;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** The allow-list of Java serialization. The user's patterns decide first, then the application's classes and the defaults. */
final class AllowedClasses {
    private static final String SETTING = "spring.session.quorate.allowed-classes";

    private static final String JDK_VALUES = """
            java.lang.* java.math.* java.time.** java.text.* java.util.* java.util.regex.Pattern
            java.util.concurrent.Concurrent* java.util.concurrent.CopyOnWrite* java.util.concurrent.Linked*
            java.util.concurrent.ArrayBlockingQueue java.util.concurrent.atomic.* java.util.concurrent.locks.*
            java.net.URI java.net.Inet* java.sql.Date java.sql.Time java.sql.Timestamp
            sun.util.calendar.ZoneInfo sun.util.BuddhistCalendar
            """;

    /** Flash maps, the errors of a form, the session's mutex, and what a model usually holds. */
    private static final String MVC = """
            org.springframework.web.servlet.FlashMap org.springframework.web.util.HttpSessionMutexListener$Mutex
            org.springframework.validation.* org.springframework.validation.support.* org.springframework.ui.*
            org.springframework.validation.beanvalidation.SpringValidatorAdapter$*
            org.springframework.context.support.DefaultMessageSourceResolvable org.springframework.http.*
            org.springframework.util.Linked* org.springframework.util.MultiValueMapAdapter
            org.springframework.util.UnmodifiableMultiValueMap org.springframework.util.MimeType
            org.springframework.util.unit.DataSize jakarta.servlet.http.Cookie
            """;

    /** With the credentials and principals of logins by certificate, LDAP, JAAS and CAS. */
    private static final String SECURITY = """
            org.springframework.security.** java.security.cert.Certificate$CertificateRep sun.security.x509.X509CertImpl
            javax.security.auth.x500.X500Principal javax.security.auth.kerberos.KerberosPrincipal
            javax.naming.ldap.LdapName com.sun.security.auth.*
            org.apereo.cas.client.validation.AssertionImpl org.apereo.cas.client.validation.ImmutableAssertion
            org.apereo.cas.client.authentication.AttributePrincipalImpl org.apereo.cas.client.proxy.Cas20ProxyRetriever
            org.apereo.cas.client.ssl.HttpsURLConnectionFactory
            """;

    /** An injected ObjectProvider or BeanFactory. The factory is stored as its ID. */
    private static final String BEANS = """
            org.springframework.beans.factory.support.DefaultListableBeanFactory*
            org.springframework.beans.factory.config.DependencyDescriptor
            """;

    /** Claims of OpenID Connect. Not for everybody, because reading a URL can cause a DNS query. */
    private static final String CLAIMS = """
            java.net.URL net.minidev.json.JSONArray net.minidev.json.JSONObject com.nimbusds.oauth2.sdk.util.OrderedJSONObject
            """;

    private static final String DEFAULT_LIMITS = "maxdepth=40";

    /** Hash tables have more slots than entries. */
    private static final int MAX_SLOTS_PER_BYTE = 8;

    private final ObjectInputFilter classes;
    private final ObjectInputFilter limits;
    private final Map<String, String> limitsByName = new TreeMap<>(Map.of("maxdepth", DEFAULT_LIMITS));

    /** The patterns are those of {@link ObjectInputFilter}, and the first that matches decides. */
    AllowedClasses(final List<String> patterns, final @Nullable ClassLoader loader) {
        final boolean hasOidc =
                ClassUtils.isPresent("org.springframework.security.oauth2.core.oidc.OidcIdToken", loader);
        final String all =
                String.join(" ", patterns) + " " + JDK_VALUES + MVC + SECURITY + BEANS + (hasOidc ? CLAIMS : "");
        final List<String> names = new ArrayList<>();
        for (final String pattern : all.strip().split("[;\\s]+", -1)) {
            if (pattern.contains("=")) {
                limitsByName.put(pattern.substring(0, pattern.indexOf('=')), pattern);
            } else {
                names.add(pattern);
            }
        }
        try {
            this.classes = ObjectInputFilter.Config.createFilter(String.join(";", names));
            this.limits = ObjectInputFilter.Config.createFilter(String.join(";", limitsByName.values()));
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    SETTING + " has a bad pattern (" + e.getMessage()
                            + "): write com.example.Cart, com.example.** or maxdepth=100",
                    e);
        }
    }

    boolean allows(final Class<?> type) {
        return statusOf(type) == Status.ALLOWED;
    }

    /** A class brings its nested classes, since its serial form often is one. */
    private Status statusOf(final Class<?> type) {
        final Status status = classes.checkInput(new OfClass(type, -1, 0, 0, 0));
        final Class<?> outer = status == Status.UNDECIDED ? type.getEnclosingClass() : null;
        return outer == null ? status : statusOf(outer);
    }

    private record OfClass(Class<?> serialClass, long arrayLength, long depth, long references, long streamBytes)
            implements FilterInfo {}

    /** The filter for one reading of an attribute. It rejects by an exception, because a status has no reason. */
    ObjectInputFilter filterFor(final int bytes) {
        return new Reading(limitsByName.containsKey("maxarray") ? Long.MAX_VALUE : (long) MAX_SLOTS_PER_BYTE * bytes);
    }

    private final class Reading implements ObjectInputFilter {

        private final List<Class<?>> admitted = new ArrayList<>();
        private long slotsLeft;

        Reading(final long slots) {

            this.slotsLeft = slots;
        }

        @Override
        public Status checkInput(final FilterInfo next) {
            slotsLeft -= Math.max(0, next.arrayLength());
            if (slotsLeft < 0) {
                throw new IllegalArgumentException("it has more than " + MAX_SLOTS_PER_BYTE
                        + " array elements per byte: store a simpler value, or add maxarray=N to " + SETTING);
            }
            if (limits.checkInput(next) == Status.REJECTED) {
                throw new IllegalArgumentException("it exceeds " + String.join(" or ", limitsByName.values())
                        + ": store a simpler value, or put a higher limit into " + SETTING);
            }
            final Class<?> type = next.serialClass();
            if (type != null) {
                check(Proxy.isProxyClass(type) ? Proxy.class : type);
            }
            return Status.ALLOWED;
        }

        private void check(final Class<?> type) {
            final Status status = statusOf(type);
            if (status == Status.ALLOWED) {
                admitted.add(type);
            } else if (status == Status.REJECTED || !needsNoPattern(type)) {
                throw new IllegalArgumentException(type.getTypeName().replace("[]", "")
                        + " is not allowed: if the application stores it, add it to " + SETTING);
            }
        }

        private boolean needsNoPattern(final Class<?> type) {
            // A stream cannot give these a state of its choice. The elements of an array are checked one by one.
            final boolean isInert = type.isArray()
                    || type.isInterface()
                    || type.isHidden()
                    || Enum.class.isAssignableFrom(type)
                    || !Serializable.class.isAssignableFrom(type);
            return isInert
                    // The superclass of an allowed class is read with it.
                    || admitted.stream().anyMatch(type::isAssignableFrom);
        }
    }
}

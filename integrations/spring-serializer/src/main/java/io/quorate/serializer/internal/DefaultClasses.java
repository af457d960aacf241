package io.quorate.serializer.internal;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** What needs no setting, by library. Each list has values and containers. What calls code of a stream's choice stays out. */
final class DefaultClasses {
    static final String LAZY_ENTITY = "org.hibernate.proxy.pojo.bytebuddy.SerializableProxy";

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

    /** The collections of entities. Not Hibernate's types, which call getters by name. */
    private static final String HIBERNATE = "org.hibernate.collection.spi.Persistent* " + LAZY_ENTITY + "\n";

    private static final String SPRING_DATA = """
            !org.springframework.data.geo.GeoModule !org.springframework.data.geo.GeoJacksonModule
            org.springframework.data.domain.* org.springframework.data.geo.*
            org.springframework.data.jpa.domain.JpaSort org.springframework.data.jpa.domain.Abstract*
            """;

    /** Not its lambdas and references to functions. */
    private static final String KOTLIN = """
            kotlin.collections.Empty* kotlin.collections.builders.* kotlin.enums.* kotlin.uuid.Uuid* kotlin.time.Instant*
            kotlin.Pair kotlin.Triple kotlin.Result kotlin.InitializedLazyImpl kotlin.text.Regex
            """;

    /** Not its orderings by a function or by toString, nor views that transform. */
    private static final String GUAVA = within("com.google.common.collect.", """
            Immutable* RegularImmutable* SingletonImmutable* EmptyImmutable* JdkBackedImmutable* DenseImmutable* SparseImmutable*
            DescendingImmutable* ArrayListMultimap LinkedListMultimap HashMultimap LinkedHashMultimap TreeMultimap
            HashMultiset LinkedHashMultiset TreeMultiset EnumMultiset ConcurrentHashMultiset HashBiMap EnumBiMap EnumHashBiMap
            HashBasedTable TreeBasedTable ArrayTable Tables$ImmutableCell Multimaps$Custom* MultimapBuilder$* EvictingQueue
            Range Cut TreeRangeSet NaturalOrdering ReverseNaturalOrdering ReverseOrdering ComparatorOrdering NullsFirstOrdering NullsLastOrdering
            AbstractBiMap$Inverse Multisets$ImmutableEntry IndexedImmutableSet Lists$OnePlusArrayList Lists$TwoPlusArrayList
            Multimaps$MapMultimap Maps$Unmodifiable* Sets$Unmodifiable* Multimaps$Unmodifiable* Multisets$Unmodifiable*
            Tables$Unmodifiable* Synchronized$*
            """)
            + within("com.google.common.", "base.Absent base.Present primitives.* net.HostAndPort hash.HashCode");

    /** A tree is stored as JSON, and read as these nodes. Not POJONode, whose toString calls the getters of any object. */
    private static final String JSON_NODES = """
            NodeSerialization ObjectNode ArrayNode TextNode StringNode BooleanNode NullNode MissingNode
            IntNode LongNode BigIntegerNode DoubleNode DecimalNode
            """;

    private DefaultClasses() {}

    /** Patterns of ObjectInputFilter, with white space between them. */
    static String patterns(final @Nullable ClassLoader loader) {
        final boolean hasOidc =
                ClassUtils.isPresent("org.springframework.security.oauth2.core.oidc.OidcIdToken", loader);
        return JDK_VALUES
                + MVC
                + SECURITY
                + BEANS
                + (hasOidc ? CLAIMS : "")
                + HIBERNATE
                + SPRING_DATA
                + KOTLIN
                + GUAVA
                + within("com.fasterxml.jackson.databind.node.", JSON_NODES)
                + within("tools.jackson.databind.node.", JSON_NODES);
    }

    private static String within(final String prefix, final String names) {
        return names.replaceAll("\\S+", prefix + "$0") + "\n";
    }
}

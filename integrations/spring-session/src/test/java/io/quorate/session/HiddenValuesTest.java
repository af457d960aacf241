package io.quorate.session;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.error.RedactedException;
import io.quorate.transport.inprocess.EmbeddedCluster;
import java.io.IOException;
import java.io.InvalidClassException;
import java.io.NotSerializableException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintWriter;
import java.io.Serializable;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.session.Session;

/** No error and no log shows what a session holds, whatever the application's code puts into its exceptions. */
class HiddenValuesTest {
    private static final String CARD = "4111-1111-1111-1111";
    private static final Duration TIMEOUT = Duration.ofMinutes(30);
    private static final QuorateSessionProperties PROPERTIES =
            new QuorateSessionProperties("s", List.of(HiddenValuesTest.class.getName()));

    private final EmbeddedCluster cluster = EmbeddedCluster.start(3);
    private final QuorateClient client =
            cluster.clientBuilder().requestTimeout(Duration.ofMinutes(1)).connect();
    private final QuorateSessionRepository sessions = new QuorateSessionRepository(client, PROPERTIES, TIMEOUT);

    enum Failure {
        MESSAGE,
        CAUSE,
        SUPPRESSED,
        NOT_SERIALIZABLE,
        INVALID_CLASS,
        ASSERTION;

        void raise() throws IOException {
            switch (this) {
                case MESSAGE -> throw new IllegalArgumentException(CARD);
                case CAUSE -> throw new IOException("bad", new NumberFormatException(CARD));
                case NOT_SERIALIZABLE -> throw new NotSerializableException(CARD);
                case INVALID_CLASS -> throw new InvalidClassException(CARD);
                case ASSERTION -> throw new AssertionError(CARD);
                case SUPPRESSED -> {
                    final IOException error = new IOException("bad");
                    error.addSuppressed(new IllegalStateException(CARD));
                    throw error;
                }
            }
        }
    }

    private static final class Card implements Serializable {
        private static final long serialVersionUID = 1;

        private final Failure failure;
        private final boolean isWritable;

        Card(final Failure failure, final boolean isWritable) {
            this.failure = failure;
            this.isWritable = isWritable;
        }

        private void writeObject(final ObjectOutputStream out) throws IOException {
            if (!isWritable) {
                failure.raise();
            }
            out.defaultWriteObject();
        }

        private void readObject(final ObjectInputStream in) throws IOException, ClassNotFoundException {
            in.defaultReadObject();
            failure.raise();
        }
    }

    record Nameless() implements Principal, Serializable {
        @Override
        public String getName() {
            throw new IllegalStateException(CARD);
        }
    }

    @AfterEach
    void close() {
        client.close();
        cluster.close();
    }

    private static String traceOf(final Throwable error) {
        final StringWriter text = new StringWriter();
        error.printStackTrace(new PrintWriter(text));
        return text.toString();
    }

    private static void assertHidden(final String text, final String shown) {
        assertFalse(text.contains(CARD), text);
        assertTrue(text.contains(shown), text);
    }

    private static void assertRefusedWithoutValue(final Runnable write) {
        final String log = Logs.during(() -> {
            final IllegalArgumentException error = assertThrows(IllegalArgumentException.class, write::run);
            assertHidden(traceOf(error), "the session attribute card");
            final Throwable original =
                    assertInstanceOf(RedactedException.class, error.getCause()).original();
            assertTrue(traceOf(original).contains(CARD));
        });
        assertHidden(log, "the session attribute card");
    }

    @ParameterizedTest
    @EnumSource
    void shouldShowNoValueWhenAClassRefusesToBeWrittenOrRead(final Failure failure) {
        for (final boolean isWritable : List.of(false, true)) {
            final Session session = sessions.createSession();
            assertRefusedWithoutValue(() -> session.setAttribute("card", new Card(failure, isWritable)));

            final List<Card> cards = new ArrayList<>();
            session.setAttribute("card", cards);
            cards.add(new Card(failure, isWritable));
            assertRefusedWithoutValue(() -> sessions.save(session));
        }
    }

    @Test
    void shouldShowNoValueWhenTheApplicationsSerializerCannotReadAStoredSession() {
        final QuorateSessionRepository writer = readingBy(bytes -> new String(bytes, StandardCharsets.UTF_8));
        final QuorateSessionRepository reader =
                readingBy(bytes -> Long.valueOf(new String(bytes, StandardCharsets.UTF_8)));
        final Session session = writer.createSession();
        session.setAttribute(QuorateSessionRepository.PRINCIPAL_NAME_INDEX_NAME, CARD);
        writer.save(session);

        assertHidden(Logs.during(() -> assertNull(reader.findById(session.getId()))), "NumberFormatException");
        assertHidden(Logs.during(() -> reader.deleteById(session.getId())), "NumberFormatException");
    }

    @Test
    void shouldShowNoValueWhenAPrincipalCannotTellItsName() {
        final Session session = sessions.createSession();
        session.setAttribute(
                "SPRING_SECURITY_CONTEXT",
                new SecurityContextImpl(
                        UsernamePasswordAuthenticationToken.authenticated(new Nameless(), null, List.of())));

        assertHidden(Logs.during(() -> sessions.save(session)), "IllegalStateException");
    }

    @Test
    void shouldNameTheClassWhenItIsNotSerializableOrMissingOrOfAnotherVersion() {
        final AttributeCodec codec = new AttributeCodec(PROPERTIES.allowedClasses(), null);
        assertHidden(messageOf(() -> codec.encode("card", Optional.of(CARD))), "java.util.Optional");

        final byte[] bytes = codec.encode("card", new Card(Failure.MESSAGE, true));
        final String name = Card.class.getName();
        final int end = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(name) + name.length();
        final byte[] renamed = bytes.clone();
        renamed[end - 1] = 't';
        assertHidden(messageOf(() -> codec.decode("card", renamed)), "HiddenValuesTest$Cart");

        // The serialVersionUID follows the name of the class.
        bytes[end] = 1;
        assertHidden(messageOf(() -> codec.decode("card", bytes)), "serialVersionUID");
    }

    @Test
    void shouldNameTheBeanWhenItIsMissing() {
        final AttributeCodec codec = AttributeCodec.of(List.of(), new DefaultListableBeanFactory());
        final byte[] scoped = codec.encode("a", new InjectedProxies.Reference("scopedTarget.cart"));

        assertEquals(
                "the session attribute a cannot be read: it refers to scopedTarget.cart, which is no scoped bean of this application",
                messageOf(() -> codec.decode("a", scoped)));
        assertHidden(messageOf(() -> codec.decode("a", new byte[] {1})), "springSessionConversionService");
    }

    private static String messageOf(final Runnable failing) {
        return assertThrows(IllegalArgumentException.class, failing::run).getMessage();
    }

    private QuorateSessionRepository readingBy(final Converter<byte[], Object> reader) {
        final GenericConversionService text = new GenericConversionService();
        text.addConverter(Object.class, byte[].class, value -> value.toString().getBytes(StandardCharsets.UTF_8));
        text.addConverter(byte[].class, Object.class, reader);
        final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("springSessionConversionService", text);
        return new QuorateSessionRepository(client, PROPERTIES, TIMEOUT, beans);
    }
}

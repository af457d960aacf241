package io.quorate.system.release;

import io.quorate.QuorateClient;
import io.quorate.session.QuorateSessionProperties;
import io.quorate.session.QuorateSessionRepository;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.session.Session;

/**
 * Leaves a session whose attribute a custom serializer has written. packaging/dist/make-fixtures runs this source file with the jars of a
 * release. It is apart from {@link LocksAndSessionsWriter}, which must compile against release 4.
 */
final class CustomSessionWriter {
    static final String ID_FILE = "custom-session.txt";
    static final Cart CART = new Cart("tea");

    /** Not serializable, so that only the custom serializer can store it. */
    record Cart(String item) {}

    private CustomSessionWriter() {}

    /** Takes the cluster's URL, and a folder for the session's ID. */
    public static void main(final String[] args) throws IOException {
        try (QuorateClient client = QuorateClient.connect(args[0])) {
            final QuorateSessionRepository sessions = new QuorateSessionRepository(
                    client,
                    new QuorateSessionProperties("spring-session", List.of()),
                    Duration.ofDays(30_000),
                    beans());
            final Session session = sessions.createSession();
            session.setAttribute("cart", CART);
            sessions.save(session);
            Files.writeString(Path.of(args[1], ID_FILE), session.getId());
        }
    }

    static DefaultListableBeanFactory beans() {
        final GenericConversionService serializer = new GenericConversionService();
        serializer.addConverter(
                Object.class, byte[].class, cart -> ((Cart) cart).item().getBytes(StandardCharsets.UTF_8));
        serializer.addConverter(
                byte[].class, Object.class, bytes -> new Cart(new String(bytes, StandardCharsets.UTF_8)));
        final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerSingleton("springSessionConversionService", serializer);
        return beans;
    }
}

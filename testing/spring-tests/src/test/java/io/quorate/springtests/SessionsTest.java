package io.quorate.springtests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.session.QuorateSessionAutoConfiguration;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.convert.support.GenericConversionService;
import org.springframework.data.redis.serializer.RedisSerializer;

/** The same application on Tomcat's sessions and on Quorate's. */
class SessionsTest {
    private static ConfigurableApplicationContext container;
    private static ConfigurableApplicationContext quorate;

    private final Visitor user = new Visitor();

    @BeforeAll
    static void start() {
        container = Shop.start("--spring.autoconfigure.exclude=" + Shop.REDIS_OF_BOOT_3 + ","
                + QuorateSessionAutoConfiguration.class.getName());
        quorate = Shop.start();
        assertFalse(container.containsBean("springSessionRepositoryFilter"));
    }

    @AfterAll
    static void stop() {
        container.close();
        quorate.close();
    }

    private static String answers(final ConfigurableApplicationContext shop, final String requests) {
        final Visitor visitor = new Visitor();
        return Arrays.stream(requests.split("; ", -1))
                .map(request -> visitor.ask(Shop.portOf(shop), request))
                .collect(Collectors.joining("; "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /set?kind=timestamp; /get                               | set; 2020-01-02 03:04:05.0
            /set?kind=own; /new-id; /get                            | set; false; Form[mail=a@b, age=1]
            /set?kind=list; /append; /append; /get                  | set; true; true; [x, x]
            /alive; /set?kind=text; /alive; /invalidate; /get       | false; set; true; ended 0; null
            /set?kind=text; /timeout?seconds=-1; /get               | set; set; text
            /cart?kind=tea; /cart?kind=jam                          | [tea]; [tea, jam]
            /checkout?a; /cart?kind=tea; /checkout?b                | [] true a true; [tea]; [tea] true b false
            /form?mail=x&age=1; /errors; /errors                    | /errors; [Email]; none
            /form?mail=a@b&age=old; /errors                         | /errors; [typeMismatch]
            /cart?kind=a; /slow?then=/cart?kind=b; /cart?kind=c     | [a]; ; [a, b, c]
            /wizard; /slow-step?then=/wizard; /wizard               | /step-1; ; /step-3
            /zone; /zone                                            | none; Europe/Paris
            /wizard; /wizard                                        | /step-1; /step-2
            /me; POST /login?username=ada; /me; POST /logout; /me   | /login; /me?continue; ada; /login?logout; /login
            /cart?kind=tea; POST /login?username=ada; /cart?kind=a  | [tea]; /; [tea, a]
            POST /login?username=ldap; /failure                     | /login?error; wrong
            POST /login?username=database; /failure                 | /login?error; down
            POST /login?username=own; /failure                      | /login?error; cut off
            """)
    void shouldAnswerAlikeWhenTheScenarioIsOrdinary(final String requests, final String expected) {
        assertEquals(expected, answers(container, requests));
        assertEquals(expected, answers(quorate, requests));
    }

    /** The requests, the container's last answers, Quorate's, and the words of the manual. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /set?kind=text; /set?kind=file; /get             | set; file        | refused; text          | a class that is not allowed
            /set?kind=unserializable                         | set              | refused                | or not `Serializable`
            /cart?kind=tea; /cart?kind=file; /cart?kind=jam  | [tea, file, jam] | 500; [tea, jam]        | fails the request
            POST /login?username=ldap; /cause                | ; error 49       | NamingException: error 49 | the cause of a failed login
            /cart?kind=tea; /invalidate                      | ended 1          | ended 0                | `@PreDestroy`
            /set?kind=list; /alias; /append; /alias          | [x]              | []                     | one object in two attributes
            POST /login?username=ada; /run-as; /me           | system           | ada                    | a change within the `SecurityContext`
            /set?kind=text; /timeout?seconds=0; /get         | text             | null                   | a timeout of 0
            """)
    void shouldBeInTheManualWhenTheAnswersDiffer(
            final String requests, final String ofContainer, final String ofQuorate, final String words)
            throws IOException {
        Map.of(container, ofContainer, quorate, ofQuorate).forEach((shop, end) -> {
            final String answers = answers(shop, requests);
            assertTrue(answers.endsWith(end), answers);
        });
        assertTrue(Files.readString(Path.of("../../docs/spring-reference.md")).contains(words), words);
    }

    @Test
    void shouldEndTheSessionWhenRequestsOnlyAskWhetherItIsValid() {
        final int port = Shop.portOf(quorate);
        assertEquals("set", user.ask(port, "/timeout?seconds=2"));
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(() -> user.ask(port, "/alive")
                .equals("false"));
    }

    @Test
    void shouldShowAndEndASessionWhenActuatorGetsItsId() {
        final int port = Shop.portOf(quorate);
        user.ask(port, "/set?kind=text");
        final String path = "/actuator/sessions/" + user.ask(port, "/id");
        final Visitor operator = new Visitor();

        final String shown = operator.ask(port, path).replace("\"", "");
        for (final String part : List.of(
                "attributeNames:[a]",
                "maxInactiveInterval:1800",
                "expired:false",
                "creationTime:2",
                "lastAccessedTime:2")) {
            assertTrue(shown.contains(part), shown);
        }
        assertEquals("204", operator.ask(port, "DELETE " + path));
        assertEquals("404", operator.ask(port, path));
        assertEquals("null", user.ask(port, "/get"));
    }

    @ParameterizedTest
    @CsvSource({"io.quorate.springtests.Shop, office", "io.quorate.springtests.BackOffice, ''"})
    void shouldLeaveALoginAloneWhenItsCookieReachesAnotherApplication(final Class<?> main, final String name) {
        try (ConfigurableApplicationContext office = Shop.builder(main)
                // Spring finds the factory of a stored ObjectProvider by this ID, so it must differ from the shop's.
                .initializers(context -> context.setId("office"))
                .initializers(context ->
                        context.getBeanFactory().registerSingleton("client", quorate.getBean(QuorateClient.class)))
                .run("--spring.application.name=" + name)) {
            final int port = Shop.portOf(office);
            user.ask(Shop.portOf(quorate), "POST /login?username=customer");
            final String path = "/actuator/sessions/" + user.sessionId();

            assertEquals("/login", user.copy().ask(port, "/me"));
            assertEquals("404", new Visitor().ask(port, path));
            assertEquals("{\"sessions\":[]}", new Visitor().ask(port, "/actuator/sessions?username=customer"));
            for (final String request : List.of(
                    "/set?kind=text",
                    "/new-id",
                    "/invalidate",
                    "POST /login?username=boss",
                    "POST /logout",
                    "DELETE " + path)) {
                user.copy().ask(port, request);
                assertEquals("customer", user.ask(Shop.portOf(quorate), "/me"), request);
            }
            assertEquals("null", user.ask(Shop.portOf(quorate), "/get"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"springSessionConversionService", "springSessionDefaultRedisSerializer"})
    void shouldUseTheTeamsSerializerAndKeepOlderSessionsWhenThereIsSuchABean(final String name) {
        final GenericConversionService text = new GenericConversionService();
        text.addConverter(Object.class, byte[].class, value -> value.toString().getBytes(StandardCharsets.UTF_8));
        text.addConverter(byte[].class, Object.class, bytes -> new String(bytes, StandardCharsets.UTF_8));
        try (ConfigurableApplicationContext custom = Shop.builder()
                .initializers(context -> {
                    context.getBeanFactory().registerSingleton("client", quorate.getBean(QuorateClient.class));
                    context.getBeanFactory()
                            .registerSingleton(name, name.contains("Redis") ? RedisSerializer.string() : text);
                })
                .run()) {
            final int port = Shop.portOf(custom);
            user.ask(Shop.portOf(quorate), "/set?kind=older");
            assertEquals("older", user.ask(port, "/get"));
            assertEquals("set", user.ask(port, "/set?kind="));
            assertEquals("", user.ask(port, "/get"));
            assertEquals("null", user.ask(Shop.portOf(quorate), "/get"), "only that serializer reads it");
        }
    }
}

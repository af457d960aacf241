package io.quorate.cli.internal.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.QuorateClient;
import io.quorate.cli.Cli;
import io.quorate.server.NodeServer;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What users of other tools type. */
final class HabitsTest {

    private static NodeServer node;
    private static String url;

    @BeforeAll
    static void start() throws Exception {
        node = NodeServer.builder().warmup(Duration.ZERO).start();
        node.awaitReady(Duration.ofMinutes(1));
        url = "quorate://" + node.name() + "?timeout=30s&dial-timeout=30s&read-quorum=1&write-quorum=1";
        try (QuorateClient client = QuorateClient.connect(url)) {
            client.put("user:1", "Ada");
            client.put("star*1", "literal");
            client.atomic().put("session", "Ada");
            // A listing meets dead atomic keys too, in no order.
            for (int i = 0; i < 200; i++) {
                client.atomic().put("token/" + i, "revoked");
                client.atomic().delete("token/" + i);
            }
            client.atomic().put("token/live", "valid");
            client.atomic().put("gone/1", "revoked");
            client.atomic().delete("gone/1");
        }
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            export user:*                 | 0 | try 'user:'
            keys user:.*                  | 0 | try 'user:'
            keys *                        | 0 | without a prefix lists all
            keys star*                    | 0 | star*1
            delete --prefix=user:* --yes  | 0 | deleted 0 plain keys; a prefix is no pattern
            delete user:*                 | 0 | a key is no pattern
            get session                   | 1 | use 'quorate atomic get'
            delete session                | 1 | use 'quorate atomic delete'
            keys sess                     | 0 | add --atomic
            delete --prefix=sess          | 0 | add --atomic
            delete --prefix=sess --yes    | 1 | add --atomic
            delete --prefix=token/ --yes  | 1 | add --atomic
            delete --prefix=gone/ --yes   | 0 | deleted 0 plain keys
            delete --prefix=user: --atomic --yes | 1 | leave out --atomic
            delete nobody                 | 0 | before: nothing
            keys --atomic user:           | 0 | leave out --atomic
            atomic get user:1             | 1 | use 'quorate get'
            atomic delete user:1          | 1 | use 'quorate delete'
            delete --prefix=user:         | 0 | would delete 1 plain key. Add --yes
            delete --prefix= --yes        | 2 | --prefix is empty
            delete --prefix=u user:1      | 2 | remove one
            delete --atomic user:1        | 2 | quorate atomic delete
            put --ttl=1s k v              | 2 | quorate atomic set --ttl
            atomic set k v EX 60          | 2 | quorate atomic set --ttl
            delete --prefix=s             | 0 | would delete 1 plain key; but there are such atomic keys
            export --accept-loss          | 2 | only for --backup
            """)
    void shouldSayWhatIsMeantWhenACommandFindsNothing(final String line, final int exitCode, final String says) {
        final Cli.Result result = Cli.run((line + " --target=" + url).split(" ", -1));

        assertEquals(exitCode, result.exitCode(), result::toString);
        assertTrue((result.out() + result.err()).contains(says), result::toString);
    }

    @Test
    void shouldTakeAnyTextWhenItFollowsTwoHyphens() {
        Cli.run("put", "--target=" + url, "--", "-hq7Tz", "-V").expect(0, "put version");

        assertEquals(
                "-V", Cli.run("get", "--target=" + url, "--raw", "--", "-hq7Tz").out());
    }
}

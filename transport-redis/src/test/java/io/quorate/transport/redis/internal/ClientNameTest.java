package io.quorate.transport.redis.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClient;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ClientNameTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldWorkAndTellItsNameWhenTheServerAllowsThat(final boolean isAllowed) throws Exception {
        try (Deployment servers = new Deployment(3)) {
            servers.init(Deployment.USUAL, 0, 1, 2);
            servers.runOnAll(
                    "ACL SETUSER app on >secret " + Deployment.CLIENT_RIGHTS + (isAllowed ? " +client|setname" : ""));
            try (QuorateClient client =
                    QuorateClient.connect("quorate+redis://" + servers.address(0) + "," + servers.address(1)
                            + "?timeout=20s&dial-timeout=20s&write-quorum=3&client-name=billing%20Zo%C3%AB&redis-user=app&redis-password-file="
                            + Files.writeString(folder.resolve("password"), "secret"))) {
                client.put("order/1", "paid");

                assertEquals(isAllowed, servers.run(0, "CLIENT", "LIST").contains(" name=billing_Zo_ "));
            }
        }
    }
}

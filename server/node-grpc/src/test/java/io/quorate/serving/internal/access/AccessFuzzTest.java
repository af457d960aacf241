package io.quorate.serving.internal.access;

import io.quorate.node.NodeRequest;
import io.quorate.testkit.server.internal.TestAuthority;
import io.quorate.transport.grpc.internal.wire.Bearer;
import io.quorate.transport.internal.frame.FrameFormat;
import io.quorate.transport.internal.frame.RequestFrameWriter;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gives the fuzz targets something to begin with; profile {@code fuzz} goes on from there. */
@Tag("slow")
@Tag("full")
class AccessFuzzTest {
    private static final int INPUTS = 3_000;
    private static final int SEEDS = 50;
    private static final String[] WORDS = {
        "a",
        "b",
        "read",
        "write",
        "admin",
        "prefix=",
        "prefix=x",
        "token=",
        "token=" + "0f".repeat(32),
        "#",
        "\n",
        "\n",
        " ",
    };

    @Test
    void shouldFindNothingWhenInputIsRandom() throws IOException {
        for (int seed = 0; seed < INPUTS; seed++) {
            final Random random = new Random(seed);
            final StringBuilder text = new StringBuilder();
            final int length = random.nextInt(20);
            for (int i = 0; i < length; i++) {
                text.append(WORDS[random.nextInt(WORDS.length)]).append(random.nextInt(4) == 0 ? "" : " ");
            }
            CredentialFuzz.fuzzerTestOneInput(text.toString().getBytes(StandardCharsets.UTF_8));
            final byte[] noise = new byte[random.nextInt(200)];
            random.nextBytes(noise);
            CredentialFuzz.fuzzerTestOneInput(noise);
            GuardedNodeFuzz.fuzzerTestOneInput(noise);
            Pkcs12Fuzz.fuzzerTestOneInput(noise);
            GuardedNodeFuzz.fuzzerTestOneInput(frame(random));
        }
    }

    /** Writes valid inputs for the fuzzer to begin with, into the directory that is named by the argument. */
    public static void main(final String[] args) throws Exception {
        final Path directory = Files.createDirectories(Path.of(args[0], "GuardedNodeFuzz"));
        for (int seed = 0; seed < SEEDS; seed++) {
            Files.write(directory.resolve("frame" + seed), frame(new Random(seed)));
        }
        Files.writeString(
                Files.createDirectories(Path.of(args[0], "CredentialFuzz")).resolve("rules"),
                "a read prefix=x\nb write token=" + "0f".repeat(32) + "\nspiffe://c/d admin # e\n");
        Files.writeString(Path.of(args[0], "CredentialFuzz", "header"), Bearer.headerOf(CredentialFuzz.TOKEN));
        // Without checksum and encryption, so that the fuzzer's changes reach the content.
        System.setProperty("keystore.pkcs12.macAlgorithm", "NONE");
        System.setProperty("keystore.pkcs12.certProtectionAlgorithm", "NONE");
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
        final Path made = TestAuthority.in(Path.of(args[0], "certs"))
                .issue(Duration.ofDays(1), "fuzz.example")
                .pkcs12("");
        Files.copy(
                made,
                Files.createDirectories(Path.of(args[0], "Pkcs12Fuzz")).resolve("identity"),
                StandardCopyOption.REPLACE_EXISTING);
    }

    private static byte[] frame(final Random random) {
        final ByteBuffer frame = ByteBuffer.allocate(1_024);
        final int count = 1 + random.nextInt(4);
        RequestFrameWriter.header(frame, 0, count);
        int at = FrameFormat.REQUEST_FRAME_HEADER_BYTES;
        for (int i = 0; i < count; i++) {
            final byte[] key =
                    (random.nextBoolean() ? "k" : "").concat("ey" + i).getBytes(StandardCharsets.US_ASCII);
            final byte[] value = new byte[random.nextInt(30)];
            final NodeRequest request = new NodeRequest()
                    .begin((byte) (1 + random.nextInt(6)))
                    .flags(random.nextInt(8))
                    .version(random.nextLong(), random.nextLong())
                    .keyAndValue(key, value);
            at += RequestFrameWriter.entry(request, i, frame, at);
        }
        return Arrays.copyOf(frame.array(), at);
    }
}

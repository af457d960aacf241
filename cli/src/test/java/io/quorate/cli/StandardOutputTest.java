package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.ExitCode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class StandardOutputTest {

    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @CsvSource({
        "--help",
        "--version",
        "run --help",
        "run --print-config",
        "load --target=a:1 --print-config",
        "search --print-config",
        "sweep --rates=1 --print-config",
        "generate-completion",
        "help"
    })
    void shouldFailWhenTheDeviceIsFull(final String commandLine) {
        final StandardOutput full = new StandardOutput(failing("No space left on device"));
        assertEquals(ExitCode.FAILED, Quorate.run(full, new PrintWriter(err, true), commandLine.split(" ", -1)));
        assertEquals("quorate: cannot write to standard output: No space left on device\n", err.toString());
    }

    /** It would go on for ever, and nobody could know where. */
    @Test
    @Tag("slow")
    @Tag("full")
    void shouldEndTheNodeWhenItsFirstLineIsLost() {
        final StandardOutput full = new StandardOutput(failing("No space left on device"));
        assertEquals(ExitCode.FAILED, Quorate.run(full, new PrintWriter(err, true), "node", "--listen=127.0.0.1:0"));
        assertEquals("""
                quorate: the node stopped, because it could not print its address
                quorate: cannot write to standard output: No space left on device
                """, err.toString());
    }

    @Test
    void shouldSayNothingWhenTheReaderHasSeenEnough() {
        final StandardOutput closed = new StandardOutput(failing("Broken pipe"));
        assertEquals(ExitCode.FAILED, Quorate.run(closed, new PrintWriter(err, true), "--help"));
        assertEquals("", err.toString());
    }

    @Test
    void shouldKeepWhatTheCommandHadToSay() {
        final StandardOutput full = new StandardOutput(failing("full"));
        full.stream().println("lost");
        assertEquals(ExitCode.VIOLATION, full.end(ExitCode.VIOLATION, new PrintWriter(err, true)));
        assertTrue(err.toString().contains("cannot write"), err.toString());
    }

    @Test
    void shouldWriteUtf8WhateverTheLocale() {
        final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        final StandardOutput out = new StandardOutput(bytes);
        out.stream().print("größer");
        assertEquals(ExitCode.OK, out.end(ExitCode.OK, new PrintWriter(err, true)));
        assertEquals("größer", bytes.toString(StandardCharsets.UTF_8));
    }

    private static OutputStream failing(final String problem) {
        return new OutputStream() {
            @Override
            public void write(final int b) throws IOException {
                throw new IOException(problem);
            }
        };
    }
}

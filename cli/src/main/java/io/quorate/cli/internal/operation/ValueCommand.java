package io.quorate.cli.internal.operation;

import io.quorate.cli.support.internal.option.Numbers;
import io.quorate.cli.support.internal.program.FileErrors;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.node.NodeConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command whose arguments are a key and a value. */
abstract class ValueCommand extends OperationCommand {

    @Option(
            names = "--value-file",
            paramLabel = "FILE",
            description = "Read the value from a file, byte for byte, instead of VALUE; - means standard input.")
    private @Nullable String valueFile;

    @Parameters(
            paramLabel = "KEY VALUE",
            hideParamSyntax = true,
            arity = "0..2",
            description = "Key and value, unless given by options.")
    private List<String> texts = List.of();

    @Override
    public final Integer call() {
        final int expected = (keyOptions.isHex() ? 0 : 1) + (valueFile == null ? 1 : 0);
        if (texts.size() != expected) {
            throw new UsageError(
                    spec,
                    spec.name() + " takes " + (keyOptions.isHex() ? "--key-hex" : "KEY") + " and "
                            + (valueFile == null ? "VALUE" : "--value-file") + ": expected "
                            + Numbers.counted(expected, "argument") + " besides the options, got " + texts.size()
                            + (texts.stream().skip(expected).anyMatch(text -> text.matches("(?i)[EP]X"))
                                    ? "; for an expiry, use 'quorate atomic set --ttl 60s'"
                                    : ""));
        }
        final byte[] keyBytes = key(keyOptions.isHex() ? null : texts.get(0));
        final byte[] valueBytes = client.reach()
                .value(
                        valueFile == null
                                ? texts.get(expected - 1).getBytes(StandardCharsets.UTF_8)
                                : read(valueFile, client.reach().policy().maxValueBytes()));
        return call(keyBytes, valueBytes);
    }

    abstract int call(byte[] key, byte[] value);

    private byte[] read(final String file, final int limit) {
        final byte[] value;
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            value = in.readNBytes(limit + 1);
        } catch (final IOException e) {
            throw new UsageError(spec, "--value-file=" + file + " cannot be read: " + FileErrors.of(e));
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--value-file=" + file + " cannot be read: " + e.getMessage());
        }
        if (value.length > limit) {
            throw new UsageError(
                    spec,
                    "--value-file=" + file + " has more than " + limit + " bytes, the limit for values"
                            + (client.reach().isBinary()
                                    ? ""
                                    : ": use --binary for up to " + NodeConfig.DEFAULT_MAX_VALUE_BYTES));
        }
        return value;
    }
}

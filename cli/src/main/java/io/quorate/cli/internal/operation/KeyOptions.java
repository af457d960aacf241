package io.quorate.cli.internal.operation;

import io.quorate.QuorateClient;
import io.quorate.cli.internal.data.TypedKey;
import io.quorate.cli.support.internal.option.ConnectionOptions;
import io.quorate.cli.support.internal.program.UsageError;
import java.util.HexFormat;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The key of a command, as text or as hexadecimal. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class KeyOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--key-hex",
            paramLabel = "DIGITS",
            description = "Key in hexadecimal, instead of KEY, for example 757365722f3432.")
    private @Nullable String hex;

    /** {@return whether the key was given in hexadecimal} */
    boolean isHex() {
        return hex != null;
    }

    /** {@return the key if it is valid; null if none was given} */
    byte @Nullable [] keyIfAny(
            final ConnectionOptions reach, final @Nullable String text, final Supplier<QuorateClient> connect) {
        if (hex == null) {
            return text == null
                    ? null
                    : reach.key(new TypedKey(text)
                            .key(connect, remark -> spec.commandLine().getErr().println("quorate: " + remark)));
        }
        if (text != null) {
            throw new UsageError(spec, "KEY and --key-hex are both given: remove one of them");
        }
        try {
            return reach.key(HexFormat.of().parseHex(hex));
        } catch (final IllegalArgumentException e) {
            throw new UsageError(spec, "--key-hex=" + hex + " must be two hexadecimal digits for each byte");
        }
    }

    /** {@return the key if it is valid} */
    byte[] key(final ConnectionOptions reach, final @Nullable String text, final Supplier<QuorateClient> connect) {
        final byte[] key = keyIfAny(reach, text, connect);
        if (key == null) {
            throw new UsageError(spec, "no key given: pass KEY or --key-hex");
        }
        return key;
    }
}

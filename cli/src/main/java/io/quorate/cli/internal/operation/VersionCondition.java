package io.quorate.cli.internal.operation;

import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.version.Version;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The version that a change of an atomic key expects. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class VersionCondition {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--if-version",
            paramLabel = "VERSION",
            description = "Only if the key's value has this version, as put and 'get --with-version' print it.")
    private @Nullable String text;

    /** {@return the version if it is valid; null if none was given} */
    @Nullable
    Version expected() {
        try {
            return text == null ? null : Version.parse(text);
        } catch (final IllegalArgumentException e) {
            throw new UsageError(
                    spec, "--if-" + e.getMessage() + ": take it from 'quorate atomic get --with-version'", e);
        }
    }
}

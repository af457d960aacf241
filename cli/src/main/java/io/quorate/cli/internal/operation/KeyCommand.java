package io.quorate.cli.internal.operation;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** A command whose only argument is the key. */
abstract class KeyCommand extends OperationCommand {

    @Parameters(paramLabel = "KEY", arity = "0..1", description = "The key.")
    private @Nullable String key;

    @Override
    public final Integer call() {
        return call(key(key));
    }

    abstract int call(byte[] bytes);
}

package io.quorate.cli.internal.redis;

import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes members. */
@Command(
        name = "remove",
        description = {
            "Removes members, and moves their keys to the others. Stop the removed servers afterwards.",
            ChangeOptions.NOTE
        },
        footer = {"", "Example:", "  quorate redis remove --target quorate+redis://a:6379 d:6379"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class RemoveServersCommand implements Callable<Integer> {

    @Mixin
    private ChangeOptions options;

    @Parameters(paramLabel = "HOST:PORT", arity = "1..*", description = "The members to remove.")
    private List<String> names;

    @Override
    public Integer call() throws InterruptedException {
        return options.change(List.of(), options.parse(names), Map.of());
    }
}

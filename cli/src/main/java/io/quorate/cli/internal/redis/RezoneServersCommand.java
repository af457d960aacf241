package io.quorate.cli.internal.redis;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Puts Redis replicas into a zone. */
@Command(
        name = "rezone",
        description = {
            "Puts members into a zone, and moves keys so that their replicas are in different zones.",
            ChangeOptions.NOTE
        },
        footer = {"", "Example:", "  quorate redis rezone --target quorate+redis://a:6379 rack-2 d:6379"})
@SuppressWarnings("NullAway.Init") // picocli sets the fields
final class RezoneServersCommand implements Callable<Integer> {

    @Mixin
    private ChangeOptions options;

    @Parameters(index = "0", paramLabel = "ZONE", description = "The zone, for example a rack; '' for none.")
    private String zone;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "HOST:PORT", description = "The members.")
    private List<String> names;

    @Override
    public Integer call() throws InterruptedException {
        return options.change(
                List.of(),
                List.of(),
                options.parse(names).stream().distinct().collect(Collectors.toMap(member -> member, member -> zone)));
    }
}

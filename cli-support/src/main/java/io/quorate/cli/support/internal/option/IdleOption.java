package io.quorate.cli.support.internal.option;

import io.quorate.transport.IdleStrategy;

/** The option for the idle strategy, which clients and nodes share. */
public final class IdleOption {

    /** Its name. */
    public static final String NAME = "--idle";

    /** What the help calls its value. */
    public static final String LABEL = "MODE";

    /** Its default. */
    public static final String DEFAULT = "sleep";

    /** The help for its values. */
    public static final String CHOICES = "sleep: use no CPU when idle; poll: poll for 200 us, then sleep; spin: use a"
            + " core per network thread (default: ${DEFAULT-VALUE}).";

    private IdleOption() {}

    /** {@return the option with a value, as on a command line} */
    public static String argument(final IdleStrategy strategy) {
        return NAME + "=" + OptionNames.value(strategy);
    }
}

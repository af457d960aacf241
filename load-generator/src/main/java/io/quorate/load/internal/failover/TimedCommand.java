package io.quorate.load.internal.failover;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command of the user, and when to run it.
 *
 * @param number its place on the command line, from 1
 * @param at since the start of the run, warm-up included
 * @param line for the shell; it may hold a password, so only {@link #name} is shown
 */
public record TimedCommand(int number, Duration at, String line) {

    private static final Pattern PROGRAM = Pattern.compile("\\s*(?:[\\w./-]*/)?([\\w.-]+)(?:\\s|$)");

    /** {@return its number, and its program if the line begins with one} */
    public String name() {
        final Matcher program = PROGRAM.matcher(line);
        return "command " + number + (program.lookingAt() ? " (" + program.group(1) + ")" : "");
    }

    @Override
    public String toString() {
        return name();
    }
}

package io.quorate.system.release;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** Lists what a program's command line accepts, one fact a line. packaging/dist/make-fixtures runs this file with the jar of a release. */
public final class OptionList {

    static final String REQUIRES = " requires ";

    private OptionList() {}

    public static void main(final String[] args) throws ReflectiveOperationException {
        facts().forEach(System.out::println);
    }

    static List<String> facts() throws ReflectiveOperationException {
        final Method program = Class.forName("io.quorate.cli.Quorate").getDeclaredMethod("commandLine");
        program.setAccessible(true);
        final List<String> facts = new ArrayList<>();
        add("quorate", (CommandLine) program.invoke(null), facts);
        return facts;
    }

    private static void add(final String name, final CommandLine command, final List<String> facts) {
        facts.add(name + " exists");
        for (final OptionSpec option : command.getCommandSpec().options()) {
            for (final String spelling : option.names()) {
                facts.add(
                        name + " takes " + spelling + " with " + option.arity().min() + " values");
                // An option may have gained a longer name.
                if (option.defaultValue() != null && !spelling.equals(option.longestName())) {
                    facts.add(name + " sets " + spelling + " to " + option.defaultValue());
                }
            }
            add(name, option.longestName(), option, facts);
        }
        for (final PositionalParamSpec parameter : command.getCommandSpec().positionalParameters()) {
            final String label = "parameter " + parameter.index().min();
            facts.add(name + " takes " + label);
            add(name, label, parameter, facts);
        }
        command.getSubcommands().forEach((word, subcommand) -> add(name + " " + word, subcommand, facts));
    }

    private static void add(
            final String command, final String label, final ArgSpec argument, final List<String> facts) {
        if (argument.required() && argument.group() == null) {
            facts.add(command + REQUIRES + label);
        }
        if (argument.defaultValue() != null) {
            facts.add(command + " sets " + label + " to " + argument.defaultValue());
        }
        if (argument.type().isEnum()) {
            for (final Object choice : argument.type().getEnumConstants()) {
                facts.add(command + " takes " + label + "="
                        + ((Enum<?>) choice).name().toLowerCase(Locale.ROOT));
            }
        }
    }
}

package io.quorate.load.internal.config;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/**
 * The options of a command with their values in effect, from the command line, a file or the command itself.
 *
 * <p><b>Threads.</b> Any, once the command line has been parsed. <b>Guarantee.</b> {@link ConfigFile} reads back exactly what {@link #yaml}
 * writes: values are the original text, not converted ones.
 */
public final class ResolvedConfig {

    /** Needs no quotes in YAML where a value of one line stands alone. */
    private static final Pattern PLAIN =
            Pattern.compile("[A-Za-z0-9/](?:[A-Za-z0-9._/+=<>%,:@-]*[A-Za-z0-9._/+=<>%@-])?");

    private static final Pattern NOTHING = Pattern.compile("null", Pattern.CASE_INSENSITIVE);
    private static final char LAST_CONTROL = 0x1f;
    private static final char DELETE = 0x7f;

    private ResolvedConfig() {}

    /**
     * Lists options and values.
     *
     * @param command after its arguments were parsed
     * @param decided what the command itself decided, by option name, for example a seed that it drew; null for an option without a value
     * @param omitted names of options that are no part of the configuration, for example where results go
     * @return values by option name: {@link String}, a list of them for an option with several, or what {@code decided} has
     */
    public static Map<String, Object> of(
            final CommandSpec command,
            final Map<String, ? extends @Nullable Object> decided,
            final Set<String> omitted) {
        final ParseResult parsed = command.commandLine().getParseResult();
        final Map<String, Object> all = new LinkedHashMap<>();
        ConfigNames.of(command).forEach((name, option) -> {
            if (!omitted.contains(name)) {
                final Object value = decided.containsKey(name)
                        ? decided.get(name)
                        : parsed != null && parsed.hasMatchedOption(option)
                                ? given(option)
                                : byDefault(command, option);
                if (value != null) {
                    all.put(name, value);
                }
            }
        });
        return all;
    }

    /**
     * Whether somebody has set an option, on the command line or in a file.
     *
     * @param command after its arguments were parsed
     * @param name the option's, without hyphens
     * @return false also for a flag that was set to false, and for an option that the command has not
     */
    public static boolean isSet(final CommandSpec command, final String name) {
        final OptionSpec option = ConfigNames.of(command).get(name);
        return option != null
                && !Boolean.FALSE.equals(option.getValue())
                && (command.commandLine().getParseResult().hasMatchedOption(option)
                        || (command.defaultValueProvider() instanceof ConfigDefaults file
                                && file.values(option) != null));
    }

    /**
     * Whether only the file sets an option, and to the value that it would have anyway.
     *
     * @param command the command that was parsed
     * @param name the option, without hyphens
     */
    public static boolean isDefaultInFile(final CommandSpec command, final String name) {
        final OptionSpec option = ConfigNames.of(command).get(name);
        return option != null
                && option.defaultValue() != null
                && !command.commandLine().getParseResult().hasMatchedOption(option)
                && command.defaultValueProvider() instanceof ConfigDefaults file
                && List.of(option.defaultValue()).equals(file.values(option));
    }

    private static Object given(final OptionSpec option) {
        final List<String> texts = option.stringValues();
        if (option.isMultiValue()) {
            return List.copyOf(texts);
        }
        // A flag or an empty argument leaves no text, so use the parsed value.
        final Object value = option.getValue();
        return texts.isEmpty() ? String.valueOf(value) : texts.get(0);
    }

    private static @Nullable Object byDefault(final CommandSpec command, final OptionSpec option) {
        if (command.defaultValueProvider() instanceof ConfigDefaults file) {
            final List<String> texts = file.values(option);
            if (texts != null) {
                return option.isMultiValue() ? items(option, texts) : String.join(",", texts);
            }
        }
        final String text = option.defaultValue();
        if (text != null) {
            if (text.equals(Option.NULL_VALUE)) {
                return null;
            }
            final String inForce = option.defaultValueString(true);
            return option.isMultiValue() ? items(option, List.of(inForce)) : inForce;
        }
        return option.getValue() instanceof Boolean flag ? flag.toString() : null;
    }

    /** One by one, however they were written. */
    private static List<String> items(final OptionSpec option, final List<String> texts) {
        return option.splitRegex().isEmpty()
                ? texts
                : texts.stream()
                        .flatMap(text -> Arrays.stream(text.split(option.splitRegex(), -1)))
                        .toList();
    }

    /**
     * Writes options and values.
     *
     * @param values by option name: text, numbers, booleans, or lists of them
     * @return a YAML document
     */
    public static String yaml(final Map<String, ?> values) {
        final StringBuilder out = new StringBuilder();
        values.forEach((name, value) -> {
            out.append(name).append(':');
            if (value instanceof Iterable<?> items) {
                out.append('\n');
                for (final Object item : items) {
                    out.append("  - ").append(scalar(item.toString())).append('\n');
                }
            } else {
                out.append(' ').append(scalar(value.toString())).append('\n');
            }
        });
        return out.toString();
    }

    private static String scalar(final String text) {
        if (PLAIN.matcher(text).matches() && !NOTHING.matcher(text).matches()) {
            return text;
        }
        final StringBuilder out = new StringBuilder("\"");
        text.codePoints().forEach(c -> {
            if (c == '"' || c == '\\') {
                out.append('\\').append((char) c);
            } else if (c <= LAST_CONTROL || c >= DELETE) {
                out.append(String.format(Locale.ROOT, "\\U%08x", c));
            } else {
                out.append((char) c);
            }
        });
        return out.append('"').toString();
    }
}

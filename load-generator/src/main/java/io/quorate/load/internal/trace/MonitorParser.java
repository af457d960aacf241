package io.quorate.load.internal.trace;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Reads the output of {@code redis-cli MONITOR}, such as {@code 1700000000.123456 [0 10.0.0.1:4000] "SET" "a" "b"}.
 *
 * <p>Its messages never show an argument: that may be a user's data.
 */
final class MonitorParser implements LineParser {

    private static final Pattern START =
            Pattern.compile("\\+?(\\[[^\\]]*]\\s*)?\\+?[0-9]+\\.[0-9]+ \\[[0-9]+ .*", Pattern.DOTALL);
    private static final int LONGEST_START = 256;
    private static final int FIRST_ARGUMENTS = 8;
    private static final int MAX_ARGUMENTS = 100_000;
    private static final int DECIMAL = 10;
    private static final int HEX = 16;
    private static final int MAX_DIGITS = 15;
    private static final long EX = Entry.code("ex");
    private static final long PX = Entry.code("px");
    private static final long EXAT = Entry.code("exat");
    private static final long PXAT = Entry.code("pxat");
    private static final long OK = Entry.code("ok");
    private static final Long2ObjectHashMap<Command> COMMANDS = new Long2ObjectHashMap<>();

    /** The commands that have a counterpart. */
    private enum Command {
        GET(Action.GET, 1),
        MGET(Action.MGET, 1),
        DEL(Action.DELETE, 1),
        UNLINK(Action.DELETE, 1),
        SET(Action.PUT, 2),
        SETNX(Action.PUT, 2),
        MSET(Action.PUT, 2),
        SETEX(Action.PUT, 3),
        PSETEX(Action.PUT, 3);

        private final Action action;
        private final int minArguments;

        Command(final Action action, final int minArguments) {
            this.action = action;
            this.minArguments = minArguments;
        }
    }

    static {
        for (final Command command : Command.values()) {
            COMMANDS.put(Entry.code(command.name()), command);
        }
    }

    private final TimeText times = new TimeText(TimeText.SECOND_NS);
    private byte[] bytes = new byte[0];
    private int[] starts = new int[FIRST_ARGUMENTS];
    private int[] ends = new int[FIRST_ARGUMENTS];
    /** With the command's name. */
    private int count;

    private final Consumer<String> notes;
    private long firstDatabase = -1;
    private boolean hasOtherDatabases;

    MonitorParser(final Consumer<String> notes) {
        this.notes = notes;
    }

    /** Whether the line is of this format. */
    static boolean fits(final ByteLines line) {
        final int length = Math.min(LONGEST_START, line.end() - line.start());
        return START.matcher(new String(line.bytes(), line.start(), length, StandardCharsets.ISO_8859_1).strip())
                .matches();
    }

    @Override
    public String format() {
        return "monitor";
    }

    @Override
    public boolean hasTimes() {
        return true;
    }

    @Override
    public boolean parse(final ByteLines line, final Entry into) {
        bytes = line.bytes();
        int from = line.start();
        int to = line.end();
        from = skipBlanks(from, to);
        // A proxy tags each line with its source, as in [ gateway2 ].
        if (from < to && bytes[from] == '[' && find(']', from, to) < to - 1) {
            from = skipBlanks(find(']', from, to) + 1, to);
        }
        while (to > from && isBlank(to - 1)) {
            to--;
        }
        if (from == to || bytes[from] == '#' || (to - from == 2 && Entry.code(bytes, from, to) == OK)) {
            return false;
        }
        final long timeNs = times.parse(bytes, from, find(' ', from, to));
        split(find('"', from, to), to);
        if (timeNs == TimeText.WRONG || count == 0) {
            throw new TraceException("it is not a time, a client in brackets and a command in quotes");
        }
        into.begin(bytes, starts[0], ends[0]);
        into.timeNs = timeNs;
        final Command command = COMMANDS.get(into.nameCode());
        if (command != null && count > command.minArguments) {
            if (count > MAX_ARGUMENTS + 1) {
                throw new TraceException(command + " has " + (count - 1) + " arguments, and can have " + MAX_ARGUMENTS);
            }
            readDatabase(find('[', from, to) + 1, to, into);
            read(command, into);
        } else if (command != null) {
            throw new TraceException(command + " has " + (count - 1) + " arguments, and needs " + command.minArguments);
        }
        return true;
    }

    /** A target has one key space, in which equal keys of two databases must not meet. */
    private void readDatabase(final int from, final int lineEnd, final Entry into) {
        final int to = find(' ', from, lineEnd);
        final long database = from < to ? digits(from, to) : -1;
        if (database < 0) {
            throw new TraceException("the brackets do not begin with the number of a database");
        }
        if (firstDatabase < 0) {
            firstDatabase = database;
        } else if (database != firstDatabase) {
            into.inDatabase(bytes, from, to);
            if (!hasOtherDatabases) {
                hasOtherDatabases = true;
                notes.accept("the keys of other databases than " + firstDatabase + " have a prefix, such as "
                        + Entry.DATABASE + database + ":");
            }
        }
    }

    /** The protocol itself puts a plus in front. */
    private int skipBlanks(final int from, final int to) {
        int at = from;
        while (at < to && (isBlank(at) || bytes[at] == '+')) {
            at++;
        }
        return at;
    }

    private boolean isBlank(final int at) {
        return bytes[at] >= 0 && bytes[at] <= ' ';
    }

    private int find(final char wanted, final int from, final int to) {
        int at = from;
        while (at < to && bytes[at] != wanted) {
            at++;
        }
        return at;
    }

    private void read(final Command command, final Entry into) {
        final boolean isPut = command.action == Action.PUT;
        final int lastKey = isPut && command != Command.MSET ? 1 : count - 1;
        final int toValue = command.minArguments - 1;
        for (int key = 1; key <= lastKey; key += isPut ? 2 : 1) {
            if (starts[key] == ends[key] || key + toValue >= count) {
                // An empty key, which only Redis takes, or an MSET that Redis has refused.
                return;
            }
            final int size = isPut ? ends[key + toValue] - starts[key + toValue] : TraceReader.UNKNOWN_SIZE;
            into.addKey(bytes, starts[key], ends[key], 0, size);
        }
        into.ttlMs = switch (command) {
            case SETEX -> TimeUnit.SECONDS.toMillis(number(2));
            case PSETEX -> number(2);
            case SET -> ttlOfSet(TimeUnit.NANOSECONDS.toMillis(into.timeNs));
            default -> 0;
        };
        // Redis has refused a TTL that is not a positive number.
        into.action = into.ttlMs < 0 ? null : command.action;
    }

    private long ttlOfSet(final long nowMs) {
        for (int i = 3; i < count; i++) {
            final long option = Entry.code(bytes, starts[i], ends[i]);
            if (option == EX || option == PX || option == EXAT || option == PXAT) {
                final long number = i + 1 < count ? number(i + 1) : -1;
                final long ms = option == EX || option == EXAT ? TimeUnit.SECONDS.toMillis(number) : number;
                return ms > 0 && (option == EXAT || option == PXAT) ? Math.max(1, ms - nowMs) : ms;
            }
        }
        return 0;
    }

    /** A positive number, or -1. */
    private long number(final int argument) {
        final long number = digits(starts[argument], ends[argument]);
        return number == 0 ? -1 : number;
    }

    private long digits(final int from, final int to) {
        long number = 0;
        for (int at = from; at < to; at++) {
            if (!Character.isDigit(bytes[at]) || at - from == MAX_DIGITS) {
                return -1;
            }
            number = number * DECIMAL + (bytes[at] - '0');
        }
        return number;
    }

    /** Finds the arguments, and undoes their escapes in place. */
    private void split(final int from, final int to) {
        count = 0;
        for (int at = from; at < to; at++) {
            if (bytes[at] == '"') {
                at = argument(at + 1, to);
            } else if (!isBlank(at)) {
                throw new TraceException("there is text outside the quotes, after argument " + (count - 1));
            }
        }
    }

    /** Returns where its closing quote is. */
    private int argument(final int from, final int to) {
        int end = from;
        int at = from;
        while (at < to && bytes[at] != '"') {
            if (bytes[at] != '\\' || at + 1 == to) {
                bytes[end++] = bytes[at++];
            } else if (bytes[at + 1] == 'x' && at + 3 < to && hex(at + 2) >= 0) {
                bytes[end++] = (byte) hex(at + 2);
                at += 4;
            } else {
                bytes[end++] = unescaped(bytes[at + 1]);
                at += 2;
            }
        }
        if (at == to) {
            throw new TraceException("a quote is not closed");
        }
        if (count > MAX_ARGUMENTS) {
            // Only counted: a command that is not replayed may have any number.
            count++;
            return at;
        }
        if (count == starts.length) {
            starts = Arrays.copyOf(starts, 2 * count);
            ends = Arrays.copyOf(ends, 2 * count);
        }
        starts[count] = from;
        ends[count++] = end;
        return at;
    }

    /** Negative unless there are two hexadecimal digits. */
    private int hex(final int at) {
        return Character.digit(bytes[at], HEX) * HEX | Character.digit(bytes[at + 1], HEX);
    }

    private static byte unescaped(final byte letter) {
        return switch (letter) {
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'a' -> '\007';
            case 'b' -> '\b';
            default -> letter;
        };
    }
}

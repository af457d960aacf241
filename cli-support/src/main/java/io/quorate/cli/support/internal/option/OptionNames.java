package io.quorate.cli.support.internal.option;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Replaces the library's option names in messages with those of the command line. */
public final class OptionNames {

    private static final Map<Pattern, String> OPTIONS = new LinkedHashMap<>();

    static {
        word("replicationFactor", "--replication-factor");
        word("vnodesPerWeight", "--vnodes");
        word("readQuorum", "--read-quorum");
        word("writeQuorum", "--write-quorum");
        word("requestTimeout", "--timeout");
        word("attemptTimeout", "--attempt-timeout");
        word("dialTimeout", "--dial-timeout");
        word("tls ca(?==)", "--tls-ca");
        word("tls certificate(?==)", "--tls-cert");
        word("tls key(?==)", "--tls-key");
        word("the tls password file", "the file of --tls-password-file");
        word("token file(?==)", "--token-file");
        word("epoch(?==)", "--epoch");
        word("durability(?==)", "--durability");
        word("turn on TLS \\(in a URL: rediss:// or valkeys://\\)", "add --tls");
        word("use redis:// or valkey://", "leave out --tls");
        word("(?<=requires a password: )give one", "give its file with --redis-password-file");
        word("consistency=LINEARIZABLE", "--consistency=linearizable");
        word("consistency=EVENTUAL", "--consistency=eventual");
        word("writeOrder=CLOCK", "--write-order=clock");
        word("linearizablePuts(?=: )", "linearizable puts (--consistency of clients, --linearizable-puts of nodes)");
        word("use the gRPC transport", "use --transport grpc");
        word("hash(?=: client )", "--hash");
        word("digest of the hash key", "digest of the key in --hash-key-file");
    }

    private OptionNames() {}

    /** Use it only for messages about options: it could change a key in other messages. */
    public static String in(final String message) {
        String text = message;
        for (final Map.Entry<Pattern, String> option : OPTIONS.entrySet()) {
            text = option.getKey().matcher(text).replaceAll(option.getValue());
        }
        return text;
    }

    /** {@return a constant as the command line spells it} */
    public static String value(final Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static void word(final String pattern, final String option) {
        OPTIONS.put(Pattern.compile("(?<![-\\w])" + pattern + "(?!\\w)"), option);
    }
}

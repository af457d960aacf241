package io.quorate.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.quorate.cli.support.internal.program.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bad input is refused before anything is dialled, started or written. */
@Timeout(60)
class UsageTest {

    private static final String NOBODY = "127.0.0.1:1";

    @TempDir
    private Path temp;

    static Stream<Arguments> badRuns() {
        return Stream.of(
                Arguments.of("--rate=-5", "--rate=-5 must be more than 0"),
                Arguments.of("--rate=0", "--rate=0 must be more than 0"),
                Arguments.of("--rate=11M", "at most 10,000,000"),
                Arguments.of("--rate=fast", "\"fast\" is not a number"),
                Arguments.of("--duration=0s", "--duration=0s must be more than 0"),
                Arguments.of("--duration=10", "use a number followed by us, ms, s, m or h"),
                Arguments.of("--duration=25h", "at most 24h"),
                Arguments.of("--warmup=-1s", "is not a duration"),
                Arguments.of(
                        "--mix=get=95,scan=5",
                        "there is no operation \"scan\": use get, put, insert, delete, rmw, mget, cas, increment, lock, limit, update or create"),
                Arguments.of("--keys=0", "--keys=0 must be 1 to"),
                Arguments.of("--keys=1.5", "is not a whole number"),
                Arguments.of("--value-size=2049", "--value-size=2049: the length, 2049, must be 0 to 2048"),
                Arguments.of("--value-size=fixed:3000", "Longer values need --binary"),
                Arguments.of("--closed=0", "--closed=0 must be 1 to"),
                Arguments.of("--shard=5/4", "--shard=5/4: the first number must be 1 to the second"),
                Arguments.of("--ramp=10s", "--ramp=10s must be at most --warmup=5s"),
                Arguments.of("--arrival=never", "expected one of"),
                Arguments.of("--pacers=0", "--pacers=0 must be 1 to"),
                Arguments.of("--ops=0", "--ops=0 must be at least 1"),
                Arguments.of("--steps=1k:fast", "--steps=1k:fast"),
                Arguments.of("--key-dist=zipf:0", "--key-dist=zipf:0: theta, 0, must be more than 0"),
                Arguments.of("--workload=ycsb-e", "--workload=ycsb-e"),
                Arguments.of("--slo=p99", "--slo=p99: it must compare a value with a limit"),
                Arguments.of("--check=strict", "expected one of"),
                Arguments.of("--config=nowhere.yaml", "nowhere.yaml"),
                Arguments.of("--max-in-flight=0", "--max-in-flight=0 must be 1 to"),
                Arguments.of("--read-quorum=4", "--read-quorum=4 > --replication-factor=3: lower --read-quorum"),
                Arguments.of("--write-quorum=0", "--write-quorum=0 must be at least 1"),
                Arguments.of("--replication-factor=8", "--replication-factor=8 must be 1 to 7"),
                Arguments.of("--hash=md5", "--hash=md5 is unknown: use xxh3-64"),
                Arguments.of("--hash=siphash-2-4", "needs a key: pass its file with --hash-key-file"),
                Arguments.of("--vnodes=0", "--vnodes=0 must be 1 to 65536"),
                Arguments.of("--consistency=strong", "expected one of"),
                Arguments.of("--legacy=old", "expected one of"),
                Arguments.of("--tls-key=a.key", "--tls-key needs --tls-cert"),
                Arguments.of("--tls-password-file=a", "--tls-password-file needs --tls-ca or --tls-cert"),
                Arguments.of(
                        "--tls-cert=a.p12",
                        "--tls-cert=a.p12 must be a PEM or PKCS #12 file with its key, or come with --tls-key=FILE: a.p12 does"),
                Arguments.of(
                        "--tls-ca=no.crt",
                        "--tls-ca=no.crt must be a PEM or PKCS #12 file with certificates: no.crt does not"),
                Arguments.of("--timeout=0s", "--timeout=0s must be at least 1ms"),
                Arguments.of("--timeout=1us", "--timeout=0.000001s must be at least 1ms"),
                Arguments.of("--attempt-timeout=999us", "--attempt-timeout=0.000999s must be at least 1ms"),
                Arguments.of("--dial-timeout=25h", "at most 24h"),
                Arguments.of("--seed=abc", "--seed"),
                Arguments.of("--progress=loud", "expected one of"),
                Arguments.of("--start-at=noon", "--start-at=noon must be a time of day in UTC, for example 12:00:05Z"),
                Arguments.of("--start-at=2020-01-02T12:00:05Z", "has passed"),
                Arguments.of("--loaded", "--loaded needs the --seed that quorate load used"),
                Arguments.of(
                        "--slo=delete:errors<1%", "cannot be met, because there is no delete in --mix=get=95,put=5"),
                Arguments.of("--ratee=5", "there is no option --ratee of quorate run: did you mean --rate?"));
    }

    @ParameterizedTest
    @MethodSource("badRuns")
    void shouldRefuseABadOptionOfRunAndSayWhatWouldBeRight(final String option, final String message) {
        final Path out = temp.resolve("run");
        assertUsage(message, "run", "--target=" + NOBODY, "--progress=off", "--out=" + out, option);
    }

    static Stream<Arguments> badKeys() {
        return Stream.of(
                Arguments.of("", "key is empty"),
                Arguments.of("k".repeat(129), "129 bytes, limit 128"),
                Arguments.of("a[b]", "square bracket at index 1"),
                Arguments.of("tab\there", "outside printable ASCII"),
                Arguments.of("grün", "use --binary"));
    }

    @ParameterizedTest
    @MethodSource("badKeys")
    void shouldRefuseABadKeyWithEveryCommand(final String key, final String message) {
        assertUsage(message, "get", "--target=" + NOBODY, key);
        assertUsage(message, "put", "--target=" + NOBODY, key, "value");
        assertUsage(message, "delete", "--target=" + NOBODY, key);
        assertUsage(message, "ring", "--target=" + NOBODY, key);
    }

    static Stream<Arguments> badValues() {
        return Stream.of(
                Arguments.of("v".repeat(2_049), "2049 bytes, limit 2048"),
                Arguments.of("begin 644 cat.txt", "uuencoded"),
                Arguments.of("line\nbreak", "outside printable ASCII"));
    }

    @ParameterizedTest
    @MethodSource("badValues")
    void shouldRefuseABadValueWithoutShowingIt(final String value, final String message) {
        final Cli.Result result = assertUsage(message, "put", "--target=" + NOBODY, "key", value);
        assertFalse(result.err().contains(value), result.err());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "get|no key given: pass KEY or --key-hex",
                "get --key-hex=6b k|KEY and --key-hex are both given",
                "ring --key-hex=6b k|KEY and --key-hex are both given",
                "purge --key-hex=6b k|KEY and --key-hex are both given",
                "delete --key-hex=6|--key-hex=6 must be two hexadecimal digits for each byte",
                "get --key-hex=ff|use --binary",
                "atomic get|no key given: pass KEY or --key-hex",
                "atomic put k|put takes KEY and VALUE",
                "atomic put --if-version=7 k v|--if-version=\"7\" is not of the form",
                "atomic delete --if-version= k|--if-version=\"\" is not of the form",
                "atomic put --if-absent --if-version=2026-11-23T00:30:00.123Z+5@9f86d081884c7d65 k v|cannot both hold",
                "atomic put --ttl=0s k v|--ttl=0s must be 1ms to 100 years",
                "atomic increment --ttl=5124096h k|must be 1ms to 100 years",
                "atomic increment --initial-ttl=0s k|--initial-ttl=0s must be 1ms to 100 years",
                "atomic increment --initial-ttl=1s --ttl=1s k|give only one of them",
                "atomic increment --by=1.5 k|--by",
                "lock name|quorate lock NAME -- COMMAND",
                "lock name true|quorate lock NAME -- COMMAND",
                "put k|put takes KEY and VALUE: expected 2 arguments besides the options, got 1",
                "put k v w|put takes KEY and VALUE: expected 2 arguments besides the options, got 3",
                "put --key-hex=6b k v|put takes --key-hex and VALUE: expected 1 argument besides the options, got 2",
                "put --value-file=x k v|put takes KEY and --value-file: expected 1 argument besides the options, got 2",
                "put --value-file=/nowhere/x k|--value-file=/nowhere/x cannot be read: there is no /nowhere/x",
                "put --value-file=/dev/zero k|--value-file=/dev/zero has more than 2048 bytes, the limit for values: use --binary",
            })
    void shouldRefuseKeysAndValuesThatAreMissingOrGivenTwice(final String args, final String message) {
        assertUsage(message, (args + " --target=" + NOBODY).split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--ttl=99ms name -- true|--ttl=0.099s must be at least 100ms",
                "--wait=25h name -- true|--wait=90000s must be at most 24h",
                "--at-least=25h name -- true|--at-least=90000s must be at most 24h",
                "a[b] -- true|square bracket",
                "name true -- x|quorate lock NAME -- COMMAND",
            })
    void shouldRefuseALockWhenItsTimesOrArgumentsAreBad(final String args, final String message) {
        assertUsage(message, ("lock --target=" + NOBODY + " " + args).split(" ", -1));
    }

    @Test
    void shouldTakeLargerKeysWhenBytesAreAllowed() {
        final Cli.Result result =
                Cli.run("get", "--binary", "--dial-timeout=100ms", "--target=" + NOBODY, "[" + "k".repeat(200));
        assertEquals(ExitCode.CANNOT_CONNECT, result.exitCode(), result.toString());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "127.0.0.1|has no port: write host:port",
                "a:7000,,b:7000|has an empty entry",
                "a:7000,a:7000|twice",
                "a:70000|malformed port",
            })
    void shouldRefuseAMalformedTarget(final String target, final String message) {
        assertUsage(message, "get", "--target=" + target, "key");
        assertUsage(message, "run", "--progress=off", "--out=" + temp.resolve("run"), "--target=" + target);
    }

    @Test
    void shouldTellUrlsFromServersOfAQuorateCluster() {
        assertUsage(
                "--target=http://***@a:7000 is a URL, and this is for Quorate nodes: write host:port",
                "get",
                "--target=http://ann:s3cret@a:7000",
                "key");
        assertUsage(
                "--target=http://***@a:7000: there is no target http://",
                "run",
                "--progress=off",
                "--out=" + temp.resolve("run"),
                "--target=http://ann:s3cret@a:7000");
        assertUsage("takes no argument http://***@a:7000", "run", "http://ann:s3cret@a:7000");
    }

    @Test
    void shouldRefuseQuorumsThatAreTooSmallInTheNamesOfTheOptions() {
        assertUsage(
                "--consistency=linearizable needs --read-quorum=1 + --write-quorum=2 > --replication-factor=3",
                "get",
                "--consistency=linearizable",
                "--read-quorum=1",
                "--target=" + NOBODY,
                "key");
    }

    @Test
    void shouldOfferNoOptionsThatTheRingDoesNotNeed() {
        final String help = Cli.run("ring", "--help").out();
        for (final String option :
                new String[] {"--read-quorum", "--write-quorum", "--timeout=", "--attempt-timeout"}) {
            assertFalse(help.contains(option), option);
        }
        assertTrue(help.contains("--dial-timeout"), help);
    }

    @Test
    void shouldAskForATarget() {
        assertUsage("--target", "get", "key");
    }

    @Test
    void shouldRefuseAFolderThatCannotBeWritten() throws IOException {
        final Path file = Files.createFile(temp.resolve("file"));
        final Cli.Result used =
                assertUsage("is a file: choose another folder", "run", "--target=inprocess", "--out=" + file);
        assertFalse(used.err().contains("with --out"), used.err());
        assertUsage("cannot be used as the run folder", "run", "--target=inprocess", "--out=" + file.resolve("below"));
        assertUsage("there is no /proc/nothing, and it cannot be created", "run", "--out=/proc/nothing/here");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run --target=inprocess --out=",
                "search --out=",
                "sweep --rates=1 --out=",
                "load --target=a:7001 --out=",
                "merge  run",
                "compare  run",
                "verify ",
                "report ",
                "simulate --export=",
                "ring --hash-key-file="
            })
    void shouldNotTakeAnEmptyNameForTheCurrentFolder(final String command) {
        assertUsage("the name is empty: use a file or directory", command.split(" ", -1));
    }

    @Test
    void shouldNotWriteOverARun() throws IOException {
        Files.writeString(temp.resolve("run.json"), "{}");
        assertUsage("it already contains a run", "run", "--target=inprocess", "--out=" + temp);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--listen=7001|must be host:port",
                "--listen=127.0.0.1:99999|a port of 0 to 65535",
                "--listen=::1:0|[address]:port for IPv6",
                "--listen=127.0.0.1:7001 --advertise=0.0.0.0:7001|member 0.0.0.0:7001 stands for all addresses",
                "--listen=127.0.0.1:7001 --advertise=[::0]:7001|member [::]:7001 stands for all addresses",
                "--listen=127.0.0.1:7001 --peers=0.0.0.0:7002|member 0.0.0.0:7002 stands for all addresses",
                "--listen=127.0.0.1:7001 --epoch=0|--epoch=0 must be 1",
                "--listen=127.0.0.1:7001 --advertise=a|--advertise=a cannot be read",
                "--listen=127.0.0.1:7001 --peers=a|has no port",
                "--listen=127.0.0.1:7001 --peers=a:7001,|empty entry",
                "--listen=127.0.0.1:7001 --replication-factor=0|--replication-factor=0 must be 1 to 7",
                "--listen=0.0.0.0:7001 --insecure-plaintext|pass a reachable address with --advertise",
                "--listen=0.0.0.0:0 --advertise=a:7001 --in-memory|--insecure-plaintext",
                "--listen=0.0.0.0:0 --advertise=a:7001 --insecure-plaintext|with --data, or accept that by --in-memory",
                "--listen=0.0.0.0:0 --advertise=a:7001 --tls-cert=a --tls-key=a|with --tls-client-ca, or tokens with --access, or accept that by --allow-anonymous",
                "--listen=0.0.0.0:0 --advertise=a:7001 --tls-cert=a --tls-key=a --in-memory --allow-anonymous|a does not exist",
                "--listen=0.0.0.0:0 --advertise=a:7001 --tls-cert=a --tls-key=a --in-memory --tls-client-ca=a|a does not exist",
                "--listen=127.0.0.1:7001 --allow-anonymous|--allow-anonymous is only for nodes with --tls-cert",
                "--listen=127.0.0.1:7001 --data=unused --in-memory|--in-memory contradicts --data",
                "--listen=127.0.0.1:7001 --tls-cert=a.crt|--tls-cert=a.crt must be a PEM or PKCS #12 file with its key, or come with --tls-key=FILE",
                "--listen=127.0.0.1:7001 --tls-key=a.key|--tls-key needs --tls-cert",
                "--listen=127.0.0.1:7001 --tls-password-file=a|--tls-password-file needs --tls-cert",
                "--listen=127.0.0.1:7001 --tls-client-ca=ca.crt|--tls-client-ca needs --tls-cert",
                "--listen=127.0.0.1:7001 --tls-peer-ca=ca.crt|--tls-peer-ca needs --tls-cert",
                "--listen=127.0.0.1:7001 --peers=a:7001 --tls-cert=a --tls-key=a|pass the CA of their certificates",
                "--listen=127.0.0.1:7001 --peers=a:7001 --tls-cert=a --tls-key=a --tls-peer-ca=a --access=a|--access needs --tls-client-ca",
                "--listen=127.0.0.1:0 --tls-cert=no.crt --tls-key=no.key|--tls-cert=no.crt and --tls-key=no.key cannot be used: no.crt does not exist",
                "--listen=127.0.0.1:0 --tls-cert=a --tls-key=a --insecure-plaintext|leave one of them out",
            })
    void shouldRefuseABadNode(final String options, final String message) {
        final List<String> args = new ArrayList<>(List.of("node"));
        args.addAll(List.of(options.split(" ", -1)));
        assertUsage(message, args.toArray(String[]::new));
    }

    @Test
    void shouldRefuseAHashKeyThatIsNone() throws IOException {
        final Path file = temp.resolve("key");
        Files.writeString(file, "0011");
        assertUsage("32 hexadecimal digits", keyed(file));
        Files.writeString(file, "not hexadecimal at all, no, no!!");
        assertUsage("32 hexadecimal digits", keyed(file));
        final Path absent = temp.resolve("absent");
        final Cli.Result result = assertUsage("--hash-key-file: " + absent + " does not exist", keyed(absent));
        assertFalse(result.err().contains("Exception"), result.err());
        Files.writeString(file, "00112233445566778899aabbccddeeff\n");
        Files.writeString(file, "\ufeff00112233445566778899aabbccddeeff\r\n");
        assertUsage("takes no key", "get", "--hash-key-file=" + file, "--target=" + NOBODY, "key");
    }

    private static String[] keyed(final Path file) {
        return new String[] {"get", "--hash=siphash-2-4", "--hash-key-file=" + file, "--target=" + NOBODY, "key"};
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "start", "--nothing"})
    void shouldNameTheHelpWhenThereIsNoSuchCommand(final String arg) {
        assertUsage("Try 'quorate --help'", arg.isEmpty() ? new String[0] : new String[] {arg});
    }

    @Test
    void shouldRefuseAClosedLoopThatInserts() {
        assertUsage(
                "the number of keys would have no limit",
                "run",
                "--target=" + NOBODY,
                "--closed=4",
                "--workload=ycsb-d");
    }

    @Test
    void shouldRefuseToFindLoadedKeysInNodesThatItStarts() {
        assertUsage(
                "--loaded with --target=inprocess, which has no keys when the run starts",
                "run",
                "--target=inprocess",
                "--seed=1",
                "--loaded");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "rin|there is no command rin: did you mean ring or run?",
                "comp|there is no command comp: did you mean compare?",
                "bogus|there is no command bogus: use atomic, certs, clean, cluster, compare, delete, doctor, export,",
                "run now|quorate run takes no argument now",
                "search --clsed=1|there is no option --clsed of quorate search",
                "get --target=a:1 --my=key|there is no option --my of quorate get: write -- before a key or value",
            })
    void shouldSuggestWhatIsMeant(final String args, final String message) {
        assertUsage(message, args.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--closed=4 --rate=5|--rate has no effect with --closed",
                "--closed=4 --steps=1k:1s|--steps has no effect with --closed",
                "--closed=4 --arrival=constant|--arrival has no effect with --closed",
                "--closed=4 --max-in-flight=5|--max-in-flight has no effect with --closed",
                "--closed=4 --overload=shed|--overload has no effect with --closed",
                "--steps=1k:1s --rate=5|--rate has no effect with --steps",
                "--loaded --seed=1 --no-preload|--no-preload has no effect with --loaded",
                "--target=noop --check=atomic|--check=atomic with --target=noop, which stores no values",
            })
    void shouldRefuseTwoOptionsOfWhichOneWouldBeIgnored(final String options, final String message) {
        final String target = options.contains("--target") ? "" : "--target=" + NOBODY + " ";
        assertUsage(message, ("run --out=" + temp.resolve("run") + " " + target + options).split(" ", -1));
    }

    @Test
    void shouldHelp() {
        final Cli.Result root = Cli.run("--help");
        assertEquals(0, root.exitCode());
        assertTrue(root.out().contains("130   interrupted"), root.out());
        for (final String command : new String[] {"load", "run", "node", "get", "put", "delete", "ring", "simulate"}) {
            assertTrue(root.out().contains("  " + command + " "), root.out());
            final Cli.Result help = Cli.run(command, "--help");
            assertEquals(0, help.exitCode(), help.toString());
            assertTrue(help.out().contains("quorate " + command), help.out());
            assertTrue(help.out().contains("Exit codes:"), help.out());
            assertTrue(help.out().contains("(default: "), help.out());
        }
        assertTrue(Cli.run("run", "--help").out().contains("(default: get=95,put=5)"));
    }

    @Test
    void shouldTellItsVersion() {
        final Cli.Result result = Cli.run("--version");
        assertEquals(0, result.exitCode());
        assertTrue(result.out().startsWith("quorate "), result.out());
        assertEquals(result.out(), Cli.run("run", "--version").out());
    }

    @Test
    void shouldWriteShellCompletion() {
        final Cli.Result result = Cli.run("generate-completion");
        assertEquals(0, result.exitCode());
        assertTrue(result.out().contains("--read-quorum"), "no options in the script");
    }

    private Cli.Result assertUsage(final String message, final String... args) {
        final Cli.Result result = Cli.run(args);
        assertEquals(ExitCode.USAGE, result.exitCode(), result.toString());
        assertTrue(result.err().contains(message), result.toString());
        assertFalse(result.err().contains("\tat "), "no stack trace: " + result);
        assertEquals("", result.out(), result.toString());
        assertFalse(Files.exists(temp.resolve("run")), "nothing may be written");
        return result;
    }
}

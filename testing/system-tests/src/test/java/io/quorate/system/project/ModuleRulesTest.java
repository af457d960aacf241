package io.quorate.system.project;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.PackageMatcher;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.quorate.system.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which module and package may know which, and what simulated code must not call. Lives here since this module sees all. */
@AnalyzeClasses(packages = "io.quorate", importOptions = ModuleRulesTest.NoTests.class)
class ModuleRulesTest {

    /** Leaves out tests wherever the build puts them, which ArchUnit's own option knows of one place only. */
    static final class NoTests implements ImportOption {
        @Override
        public boolean includes(final Location location) {
            return !location.contains("/test-classes/") && !location.contains("-tests.jar");
        }
    }

    /** The order of the modules, by their folders. */
    private static final List<String> LAYERS = List.of(
            "packaging/bom|proto|client-core|support/.*|load-targets/load-target-api",
            "transport-(direct|grpc|redis)",
            "server/.*",
            "transport-inprocess",
            "integrations/.*|testing/(testkit|junit)|load-targets/.*",
            "cli-support",
            "load-generator",
            "cli",
            "benchmarks|comparisons|testing/.*-tests");

    /** Each may depend only on those before it; the root package, which comes last, on all. */
    private static final List<String> CORE_ORDER = List.of(
            "thread.internal",
            "version..",
            "time",
            "ring..",
            "error..",
            "validation..",
            "transport",
            "transport.internal..",
            "metrics..",
            "quorum..",
            "engine..",
            "url..",
            "call.internal",
            "scan.internal");

    private static final List<String> MAKE_A_HASH_MAP = List.of("toMap", "groupingBy");
    private static final String[] CORE = corePackages();
    private static final String GRPC = "io.quorate.transport.grpc";
    private static final String NODE_GRPC = "io.quorate.server.grpc";
    private static final String WINDOW = "io.quorate.engine.internal.window";
    private static final String SERVING = "io.quorate.serving.internal";
    private static final String DIRECT = "io.quorate.transport.direct..";
    private static final String FILES = "io.quorate.internal..";
    private static final String[] JDK = {"java..", "javax.crypto..", "javax.net..", "javax.security.auth.x500"};
    private static final String[] NODE_VIEW_OF_CORE = {
        "io.quorate.version..",
        "io.quorate.time..",
        "io.quorate.ring..",
        "io.quorate.transport",
        "io.quorate.transport.internal.fields"
    };

    /** The one environment that is real, and what runs simulations and tells how long that took. */
    private static final Set<String> LOOKS_AT_CLOCK = Set.of(
            "io.quorate.time.SystemEnv",
            "io.quorate.testkit.simulation.SimulationSuite",
            "io.quorate.testkit.simulation.Minimiser");

    @ArchTest
    static final ArchRule CLIENT_CORE_KNOWS_NO_NETWORK_STACK = onlyKnow(CORE, new String[] {
        "jdk.jfr", "org.agrona..", "com.dynatrace.hash4j..", "org.HdrHistogram..", "org.jspecify..", "org.slf4j.."
    });

    @ArchTest
    static final ArchRule PROTO_KNOWS_ONLY_PROTOBUF_AND_STUBS = onlyKnow(
            new String[] {"io.quorate.proto.."},
            new String[] {"com.google.protobuf..", "com.google.common.util.concurrent", "io.grpc.."});

    @ArchTest
    static final ArchRule STORAGE_NODE_KNOWS_VERSION_RING_AND_SPI = onlyKnow(
            new String[] {"io.quorate.node.."},
            join(NODE_VIEW_OF_CORE, "org.agrona..", "com.dynatrace.hash4j..", "org.jspecify..", "org.slf4j.."));

    @ArchTest
    static final ArchRule THE_NODE_DOES_NOT_KNOW_ITS_SYNC = noClasses()
            .that()
            .haveNameMatching("io\\.quorate\\.node\\.(?!internal\\.StoreSync).*")
            .should()
            .dependOnClassesThat()
            .haveFullyQualifiedName("io.quorate.node.internal.StoreSync");

    @ArchTest
    static final ArchRule NODE_REQUESTS_KNOWS_CORE_NODE_AND_NETTY = onlyKnow(
            new String[] {SERVING + ".."},
            join(
                    CORE,
                    "io.quorate.node",
                    "io.quorate.node.internal",
                    FILES,
                    "com.dynatrace.hash4j..",
                    "io.grpc.netty.shaded.io.netty..",
                    "org.jspecify..",
                    "org.slf4j.."));

    @ArchTest
    static final ArchRule STORAGE_ROCKSDB_KNOWS_NODE_AND_ROCKSDB = onlyKnow(
            new String[] {"io.quorate.rocksdb.."},
            join(NODE_VIEW_OF_CORE, "io.quorate.node..", "org.rocksdb..", "org.jspecify..", "org.slf4j.."));

    @ArchTest
    static final ArchRule MICROMETER_KNOWS_CORE_AND_MICROMETER = onlyKnow(
            new String[] {"io.quorate.micrometer.."},
            join(CORE, "io.micrometer.core..", "org.HdrHistogram..", "org.jspecify.."));

    @ArchTest
    static final ArchRule NEAR_CACHE_KNOWS_CORE_CAFFEINE_AND_MICROMETER = onlyKnow(
            new String[] {"io.quorate.near.."},
            join(CORE, "com.github.benmanes.caffeine..", "io.micrometer.core..", "org.jspecify.."));

    @ArchTest
    static final ArchRule TRANSACTIONS_KNOW_ONLY_CORE =
            onlyKnow(new String[] {"io.quorate.transactions.."}, join(CORE, "org.jspecify.."));

    @ArchTest
    static final ArchRule OPENTELEMETRY_KNOWS_CORE_AND_ITS_API = onlyKnow(
            new String[] {"io.quorate.opentelemetry.."},
            join(CORE, "io.opentelemetry.api..", "io.opentelemetry.context..", "org.jspecify.."));

    @ArchTest
    static final ArchRule NODE_METRICS_KNOWS_NODE_AND_MICROMETER = onlyKnow(
            new String[] {"io.quorate.monitor.."},
            join(
                    NODE_VIEW_OF_CORE,
                    "io.quorate.node..",
                    "io.micrometer..",
                    "io.prometheus..",
                    "com.sun.net.httpserver",
                    "org.jspecify.."));

    @ArchTest
    static final ArchRule RING_SOURCE_KNOWS_NODE = onlyKnow(
            new String[] {"io.quorate.ringsource.internal"},
            join(NODE_VIEW_OF_CORE, "io.quorate.node..", FILES, "com.google.gson..", "org.jspecify..", "org.slf4j.."));

    @ArchTest
    static final ArchRule USER_FILES_KNOWS_ONLY_THE_JDK =
            onlyKnow(new String[] {FILES}, new String[] {"org.jspecify.."});

    @ArchTest
    static final ArchRule TARGET_API_KNOWS_ONLY_THE_JDK =
            onlyKnow(new String[] {"io.quorate.target.."}, new String[] {"org.jspecify.."});

    @ArchTest
    static final ArchRule TESTKIT_KNOWS_CORE_AND_NODE = onlyKnow(
            new String[] {"io.quorate.testkit.."},
            join(
                    CORE,
                    "io.quorate.node..",
                    "io.quorate.target..",
                    FILES,
                    "com.google.gson..",
                    "org.junit.jupiter.api..",
                    "org.jspecify..",
                    "org.slf4j.."));

    @ArchTest
    static final ArchRule LOAD_GENERATOR_NEEDS_NO_TESTKIT = noClasses()
            .that()
            .resideInAPackage("io.quorate.load..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.quorate.testkit..");

    @ArchTest
    static final ArchRule TESTKIT_NEEDS_JUNIT_ONLY_FOR_THE_CONTRACT = noClasses()
            .that(resideInAPackage("io.quorate.testkit..").and(not(resideInAPackage("io.quorate.testkit.contract.."))))
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.junit..")
            .because("the command line runs the simulation without JUnit");

    @ArchTest
    static final ArchRule TRANSPORT_INPROCESS_KNOWS_CORE_AND_NODE = onlyKnow(
            new String[] {"io.quorate.transport.inprocess.."},
            join(CORE, "io.quorate.node..", "org.jspecify..", "org.slf4j.."));

    @ArchTest
    static final ArchRule TRANSPORT_GRPC_KNOWS_CORE_PROTO_AND_GRPC = onlyKnow(new String[] {GRPC + ".."}, viewOfGrpc());

    @ArchTest
    static final ArchRule NODE_GRPC_KNOWS_THE_NODE_AND_THE_WIRE = onlyKnow(
            new String[] {NODE_GRPC + ".."}, join(viewOfGrpc(), GRPC + "..", "io.quorate.node..", SERVING + ".."));

    @ArchTest
    static final ArchRule TRANSPORT_DIRECT_KNOWS_ONLY_CORE_AND_THE_JDK =
            onlyKnow(new String[] {DIRECT}, join(CORE, FILES, "org.agrona..", "org.jspecify..", "org.slf4j.."));

    @ArchTest
    static final ArchRule REDIS_CLIENT_KNOWS_ONLY_NETTY =
            onlyKnow(new String[] {"io.quorate.redis.."}, new String[] {FILES, "io.netty..", "org.jspecify.."});

    @ArchTest
    static final ArchRule TRANSPORT_REDIS_KNOWS_CORE_AND_REDIS_CLIENT = onlyKnow(
            new String[] {"io.quorate.transport.redis.."},
            join(CORE, FILES, "io.quorate.redis..", "io.netty..", "org.jspecify..", "org.slf4j.."));

    @ArchTest
    static final ArchRule NODE_SERVER_KNOWS_ONLY_THE_PARTS_OF_A_NODE = onlyKnow(
            new String[] {"io.quorate.server"},
            join(
                    NODE_VIEW_OF_CORE,
                    "io.quorate.node",
                    "io.quorate.node.internal",
                    "io.quorate.ringsource.internal",
                    NODE_GRPC + "..",
                    // A node warms up with requests to itself.
                    "io.quorate.transport.direct",
                    "io.quorate.transport.grpc",
                    FILES,
                    "org.jspecify..",
                    "org.slf4j.."));

    @ArchTest
    static final ArchRule CLIENT_CODE_USES_NO_SERVER_CODE = noServerCode(clientCode());

    @ArchTest
    static final ArchRule A_SECOND_PROTOCOL_CAN_SHARE_RIGHTS_LIMITS_AND_TLS = noClasses()
            .that()
            .resideInAnyPackage(SERVING + ".access", SERVING + ".limits", "io.quorate.internal.tls")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.grpc..",
                    "com.google.protobuf..",
                    "io.quorate.proto..",
                    GRPC + ".internal.client",
                    NODE_GRPC + "..",
                    GRPC + ".internal.wire");

    /**
     * An API package and its internal ones know each other, so here they are one. Not so the transport SPI: its internal
     * packages are built on it for the transports, and it does not know them.
     */
    @ArchTest
    static final ArchRule NO_CYCLES = slices().assignedFrom(packages(
                    name -> name.replaceFirst("(io\\.quorate\\.(?!transport\\.internal).+)\\.internal(\\..*)?", "$1")))
            .should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule NO_CYCLES_BETWEEN_INTERNAL_PACKAGES = slices().assignedFrom(
                    packages(name -> name.contains(".internal.") ? name : ""))
            .should()
            .beFreeOfCycles();

    @ArchTest
    static final ArchRule COMMANDS_DO_NOT_KNOW_EACH_OTHER = slices().matching(
                    "io.quorate.[cli.internal|load.internal.cli].(cluster|doctor|load|node|operation|redis|report|run|search|simulate)")
            .should()
            .notDependOnEachOther();

    /** They let operations into a window, or report to it. All other code has only the read-only view. */
    private static final String DRIVES_A_WINDOW =
            ".*\\.(QuorumEngine|SendWindows?|Permit|RoundWindows?|RoundPermit|KeyDrivers|Backlog)(\\$.*)?";

    @ArchTest
    static final ArchRule THE_SEND_WINDOW_IS_SEALED = noClasses()
            .that()
            .resideOutsideOfPackage(WINDOW)
            .and()
            .haveNameNotMatching(DRIVES_A_WINDOW)
            .should()
            .accessClassesThat()
            .haveNameMatching(WINDOW + "\\.(AdaptiveLimit|Shedding)");

    @ArchTest
    static final ArchRule NO_STREAMS_ON_THE_HOT_PATH = noStreams(resideInAnyPackage(
                    "io.quorate.quorum..",
                    "io.quorate.version..",
                    "io.quorate.transport",
                    "io.quorate.transport.internal.frame")
            .or(DescribedPredicate.describe(
                    "ring lookup",
                    type -> type.getPackageName().equals("io.quorate.ring")
                            && (type.getSimpleName().startsWith("RingSnapshot")
                                    || type.getSimpleName().endsWith("KeyHash")))));

    @ArchTest
    static final ArchRule ONLY_THE_ENVIRONMENT_LOOKS_AT_CLOCK_AND_CHANCE = noClockOrChance(simulated()
            .and(not(DescribedPredicate.describe(
                    "beside the simulated", type -> LOOKS_AT_CLOCK.contains(type.getName())))));

    @ArchTest
    static final ArchRule NO_BORROWED_THREADS = noBorrowedThreads(simulated());

    @ArchTest
    static final ArchRule NO_COLLECTIONS_WITH_AN_ORDER_PER_JVM = noUnorderedCollections(simulated());

    /**
     * Iteration cannot be told from lookup here, since it goes through {@code Set} and {@code Map}; so who makes a hash table is
     * listed. Each of these looks things up in it, and never walks it.
     */
    private static final List<String> MAY_LOOK_UP = List.of(
            "io.quorate.ByteEntries",
            "io.quorate.engine.internal.feed.Copies",
            "io.quorate.engine.internal.operation.RepairQueue",
            "io.quorate.engine.internal.ring.PendingRingRequests",
            "io.quorate.ring.RingState",
            "io.quorate.testkit.simulation.NewVersionPerRetry");

    @ArchTest
    static final ArchRule NO_HASH_TABLES_THAT_ARE_WALKED = noHashTables(simulated()
            .and(not(
                    DescribedPredicate.describe("look things up only", type -> MAY_LOOK_UP.contains(type.getName())))));

    @Test
    void shouldDependOnlyOnEarlierModulesWhenTheCodeIsNoTest() throws IOException {
        final List<String> earlier = new ArrayList<>();
        int layer = 0;
        for (final String folder : Modules.folders()) {
            while (!folder.matches(LAYERS.get(layer))) {
                Assertions.assertTrue(++layer < LAYERS.size(), folder + " is out of order in pom.xml");
            }
            for (final String needed : Modules.compiledAgainst(folder)) {
                Assertions.assertTrue(earlier.contains(needed), folder + " needs " + needed + ", which comes later");
            }
            earlier.add(folder);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"transport-direct", "transport-grpc", "transport-redis"})
    void shouldBringNoNodeCodeWhenAnApplicationTakesANetworkTransport(final String folder) throws IOException {
        final Set<String> brought = Modules.broughtBy(folder);

        Assertions.assertTrue(brought.contains("client-core"), brought::toString);
        Assertions.assertEquals(
                List.of(),
                brought.stream()
                        .filter(name -> name.matches("server/.*|grpc-services"))
                        .toList());
    }

    @Test
    void shouldBringNoClientOfAnotherStoreWhenTheBenchmarksAreBuilt() throws IOException {
        final String others = ".*(lettuce|jedis|redisson|java-driver|curator|zookeeper|hazelcast|etcd).*";

        Assertions.assertTrue(Modules.broughtBy("comparisons").stream().anyMatch(name -> name.matches(others)));
        Assertions.assertEquals(
                List.of(),
                Modules.broughtBy("benchmarks").stream()
                        .filter(name -> name.matches(others))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({
        "package io.quorate.load, load-generator",
        "package io.quorate.cli, cli|cli-support",
        "import picocli, cli|cli-support|comparisons|load-generator"
    })
    void shouldFindCommandsOnlyInTheirHomesWhenAllSourcesAreRead(final String line, final String homes)
            throws IOException {
        final Set<String> found = new TreeSet<>();
        for (final Path source : Project.filesEndingIn(".java")) {
            if (source.toString().contains("/src/main/")
                    && Files.readString(source).contains(line)) {
                found.add(Project.ROOT.relativize(source).getName(0).toString());
            }
        }
        Assertions.assertEquals(homes, String.join("|", found));
    }

    /** By their sources, so that this module needs none of their frameworks. */
    @Test
    void shouldUseOnlyThePublicApiWhenAModuleIsAnAdapter() throws IOException {
        final List<Path> sources = Project.filesEndingIn(".java").stream()
                .filter(file -> file.toString()
                        .matches(".*/(shedlock|spring-serializer|spring-session|spring-cache|ycsb)/src/main/.*"))
                .toList();
        Assertions.assertFalse(sources.isEmpty());
        for (final Path source : sources) {
            // The serializer is the adapters' own.
            final String text = Files.readString(source).replace("io.quorate.serializer.internal", "");
            Assertions.assertFalse(text.contains(".internal."), source.toString());
        }
    }

    @TestFactory
    List<DynamicTest> shouldKeepTheOrderOfClientPackages() {
        final JavaClasses all =
                new ClassFileImporter().withImportOption(new NoTests()).importPackages("io.quorate");
        return IntStream.range(0, CORE_ORDER.size())
                .mapToObj(i -> DynamicTest.dynamicTest(CORE_ORDER.get(i), () -> {
                    final DescribedPredicate<JavaClass> later = DescribedPredicate.describe(
                            "a package behind " + CORE_ORDER.get(i), type -> isBehind(type.getPackageName(), i));
                    noClasses()
                            .that()
                            .resideInAPackage("io.quorate." + CORE_ORDER.get(i))
                            .should()
                            .dependOnClassesThat(later)
                            .check(all);
                }))
                .toList();
    }

    /** A rule that finds nothing says nothing, unless it is known to find what it looks for. */
    @Test
    void shouldFindWhatIsBannedWhenItIsThere() {
        final JavaClasses culprit = new ClassFileImporter().importClasses(BannedCalls.class);
        final DescribedPredicate<JavaClass> any = DescribedPredicate.alwaysTrue();

        assertFinds(noClockOrChance(any), culprit, List.of("clock", "clockByReference", "wall", "chance", "seedless"));
        assertFinds(noBorrowedThreads(any), culprit, List.of("borrowed", "timed", "parallel", "commonPool"));
        assertFinds(noUnorderedCollections(any), culprit, List.of("unordered", "identity"));
        assertFinds(noHashTables(any), culprit, List.of("hashed", "collected"));
        assertFinds(
                noServerCode(any),
                new ClassFileImporter().importClasses(OptionTablesTest.class),
                List.of("NodeServerBuilder"));
        assertFinds(noStreams(any), culprit, List.of("streams"));
        assertFinds(
                onlyKnow(new String[] {"io.quorate.system.project"}, new String[] {"io.quorate.ring.."}),
                new ClassFileImporter().importClasses(BannedCalls.class, ModuleRulesTest.class),
                List.of("com.tngtech.archunit"));
    }

    private static void assertFinds(final ArchRule rule, final JavaClasses culprit, final List<String> methods) {
        final String report =
                String.join("\n", rule.evaluate(culprit).getFailureReport().getDetails());
        for (final String method : methods) {
            Assertions.assertTrue(
                    report.contains(method), () -> rule.getDescription() + " misses " + method + ":\n" + report);
        }
        Assertions.assertFalse(report.contains("innocent"), report);
    }

    private static ArchRule onlyKnow(final String[] own, final String[] others) {
        final String[] allowed = join(join(JDK, own), others);
        return classes()
                .that()
                .resideInAnyPackage(own)
                .should()
                .onlyDependOnClassesThat(resideInAnyPackage(allowed).or(primitiveArrays()));
    }

    private static DescribedPredicate<JavaClass> primitiveArrays() {
        return DescribedPredicate.describe(
                "primitives", type -> type.getPackageName().isEmpty());
    }

    private static ArchRule noStreams(final DescribedPredicate<JavaClass> where) {
        return noClasses().that(where).should().dependOnClassesThat().resideInAPackage("java.util.stream..");
    }

    private static ArchRule noClockOrChance(final DescribedPredicate<JavaClass> where) {
        return noCall(where, "read a clock or a random source", target -> {
            final String name = target.getName();
            return switch (target.getOwner().getName()) {
                case "java.lang.System" -> name.equals("nanoTime") || name.equals("currentTimeMillis");
                case "java.lang.Thread" -> name.equals("sleep");
                case "java.lang.Math", "java.lang.StrictMath" -> name.equals("random");
                case "java.util.UUID" -> name.equals("randomUUID");
                case "java.util.concurrent.ThreadLocalRandom", "java.security.SecureRandom" -> true;
                case "java.util.Random", "java.util.SplittableRandom" -> takesNothing(target) && name.equals("<init>");
                case "java.time.Clock" -> name.startsWith("system") || name.startsWith("tick");
                case "java.util.Date" -> takesNothing(target) && name.equals("<init>");
                default -> target.getOwner().getPackageName().equals("java.time") && name.equals("now");
            };
        });
    }

    private static ArchRule noBorrowedThreads(final DescribedPredicate<JavaClass> where) {
        return noCall(where, "run on a pool of the JDK instead of a given executor", target -> {
            final String owner = target.getOwner().getName();
            final String name = target.getName();
            if (owner.startsWith("java.util.concurrent.Completa")) {
                return (name.endsWith("Async") && !takesExecutor(target))
                        || name.equals("orTimeout")
                        || name.equals("completeOnTimeout")
                        || name.equals("delayedExecutor");
            }
            return name.equals("parallelStream")
                    || (name.equals("parallel") && owner.startsWith("java.util.stream."))
                    || (name.equals("commonPool") && owner.equals("java.util.concurrent.ForkJoinPool"));
        });
    }

    private static ArchRule noUnorderedCollections(final DescribedPredicate<JavaClass> where) {
        return noCall(
                where,
                "use what differs from JVM to JVM: identity hashes, and the order of Set.of and Map.of",
                target -> {
                    final String owner = target.getOwner().getName();
                    final String name = target.getName().toLowerCase(Locale.ROOT);
                    if (owner.equals("java.lang.System")) {
                        return name.equals("identityhashcode");
                    }
                    if (owner.equals("java.util.stream.Collectors")) {
                        return name.equals("tounmodifiableset") || name.equals("tounmodifiablemap");
                    }
                    return (owner.equals("java.util.Set") || owner.equals("java.util.Map"))
                            && (name.equals("of") || name.equals("copyof") || name.equals("ofentries"));
                });
    }

    private static ArchRule noHashTables(final DescribedPredicate<JavaClass> where) {
        return noCall(where, "make a hash table without order", target -> {
            final String name = target.getName();
            return switch (target.getOwner().getName()) {
                case "java.util.HashMap",
                        "java.util.HashSet",
                        "java.util.IdentityHashMap",
                        "java.util.WeakHashMap",
                        "java.util.concurrent.ConcurrentHashMap" -> name.equals("<init>") || name.equals("newKeySet");
                case "java.util.stream.Collectors" ->
                    name.equals("toSet") || (!takesSupplier(target) && MAKE_A_HASH_MAP.contains(name));
                default -> false;
            };
        });
    }

    private static boolean takesSupplier(final AccessTarget target) {
        return target instanceof AccessTarget.CodeUnitAccessTarget call
                && call.getRawParameterTypes().stream()
                        .anyMatch(type -> type.getName().equals("java.util.function.Supplier"));
    }

    private static ArchRule noCall(
            final DescribedPredicate<JavaClass> where, final String what, final Predicate<AccessTarget> banned) {
        return noClasses()
                .that(where)
                .should()
                .accessTargetWhere(JavaAccess.Predicates.target(DescribedPredicate.describe(what, banned)))
                .as("no simulated class may " + what);
    }

    private static boolean takesNothing(final AccessTarget target) {
        return target instanceof AccessTarget.CodeUnitAccessTarget call
                && call.getRawParameterTypes().isEmpty();
    }

    private static boolean takesExecutor(final AccessTarget target) {
        return target instanceof AccessTarget.CodeUnitAccessTarget call
                && call.getRawParameterTypes().stream()
                        .anyMatch(type -> type.getName().equals("java.util.concurrent.Executor"));
    }

    private static DescribedPredicate<JavaClass> simulated() {
        return resideInAnyPackage(join(CORE, "io.quorate.node..", "io.quorate.testkit.simulation"));
    }

    private static boolean isBehind(final String packageName, final int index) {
        return packageName.equals("io.quorate")
                || CORE_ORDER.stream().skip(index + 1L).anyMatch(later -> PackageMatcher.of("io.quorate." + later)
                        .matches(packageName));
    }

    private static DescribedPredicate<JavaClass> clientCode() {
        return resideInAnyPackage(join(
                CORE,
                FILES,
                GRPC + "..",
                DIRECT,
                "io.quorate.transport.redis..",
                "io.quorate.redis..",
                "io.quorate.jackson..",
                "io.quorate.near..",
                "io.quorate.transactions..",
                "io.quorate.micrometer..",
                "io.quorate.opentelemetry.."));
    }

    private static DescribedPredicate<JavaClass> serverCode() {
        return resideInAnyPackage(
                "io.quorate.node..",
                "io.quorate.server..",
                "io.quorate.rocksdb..",
                "io.quorate.ringsource..",
                "io.quorate.monitor..",
                SERVING + "..");
    }

    private static ArchRule noServerCode(final DescribedPredicate<JavaClass> where) {
        return noClasses().that(where).should().dependOnClassesThat(serverCode());
    }

    /** Slices by package; the function gives the name of a package's slice, or nothing to leave it out. */
    private static SliceAssignment packages(final UnaryOperator<String> slice) {
        return new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(final JavaClass type) {
                final String name = slice.apply(type.getPackageName());
                return name.startsWith("io.quorate") ? SliceIdentifier.of(name) : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "packages";
            }
        };
    }

    private static String[] viewOfGrpc() {
        return join(
                CORE,
                FILES,
                "io.quorate.proto..",
                "com.google.protobuf..",
                "com.google.common..",
                "io.grpc..",
                "org.jspecify..",
                "org.slf4j..");
    }

    private static String[] corePackages() {
        return join(
                new String[] {"io.quorate"},
                CORE_ORDER.stream().map(name -> "io.quorate." + name).toArray(String[]::new));
    }

    private static String[] join(final String[] first, final String... second) {
        final String[] both = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}

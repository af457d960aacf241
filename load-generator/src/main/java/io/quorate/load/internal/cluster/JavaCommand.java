package io.quorate.load.internal.cluster;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The command that starts this program again. */
final class JavaCommand {

    /** The class-data archive, and options that keep the JVM from warning, are passed on; memory, agents and debuggers belong to this process alone. */
    private static final List<String> PASSED_ON = List.of(
            "--sun-misc-unsafe-memory-access=",
            "--enable-native-access=",
            "--add-exports=",
            "--add-opens=",
            "-XX:SharedArchiveFile=",
            "-Xlog:all=off:stdout",
            "-Xlog:all=warning:stderr",
            "-Xlog:cds");

    private static final String MAIN_CLASS = "io.quorate.cli.Quorate";

    private static final int FEW_PROCESSORS = 4;

    private JavaCommand() {}

    /** A JVM that is given two collectors does not start. Files of options may name one too. */
    private static boolean isCollectorInherited() {
        return Stream.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS")
                .map(System::getenv)
                .anyMatch(options -> options != null && options.matches("(?s).*(GC|@|File=|Flags=|AggressiveHeap).*"));
    }

    /** The command, to which arguments can be added. */
    static List<String> ofThisProgram() {
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (final String option : ManagementFactory.getRuntimeMXBean().getInputArguments()) {
            if (PASSED_ON.stream().anyMatch(option::startsWith)) {
                command.add(option);
            }
        }
        // The class Compilers lists the JIT threads only once, so their number must stay fixed.
        command.add("-XX:-UseDynamicNumberOfCompilerThreads");
        if (Runtime.getRuntime().availableProcessors() <= FEW_PROCESSORS && !isCollectorInherited()) {
            // G1's barriers make compiled code larger, so the compilers would need much longer.
            command.add("-XX:+UseSerialGC");
        }
        final String classPath = System.getProperty("java.class.path");
        // Only as a runnable jar does a jar say what it exports and which native access it needs.
        if (classPath.endsWith(".jar") && !classPath.contains(System.getProperty("path.separator"))) {
            command.add("-jar");
            command.add(classPath);
        } else {
            command.add("-cp");
            command.add(classPath);
            command.add(MAIN_CLASS);
        }
        return command;
    }
}

package io.quorate.target;

import java.util.List;
import java.util.OptionalInt;

/**
 * Creates the targets of one kind of cluster. The load generator finds providers with {@link java.util.ServiceLoader}, on its own class path and in the jars of {@code --plugin-path}.
 *
 * <p>A jar of {@code --plugin-path} has a class loader of its own, which shares only the JDK, this package and the slf4j API with the load
 * generator. It is the thread's context class loader while a target is created, connected and closed.
 *
 * <p><b>Threads.</b> Called by one thread at a time. <b>Guarantee.</b> Has a public constructor without parameters that does nothing slow.
 */
public interface TargetProvider {

    /** {@return the URL schemes of its targets, for example {@code redis} and {@code rediss}; lower case} */
    List<String> schemes();

    /** {@return one line about the cluster and its client, for {@code quorate targets}} */
    String description();

    /** {@return one line about what its targets promise about reads, and which options change it, for {@code quorate targets}} */
    default String promises() {
        return "depends on the server; each run reports it";
    }

    /** {@return the port of servers that a URL names without one; if there is none, URLs must name every port} */
    default OptionalInt defaultPort() {
        return OptionalInt.empty();
    }

    /** {@return the options that its URLs may have, beside those that every target has} */
    List<TargetOption> options();

    /**
     * Creates a target without connecting to it.
     *
     * @param config where the cluster is, and the options of the URL
     * @return a target to be connected and closed by the caller
     * @throws IllegalArgumentException if an option is not valid; the message names the option, its value and the fix, but no secret
     */
    Target create(TargetConfig config);
}

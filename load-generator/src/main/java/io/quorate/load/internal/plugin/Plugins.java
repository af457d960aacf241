package io.quorate.load.internal.plugin;

import io.quorate.target.TargetProvider;
import io.quorate.url.internal.NearNames;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the providers of load targets: in the jars that somebody names, in the class path, and in the folder {@code targets} beside this program.
 *
 * <p><b>Threads.</b> One. <b>Guarantee.</b> Loads nothing before it is asked. Each jar has a class loader of its own, see {@link SharedClasses}; one
 * that cannot be loaded does not keep others from being found.
 */
public final class Plugins {

    private static final String FOLDER = "targets";
    private static final String JAR = ".jar";
    private static final String META_INF = "META-INF";

    private final List<Path> named;
    private final @Nullable Path beside;
    private final List<String> problems = new ArrayList<>();

    /**
     * A provider that was found.
     *
     * @param origin where it comes from, for people
     */
    public record Found(TargetProvider provider, String origin) {}

    /**
     * Looks in the given places first.
     *
     * @param named jars, folders of jars, or folders of classes
     * @throws IllegalArgumentException if one does not exist
     */
    public Plugins(final List<Path> named) {
        this(named, besideProgram());
    }

    Plugins(final List<Path> named, final @Nullable Path beside) {
        this.named = List.copyOf(named);
        this.beside = beside;
        for (final Path path : named) {
            if (!Files.exists(path)) {
                throw new IllegalArgumentException("there is no " + path);
            }
        }
    }

    /** The folder of the jar that this program runs from; null if it does not run from one. */
    private static @Nullable Path besideProgram() {
        final String classPath = System.getProperty("java.class.path", "");
        return classPath.endsWith(JAR) && !classPath.contains(File.pathSeparator)
                ? Path.of(classPath).toAbsolutePath().resolveSibling(FOLDER)
                : null;
    }

    /**
     * Finds the provider of a scheme.
     *
     * @param scheme lower case
     * @return the first one found
     * @throws IllegalArgumentException if there is none; the message names those that are similar, or all
     */
    public TargetProvider named(final String scheme) {
        final TreeSet<String> schemes = new TreeSet<>();
        for (final Source source : sources()) {
            for (final TargetProvider provider : source.load()) {
                if (provider.schemes().contains(scheme)) {
                    return provider;
                }
                schemes.addAll(provider.schemes());
            }
        }
        final List<String> near = NearNames.to(scheme, schemes);
        final StringBuilder message = new StringBuilder("there is no target " + scheme + "://: ");
        if (!near.isEmpty()) {
            message.append("did you mean ").append(String.join(":// or ", near)).append("://?");
        } else if (schemes.isEmpty()) {
            message.append("none is installed; name its jar by --plugin-path.");
        } else {
            message.append("use ")
                    .append(String.join("://, ", schemes))
                    .append("://, or name its jar by --plugin-path.");
        }
        message.append(" Quorate nodes are named as quorate://host:port.");
        problems.forEach(problem -> message.append(' ').append(problem).append('.'));
        throw new IllegalArgumentException(message.toString());
    }

    /** {@return all providers that are installed} */
    public List<Found> all() {
        final List<Found> all = new ArrayList<>();
        for (final Source source : sources()) {
            source.load().forEach(provider -> all.add(new Found(provider, source.name())));
        }
        return all;
    }

    /** {@return what could not be loaded, and why, so far} */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    private List<Source> sources() {
        final List<Source> sources = new ArrayList<>();
        named.forEach(path -> addSources(path, sources));
        sources.add(new Source(null));
        if (beside != null && Files.isDirectory(beside)) {
            addSources(beside, sources);
        }
        return sources;
    }

    private void addSources(final Path path, final List<Source> into) {
        if (!Files.isDirectory(path) || Files.isDirectory(path.resolve(META_INF))) {
            into.add(new Source(path));
            return;
        }
        try (Stream<Path> files = Files.list(path)) {
            files.filter(file -> file.toString().endsWith(JAR)).sorted().forEach(jar -> into.add(new Source(jar)));
        } catch (final IOException | UncheckedIOException e) {
            problems.add(path + " cannot be read: " + e.getMessage());
        }
    }

    /** A jar or a folder of classes; without a path the class path. */
    private final class Source {

        private final @Nullable Path path;

        Source(final @Nullable Path path) {
            this.path = path;
        }

        String name() {
            return path == null ? "class path" : path.toString();
        }

        List<TargetProvider> load() {
            final List<TargetProvider> providers = new ArrayList<>();
            try {
                ServiceLoader.load(TargetProvider.class, loader()).forEach(providers::add);
            } catch (final ServiceConfigurationError | LinkageError | MalformedURLException e) {
                problems.add(name() + " cannot be loaded: " + e.getMessage());
            }
            return providers;
        }

        private ClassLoader loader() throws MalformedURLException {
            return path == null
                    ? Plugins.class.getClassLoader()
                    : new URLClassLoader(
                            path.toString(), new URL[] {path.toUri().toURL()}, new SharedClasses());
        }
    }
}

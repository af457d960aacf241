import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiConstructor;
import japicmp.model.JApiField;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javassist.CtBehavior;
import javassist.CtClass;
import javassist.CtMember;
import javassist.Modifier;
import javassist.NotFoundException;

/**
 * The comparison behind packaging/dist/check-api. Arguments: the project's folder, today's jars, and then NAME=JARS for each release, oldest first.
 * Prints every problem, and exits with 1 if there is one.
 */
public final class ApiCheck {

    /** This page explains the inside to contributors, and so promises nothing. */
    private static final Path PAGE_OF_INTERNALS = Path.of("docs", "architecture.md");

    /** The classes that release 3 marked as internal by a list. They are below {@code internal} in all later ones. */
    private static final String RELEASED_INTERNALS = "target/release/released-internals";

    private static final Pattern CODE_IN_MARKDOWN = Pattern.compile("(?s)```java.*?```|`[^`\n]+`");
    private static final Pattern CLASS_IN_SIGNATURE = Pattern.compile("L(io/quorate/[\\w/$]+)");

    private final Path root;
    private final Set<String> internal;
    private final Set<String> conflicts;
    private final Set<String> compared = new TreeSet<>();
    private final Set<String> usedConflicts = new TreeSet<>();
    private final Set<String> problems = new TreeSet<>();

    private ApiCheck(final Path root) throws IOException {
        this.root = root;
        this.internal = entries(RELEASED_INTERNALS);
        this.conflicts = entries("config/api-conflicts");
    }

    public static void main(final String[] args) throws IOException {
        final ApiCheck check = new ApiCheck(Path.of(args[0]));
        String newest = "";
        for (final String release : Arrays.asList(args).subList(2, args.length)) {
            final String[] nameAndJars = release.split("=", 2);
            newest = nameAndJars[0];
            check.compare(newest, nameAndJars[1], args[1]);
        }
        check.checkInternalClasses();
        check.checkConflicts(newest);
        check.problems.forEach(System.out::println);
        System.exit(check.problems.isEmpty() ? 0 : 1);
    }

    private void compare(final String release, final String oldJars, final String newJars) {
        compared.add(release);
        final JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        for (final JApiClass type : new JarArchiveComparator(options).compare(archives(oldJars), archives(newJars))) {
            if (isInternal(type.getFullyQualifiedName())) {
                continue;
            }
            type.getNewClass().filter(ApiCheck::isVisible).ifPresent(this::checkSignatures);
            if (type.getOldClass().filter(ApiCheck::isVisible).isPresent()) {
                checkClass(release, type);
            }
        }
    }

    private void checkClass(final String release, final JApiClass type) {
        final String name = type.getFullyQualifiedName();
        report(release, name, "", type);
        report(release, name, "", type.getSuperclass());
        type.getInterfaces().forEach(implemented -> report(release, name, "", implemented));
        for (final JApiField field : type.getFields()) {
            if (isPromised(field.getOldFieldOptional())) {
                report(release, name + "#" + field.getName(), "", field);
            }
        }
        for (final JApiConstructor constructor : type.getConstructors()) {
            if (isPromised(constructor.getOldConstructor())) {
                report(release, name + "#new", parameters(constructor), constructor);
            }
        }
        for (final JApiMethod method : type.getMethods()) {
            if (isPromised(method.getOldMethod()) && !isInheritedNow(type, method) && !isNewProtobufField(name, method) && !isInheritedFromProtobuf(type, method)) {
                report(release, name + "#" + method.getName(), parameters(method), method);
            }
        }
    }

    /** A new member counts too: an abstract one breaks those who implement its class. */
    private static boolean isPromised(final Optional<? extends CtMember> old) {
        return old.map(member -> isVisible(member.getModifiers())).orElse(true);
    }

    /** Each new field of a message adds methods to an interface that only generated code implements. */
    private static boolean isNewProtobufField(final String type, final JApiMethod method) {
        return type.startsWith("io.quorate.proto.") && type.endsWith("OrBuilder") && method.getOldMethod().isEmpty();
    }

    /** Some generators repeat this public method of the superclass in each message. japicmp has no protobuf in which to find it. */
    private static boolean isInheritedFromProtobuf(final JApiClass type, final JApiMethod method) {
        return method.getName().equals("getDescriptorForType")
                && method.getParameters().isEmpty()
                && type.getNewClass().filter(now -> now.getClassFile2().getSuperclass().equals("com.google.protobuf.GeneratedMessageV3")).isPresent();
    }

    /** japicmp calls a method removed that has moved to a new superclass, where callers still find it. */
    private static boolean isInheritedNow(final JApiClass type, final JApiMethod method) {
        if (method.getNewMethod().isPresent() || method.getOldMethod().isEmpty() || type.getNewClass().isEmpty()) {
            return false;
        }
        try {
            final CtBehavior old = method.getOldMethod().get();
            final int now = type.getNewClass().get().getMethod(old.getName(), old.getSignature()).getModifiers();
            return Modifier.isPublic(now)
                    && Modifier.isStatic(now) == Modifier.isStatic(old.getModifiers())
                    && Modifier.isFinal(type.getOldClass().orElseThrow().getModifiers());
        } catch (final NotFoundException e) {
            return false;
        }
    }

    private void report(final String release, final String member, final String parameters, final JApiCompatibility element) {
        for (final JApiCompatibilityChange change : element.getCompatibilityChanges()) {
            // Whoever implemented the abstract method keeps overriding it.
            if ((change.isBinaryCompatible() && change.isSourceCompatible()) || change.getType() == JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT) {
                continue;
            }
            if (conflicts.contains(release + " " + member)) {
                usedConflicts.add(release + " " + member);
            } else {
                problems.add(member + parameters + " breaks programs of " + release + " (" + change.getType()
                        + "): keep an old form as a deprecated forward, and give a new method of an interface a default");
            }
        }
    }

    private void checkSignatures(final CtClass type) {
        final List<String> supertypes = new ArrayList<>(List.of(type.getClassFile2().getInterfaces()));
        supertypes.add(type.getClassFile2().getSuperclass());
        supertypes.forEach(supertype -> checkHidden(supertype, type.getName()));
        checkSignature(type.getGenericSignature(), type.getName());
        final List<CtMember> members = new ArrayList<>(List.of(type.getDeclaredBehaviors()));
        members.addAll(List.of(type.getDeclaredFields()));
        for (final CtMember member : members) {
            if (isVisible(member.getModifiers())) {
                final String where = type.getName() + "#" + member.getName();
                checkSignature(member.getSignature(), where);
                checkSignature(member.getGenericSignature(), where);
                if (member instanceof CtBehavior behavior && behavior.getMethodInfo2().getExceptionsAttribute() != null) {
                    for (final String thrown : behavior.getMethodInfo2().getExceptionsAttribute().getExceptions()) {
                        checkHidden(thrown, where);
                    }
                }
            }
        }
    }

    private void checkSignature(final String signature, final String where) {
        if (signature != null) {
            CLASS_IN_SIGNATURE.matcher(signature).results().forEach(found -> checkHidden(found.group(1).replace('/', '.'), where));
        }
    }

    private void checkHidden(final String name, final String where) {
        if (isInternal(name)) {
            problems.add(name + " is internal, but " + where + " exposes it: hide it there, or make it API");
        }
    }

    private void checkInternalClasses() throws IOException {
        for (final String name : entries("config/api-changes")) {
            problems.add("config/api-changes lists " + name + ", but must stay empty: put a new class that is no API below a package internal");
        }
        final Map<Path, String> code = codeForUsers();
        for (final String name : internal) {
            final Pattern word = Pattern.compile("\\b" + Pattern.quote(name.substring(name.lastIndexOf('.') + 1)) + "\\b");
            code.forEach((page, text) -> {
                if (word.matcher(text).find()) {
                    checkHidden(name, page.toString());
                }
            });
        }
    }

    /** The code in the README, the docs and the samples. Prose is left out, since classes have names such as Write and Values. */
    private Map<Path, String> codeForUsers() throws IOException {
        final Map<Path, String> code = new LinkedHashMap<>();
        for (final String start : List.of("README.md", "docs", "samples")) {
            try (Stream<Path> files = Files.walk(root.resolve(start))) {
                for (final Path file : files.toList()) {
                    final Path page = root.relativize(file);
                    if (page.toString().endsWith(".md") && !page.equals(PAGE_OF_INTERNALS)) {
                        code.put(page, CODE_IN_MARKDOWN.matcher(Files.readString(file)).results().map(MatchResult::group).collect(Collectors.joining("\n")));
                    } else if (page.toString().endsWith(".java")) {
                        code.put(page, Files.readString(file).lines().filter(line -> line.startsWith("import ")).collect(Collectors.joining("\n")));
                    }
                }
            }
        }
        return code;
    }

    private void checkConflicts(final String newestRelease) throws IOException {
        final String upgrading = Files.readString(root.resolve("docs/upgrading.md"));
        for (final String conflict : conflicts) {
            final String member = conflict.substring(conflict.lastIndexOf('.') + 1).replace('#', '.');
            final String listed = "config/api-conflicts lists " + conflict;
            if (conflict.startsWith(newestRelease + " ")) {
                problems.add(listed + ", but no newer release contradicts it: keep the old form, as a deprecated forward");
            } else if (compared.contains(conflict.split(" ")[0]) && !usedConflicts.contains(conflict)) {
                problems.add(listed + ", which does not break: take it off the list");
            } else if (!upgrading.contains("`" + member + "`")) {
                problems.add(listed + ", but docs/upgrading.md does not name `" + member + "`: say there what users must change");
            }
        }
    }

    private boolean isInternal(final String name) {
        return name.contains(".internal.") || internal.contains(name.split("\\$")[0]);
    }

    /** A public class inside one that is not public cannot be named from outside. */
    private static boolean isVisible(final CtClass type) {
        try {
            return isVisible(type.getModifiers()) && (type.getDeclaringClass() == null || isVisible(type.getDeclaringClass()));
        } catch (final NotFoundException e) {
            throw new IllegalStateException("the class around " + type.getName() + " is in none of the jars", e);
        }
    }

    private static boolean isVisible(final int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static String parameters(final JApiBehavior behavior) {
        return behavior.getParameters().stream().map(JApiParameter::getType).collect(Collectors.joining(", ", "(", ")"));
    }

    private static List<JApiCmpArchive> archives(final String jars) {
        return Stream.of(jars.split(File.pathSeparator)).map(jar -> new JApiCmpArchive(new File(jar), "0")).toList();
    }

    private Set<String> entries(final String file) throws IOException {
        return Files.readAllLines(root.resolve(file)).stream()
                .map(String::strip)
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}

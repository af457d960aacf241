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
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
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
 * The comparison behind packaging/dist/check-api. Arguments: the project's folder, today's jars, the last release's folder, and its jars.
 * Prints every problem, and exits with 1 if there is one.
 */
public final class ApiCheck {

    /** This page explains the inside to contributors, and so promises nothing. */
    private static final String PAGE_OF_INTERNALS = "architecture.md";

    private static final Pattern CODE_IN_MARKDOWN = Pattern.compile("(?s)```(java|kotlin).*?```|`[^`\n]+`");
    private static final Pattern TYPE_NAME = Pattern.compile("\\b[A-Z]\\w+");
    private static final Pattern CLASS_IN_SIGNATURE = Pattern.compile("L(io/quorate/[\\w/$]+)");

    /** What the changelog says of the next release. */
    private final String changes;

    private final Set<String> problems = new TreeSet<>();

    private ApiCheck(final Path root) throws IOException {
        this.changes = Files.readString(root.resolve("CHANGELOG.md")).split("\n## ")[1];
    }

    public static void main(final String[] args) throws IOException {
        final ApiCheck check = new ApiCheck(Path.of(args[0]));
        check.compare(args[3], args[1], namesShownIn(Path.of(args[2])), namesShownIn(Path.of(args[0])));
        check.problems.forEach(System.out::println);
        System.exit(check.problems.isEmpty() ? 0 : 1);
    }

    private void compare(final String oldJars, final String newJars, final Set<String> shownThen, final Set<String> shownNow) {
        final JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        final Map<String, JApiClass> compared = new TreeMap<>();
        final Map<String, CtClass> released = new TreeMap<>();
        final Map<String, CtClass> present = new TreeMap<>();
        for (final JApiClass type : new JarArchiveComparator(options).compare(archives(oldJars), archives(newJars))) {
            if (isInternal(type.getFullyQualifiedName())) {
                continue;
            }
            final String name = type.getFullyQualifiedName();
            compared.put(name, type);
            type.getOldClass().filter(ApiCheck::isVisible).ifPresent(old -> released.put(name, old));
            type.getNewClass().filter(ApiCheck::isVisible).ifPresent(now -> present.put(name, now));
        }
        documented(released, shownThen).forEach(name -> checkClass(compared.get(name)));
        present.values().forEach(this::checkSignatures);

        final Set<String> documentedNow = documented(present, shownNow);
        for (final String name : present.keySet()) {
            // A nested type is documented with its outer one, and the wire by the .proto files.
            if (!documentedNow.contains(name) && !name.contains("$") && !name.startsWith("io.quorate.proto.")) {
                problems.add(name + " is public, but no page shows it or leads to it: document it, move it below internal, or take away its public");
            }
        }
    }

    /** The types that pages show, and those that their signatures lead to, such as the results of their methods. */
    private static Set<String> documented(final Map<String, CtClass> types, final Set<String> shownNames) {
        final Set<String> found = new TreeSet<>();
        final Deque<String> open = types.keySet().stream()
                .filter(name -> shownNames.contains(simpleName(name)))
                .collect(Collectors.toCollection(ArrayDeque::new));
        while (!open.isEmpty()) {
            final String name = open.pop();
            if (types.containsKey(name) && found.add(name)) {
                visitExposedTypes(types.get(name), (exposed, where) -> open.add(exposed));
            }
        }
        return found;
    }

    private void checkClass(final JApiClass type) {
        final String name = type.getFullyQualifiedName();
        if (type.getNewClass().filter(ApiCheck::isVisible).isEmpty()) {
            // One step in the changelog covers its members and its nested types.
            report(name.replaceFirst("\\$.*", ""), "", type);
            return;
        }
        report(name, "", type);
        report(name, "", type.getSuperclass());
        type.getInterfaces().forEach(implemented -> report(name, "", implemented));
        for (final JApiField field : type.getFields()) {
            if (isPromised(field.getOldFieldOptional())) {
                report(name + "#" + field.getName(), "", field);
            }
        }
        for (final JApiConstructor constructor : type.getConstructors()) {
            if (isPromised(constructor.getOldConstructor())) {
                report(name + "#new", parameters(constructor), constructor);
            }
        }
        for (final JApiMethod method : type.getMethods()) {
            if (isPromised(method.getOldMethod()) && !isInheritedNow(type, method) && !isNewProtobufField(name, method) && !isInheritedFromProtobuf(type, method)) {
                report(name + "#" + method.getName(), parameters(method), method);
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

    private void report(final String member, final String parameters, final JApiCompatibility element) {
        for (final JApiCompatibilityChange change : element.getCompatibilityChanges()) {
            // Whoever implemented the abstract method keeps overriding it.
            if ((change.isBinaryCompatible() && change.isSourceCompatible()) || change.getType() == JApiCompatibilityChangeType.METHOD_ABSTRACT_NOW_DEFAULT) {
                continue;
            }
            final String shortName = simpleName(member).replace('#', '.');
            if (!changes.contains("`" + shortName + "`")) {
                problems.add(member + parameters + " breaks programs of the last release (" + change.getType()
                        + "): keep it, or, if users gain by the change, give the upgrade step for `" + shortName + "` in CHANGELOG.md");
            }
        }
    }

    private void checkSignatures(final CtClass type) {
        visitExposedTypes(type, (name, where) -> {
            if (isInternal(name)) {
                problems.add(name + " is internal, but " + where + " exposes it: hide it there, or make it API");
            }
        });
    }

    /** Gives the visitor each type that a type's signatures name, and the place that names it. */
    private static void visitExposedTypes(final CtClass type, final BiConsumer<String, String> visitor) {
        final List<String> supertypes = new ArrayList<>(List.of(type.getClassFile2().getInterfaces()));
        supertypes.add(type.getClassFile2().getSuperclass());
        supertypes.forEach(supertype -> visitor.accept(supertype, type.getName()));
        visitSignature(type.getGenericSignature(), type.getName(), visitor);
        final List<CtMember> members = new ArrayList<>(List.of(type.getDeclaredBehaviors()));
        members.addAll(List.of(type.getDeclaredFields()));
        for (final CtMember member : members) {
            if (isVisible(member.getModifiers())) {
                final String where = type.getName() + "#" + member.getName();
                visitSignature(member.getSignature(), where, visitor);
                visitSignature(member.getGenericSignature(), where, visitor);
                if (member instanceof CtBehavior behavior && behavior.getMethodInfo2().getExceptionsAttribute() != null) {
                    for (final String thrown : behavior.getMethodInfo2().getExceptionsAttribute().getExceptions()) {
                        visitor.accept(thrown, where);
                    }
                }
            }
        }
    }

    private static void visitSignature(final String signature, final String where, final BiConsumer<String, String> visitor) {
        if (signature != null) {
            CLASS_IN_SIGNATURE.matcher(signature).results().forEach(found -> visitor.accept(found.group(1).replace('/', '.'), where));
        }
    }

    /** The names in the code of the README, the docs and the samples. Prose is left out, since classes have names such as Write and Values. */
    private static Set<String> namesShownIn(final Path root) throws IOException {
        final StringBuilder code = new StringBuilder();
        for (final String start : List.of("README.md", "docs", "samples")) {
            try (Stream<Path> files = Files.walk(root.resolve(start))) {
                for (final Path file : files.toList()) {
                    final Path page = root.relativize(file);
                    if (page.toString().endsWith(".md") && !page.endsWith(PAGE_OF_INTERNALS)) {
                        CODE_IN_MARKDOWN.matcher(Files.readString(file)).results().forEach(found -> code.append(found.group()));
                    } else if (page.toString().endsWith(".java")) {
                        Files.readString(file).lines().filter(line -> line.startsWith("import ")).forEach(code::append);
                    }
                }
            }
        }
        return TYPE_NAME.matcher(code).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    private static String simpleName(final String name) {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    private static boolean isInternal(final String name) {
        return name.contains(".internal.");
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
}

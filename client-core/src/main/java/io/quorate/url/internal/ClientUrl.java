package io.quorate.url.internal;

import io.quorate.ring.internal.Seeds;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A parsed URL: {@code quorate://a:7001,b:7001?consistency=linearizable&timeout=500ms}. Values have been checked for
 * their form, not for their range.
 *
 * <p><b>Threads.</b> Immutable. <b>Errors.</b> An {@link IllegalArgumentException}. It never shows what may be a secret.
 */
public final class ClientUrl {

    private static final String EXAMPLE = "quorate://10.0.0.4:7001,10.0.0.5:7001?timeout=500ms";
    private static final Pattern NAME = Pattern.compile("[A-Za-z][A-Za-z0-9_.-]{0,39}");
    private static final String SECRETS =
            "secrets come from files: use token-file, tls-password-file, or redis-user and redis-password-file";

    private final Scheme scheme;
    private final List<String> servers;
    private final Map<Parameter, String> parameters;

    private ClientUrl(final Scheme scheme, final List<String> servers, final Map<Parameter, String> parameters) {
        this.scheme = scheme;
        this.servers = servers;
        this.parameters = parameters;
    }

    public static ClientUrl parse(final String text) {
        final String url = text.strip();
        final Scheme scheme = Scheme.of(url);
        if (scheme == null) {
            throw new IllegalArgumentException(
                    "the URL must begin with quorate://, quorate+grpc://, quorate+redis:// or"
                            + " quorate+embedded://, as in " + EXAMPLE);
        }
        final String rest = url.substring(scheme.prefix().length());
        // Refuse an @ anywhere, not only among the servers: a password before it may contain a ? or a /.
        if (rest.indexOf('@') >= 0) {
            throw new IllegalArgumentException(
                    "the URL has an @, as for a login, but " + SECRETS + "; in a value, write %40");
        }
        if (rest.indexOf('#') >= 0) {
            throw new IllegalArgumentException("the URL has a #: in a value, write %23");
        }
        final int query = rest.indexOf('?');
        ClientUrl parsed = new ClientUrl(
                scheme, servers(scheme, query < 0 ? rest : rest.substring(0, query)), new EnumMap<>(Parameter.class));
        if (query >= 0) {
            for (final UrlQuery.Pair pair : UrlQuery.pairs(rest.substring(query + 1))) {
                parsed = pair.text().isEmpty() ? parsed : parsed.withPair(pair);
            }
        }
        return parsed;
    }

    private static List<String> servers(final Scheme scheme, final String text) {
        final String list = text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
        if (scheme == Scheme.EMBEDDED) {
            if (!list.isEmpty()) {
                throw new IllegalArgumentException(
                        "quorate+embedded:// starts its own nodes and takes no servers: write quorate+embedded://?nodes=3");
            }
            return List.of();
        }
        if (list.isEmpty()) {
            throw new IllegalArgumentException("the URL names no server: write it as in " + EXAMPLE);
        }
        if (list.indexOf('/') >= 0 || list.indexOf('=') >= 0) {
            throw new IllegalArgumentException(
                    "the URL has more than servers before its ?: name the scheme once, and no path, as in " + EXAMPLE);
        }
        return List.copyOf(Seeds.parse(list));
    }

    private ClientUrl withPair(final UrlQuery.Pair pair) {
        final String name = pair.name();
        final Parameter parameter = Parameter.named(name);
        if (parameter == null) {
            throw unknown(name);
        }
        if (parameters.containsKey(parameter)) {
            throw new IllegalArgumentException("the URL has " + name + " twice: remove one");
        }
        final boolean isBareFlag = !pair.hasValue() && parameter.form().kind() == Form.Kind.FLAG;
        return with(parameter, isBareFlag ? "true" : pair.value());
    }

    private IllegalArgumentException unknown(final String name) {
        if (!NAME.matcher(name).matches()) {
            return new IllegalArgumentException("the URL has a malformed parameter: write name=value, joined by &");
        }
        // Also for the builder's names, such as requestTimeout.
        final String word =
                name.replaceAll("([a-z])([A-Z])", "$1-$2").replace('_', '-').toLowerCase(Locale.ROOT);
        if (word.matches(".*(password|secret|token)|user(name)?")) {
            return new IllegalArgumentException("the URL has the parameter " + name + ", but " + SECRETS);
        }
        final List<String> names = Arrays.stream(Parameter.values())
                .filter(parameter -> parameter.schemes().contains(scheme))
                .map(Parameter::text)
                .toList();
        final List<String> near = new ArrayList<>(NearNames.to(word, names));
        names.stream()
                .filter(known -> word.contains(known) && !near.contains(known))
                .forEach(near::add);
        return new IllegalArgumentException("the URL has the unknown parameter " + name + ": "
                + (near.isEmpty()
                        ? "use one of " + String.join(", ", names)
                        : "did you mean " + String.join(" or ", near) + "?"));
    }

    /** A copy in which a parameter has this value, whatever it had before. */
    public ClientUrl with(final Parameter parameter, final String value) {
        if (!parameter.schemes().contains(scheme)) {
            throw new IllegalArgumentException(parameter.text() + " is for "
                    + parameter.schemes().stream().map(Scheme::prefix).collect(Collectors.joining(" and "))
                    + ", not for " + scheme.prefix() + ": leave it out");
        }
        if (parameter.form().read(value) == null) {
            // Show nothing after a wrong separator, since it may be a secret.
            final String shown = value.split("[;?=]", 2)[0];
            throw new IllegalArgumentException(parameter.text() + "=" + shown + (shown.equals(value) ? "" : "...")
                    + " must be " + parameter.form().advice() + (shown.equals(value) ? "" : "; join parameters by &"));
        }
        final Map<Parameter, String> changed = new EnumMap<>(parameters);
        changed.put(parameter, value);
        return new ClientUrl(scheme, servers, changed);
    }

    public Scheme scheme() {
        return scheme;
    }

    public List<String> servers() {
        return servers;
    }

    /** The values as they were written, without escapes. */
    public Map<Parameter, String> parameters() {
        return Collections.unmodifiableMap(parameters);
    }

    /** A parameter's value, or null; see {@link Form#read} for its type. */
    public <T> @Nullable T get(final Parameter parameter, final Class<T> type) {
        final String value = parameters.get(parameter);
        return value == null ? null : type.cast(parameter.form().read(value));
    }

    /** Passes a parameter's value on, if the URL has it. */
    public <T> void ifSet(final Parameter parameter, final Class<T> type, final Consumer<T> option) {
        final T value = get(parameter, type);
        if (value != null) {
            option.accept(value);
        }
    }

    public @Nullable Path file(final Parameter parameter) {
        return get(parameter, Path.class);
    }

    /** The constant that a choice names, or the default. */
    public <E extends Enum<E>> E choice(final Parameter parameter, final E otherwise) {
        final String word = get(parameter, String.class);
        return word == null
                ? otherwise
                : Enum.valueOf(
                        otherwise.getDeclaringClass(),
                        word.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Whether connections are to be encrypted. A file for TLS implies that. */
    public boolean wantsTls() {
        final Boolean told = get(Parameter.TLS, Boolean.class);
        for (final Parameter file :
                List.of(Parameter.TLS_CA, Parameter.TLS_CERT, Parameter.TLS_KEY, Parameter.TLS_PASSWORD_FILE)) {
            if (parameters.containsKey(file)) {
                if (Boolean.FALSE.equals(told)) {
                    throw new IllegalArgumentException("tls=false contradicts " + file.text() + ": remove one");
                }
                return true;
            }
        }
        return Boolean.TRUE.equals(told);
    }

    /** Text that {@link #parse} accepts. */
    @Override
    public String toString() {
        final StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
        parameters.forEach((parameter, value) -> query.add(parameter.text() + "="
                + URLEncoder.encode(value, StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("%2F", "/")));
        return scheme.prefix() + String.join(",", servers) + query;
    }
}

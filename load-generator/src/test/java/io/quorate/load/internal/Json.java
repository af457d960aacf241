package io.quorate.load.internal;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.Strictness;
import com.google.gson.reflect.TypeToken;
import java.util.List;
import java.util.Map;

/** Reads JSON into maps, lists, strings, doubles, booleans and null; strict, so that it finds what is malformed. */
public final class Json {

    private static final Gson STRICT =
            new GsonBuilder().setStrictness(Strictness.STRICT).create();

    private Json() {}

    public static Map<String, Object> object(final String text) {
        return STRICT.fromJson(text, new TypeToken<>() {});
    }

    /** Follows names and indices, for example {@code operations/0/response/count}. */
    public static Object at(final Object root, final String path) {
        Object value = root;
        for (final String step : path.split("/", -1)) {
            value = value instanceof List<?> list ? list.get(Integer.parseInt(step)) : ((Map<?, ?>) value).get(step);
        }
        return value;
    }

    public static long number(final Object root, final String path) {
        return ((Double) at(root, path)).longValue();
    }
}

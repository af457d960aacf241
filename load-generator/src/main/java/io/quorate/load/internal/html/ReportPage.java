package io.quorate.load.internal.html;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Assembles the page from template, styles, scripts and data.
 *
 * <p><b>Guarantee.</b> The page's content security policy allows only its own scripts and styles, by their hashes. Data
 * cannot close the element that contains it.
 */
final class ReportPage {

    /** The chart library's version, which is part of its path in the WebJar. */
    static final String UPLOT_VERSION = "1.6.30";

    private static final String UPLOT = "/META-INF/resources/webjars/uplot/" + UPLOT_VERSION + "/";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{([a-z-]+)}}");
    /** Gson escapes {@code <}, {@code >} and {@code &} by default, which the guarantee relies on. */
    private static final Gson GSON = new GsonBuilder().create();

    private ReportPage() {}

    /** {@code body} is the script that draws this kind of page, with the parts of {@code page.js}. */
    static String of(final JsonObject data, final String body) throws IOException {
        final String libraryStyle = resource(UPLOT + "dist/uPlot.min.css");
        final String style = resource("report.css");
        final String library =
                "/*\n" + resource(UPLOT + "LICENSE") + "*/\n" + resource(UPLOT + "dist/uPlot.iife.min.js");
        final String script = "(() => {\n" + resource("page.js") + resource(body) + "})();\n";
        final Map<String, String> parts = new LinkedHashMap<>();
        parts.put(
                "policy",
                "default-src 'none'; script-src " + hash(library) + " " + hash(script) + "; style-src "
                        + hash(libraryStyle) + " " + hash(style)
                        + "; img-src data:; base-uri 'none'; form-action 'none'");
        parts.put("title", escaped(data.get("title").getAsString()));
        parts.put("library-style", libraryStyle);
        parts.put("style", style);
        parts.put("data", GSON.toJson(data));
        parts.put("library", library);
        parts.put("script", script);
        return filled(resource("report.html"), parts);
    }

    /** Fills the template in one pass, so that text inside a part is never taken for a placeholder. */
    private static String filled(final String template, final Map<String, String> parts) {
        final StringBuilder page = new StringBuilder();
        final Matcher placeholder = PLACEHOLDER.matcher(template);
        while (placeholder.find()) {
            final String part = parts.get(placeholder.group(1));
            if (part == null) {
                throw new IllegalStateException("the template's placeholder " + placeholder.group(1) + " has no value");
            }
            placeholder.appendReplacement(page, "");
            page.append(part);
        }
        return placeholder.appendTail(page).toString();
    }

    private static String resource(final String name) throws IOException {
        try (InputStream in = ReportPage.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IOException("there is no " + name + " in this program");
            }
            // A browser turns CRLF into LF before it hashes a script or style.
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        }
    }

    private static String hash(final String content) {
        try {
            final byte[] digest = MessageDigest.getInstance("SHA-256").digest(content.getBytes(StandardCharsets.UTF_8));
            return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
        } catch (final NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }

    private static String escaped(final String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}

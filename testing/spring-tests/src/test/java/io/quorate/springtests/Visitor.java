package io.quorate.springtests;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;

/** A user with a cookie. */
final class Visitor {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private String cookie = "none=none";

    /** A second request of the same user. */
    static void askMeanwhile(final HttpServletRequest first, final String line) {
        final Visitor same = new Visitor();
        same.cookie = first.getHeader("Cookie");
        same.ask(first.getLocalPort(), line);
    }

    /** Has the same cookie, but a new one that it gets does not reach this visitor. */
    Visitor copy() {
        final Visitor copy = new Visitor();
        copy.cookie = cookie;
        return copy;
    }

    /** Takes a path, perhaps after a method. Returns the page, the path of a redirect, or else the status. */
    String ask(final int port, final String line) {
        final String[] parts = (line.startsWith("/") ? "GET " + line : line).split(" ", 2);
        return send(port, parts[1], HttpRequest.newBuilder().method(parts[0], HttpRequest.BodyPublishers.noBody()));
    }

    /** Posts a form. Returns the same as {@link #ask}. */
    String submit(final int port, final String path, final String form) {
        return send(
                port,
                path,
                HttpRequest.newBuilder()
                        .header("Content-Type", "application/x-www-form-urlencoded")
                        .POST(HttpRequest.BodyPublishers.ofString(form)));
    }

    String sessionId() {
        return new String(Base64.getDecoder().decode(cookie.split("=", 2)[1]), StandardCharsets.UTF_8);
    }

    private String send(final int port, final String path, final HttpRequest.Builder builder) {
        final HttpRequest request = builder.uri(URI.create("http://127.0.0.1:" + port + path))
                .header("Cookie", cookie)
                .timeout(Duration.ofMinutes(1))
                .build();
        final HttpResponse<String> response =
                HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        response.headers().allValues("Set-Cookie").forEach(set -> cookie = set.split(";", 2)[0]);
        return response.statusCode() == 200
                ? response.body()
                : response.headers()
                        .firstValue("Location")
                        .map(url -> url.replaceFirst("http://[^/]*", ""))
                        .orElse(Integer.toString(response.statusCode()));
    }
}

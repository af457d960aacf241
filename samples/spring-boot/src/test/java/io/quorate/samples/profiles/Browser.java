package io.quorate.samples.profiles;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;

/** A user with a cookie, whose requests go to the instances in rotation. */
final class Browser {

    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final List<String> instances;
    private String cookie = "none=none";
    private int requests;

    Browser(final List<String> instances) {
        this.instances = instances;
    }

    /** Another browser with the cookie that this one has now. */
    Browser copy() {
        final Browser copy = new Browser(instances);
        copy.cookie = cookie;
        return copy;
    }

    boolean isLoggedIn() {
        final HttpResponse<String> page = send("GET", "/me", "");
        assertEquals(page.body().equals("zoe") ? 200 : 302, page.statusCode());
        return page.statusCode() == 200;
    }

    void logIn(final String password) {
        submit("/login", "&username=zoe&password=" + password);
    }

    void submit(final String form, final String fields) {
        final String token = send("GET", form, "").body().replaceFirst("(?s).*name=\"_csrf\".*?value=\"(.*?)\".*", "$1");
        assertEquals(302, send("POST", form, "_csrf=" + token + fields).statusCode());
    }

    HttpResponse<String> send(final String method, final String path, final String body) {
        final String url = instances.get(requests++ % instances.size()) + path;
        final HttpRequest request = HttpRequest.newBuilder(URI.create(URI.create(url).toASCIIString()))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", body.startsWith("{") ? "application/json" : "application/x-www-form-urlencoded")
                .header("Cookie", cookie)
                .timeout(Duration.ofMinutes(2))
                .build();
        final HttpResponse<String> response = HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        response.headers().firstValue("Set-Cookie").ifPresent(set -> cookie = set.split(";")[0]);
        return response;
    }
}

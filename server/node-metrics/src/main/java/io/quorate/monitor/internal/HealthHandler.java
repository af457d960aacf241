package io.quorate.monitor.internal;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers probes: {@code /livez} as long as the process answers at all, {@code /readyz} as long as the node should get traffic. */
final class HealthHandler implements HttpHandler {
    private final Supplier<@Nullable String> notReady;

    HealthHandler(final Supplier<@Nullable String> notReady) {
        this.notReady = notReady;
    }

    @Override
    public void handle(final HttpExchange exchange) throws IOException {
        try (exchange) {
            switch (exchange.getRequestURI().getPath()) {
                case "/livez" -> answer(exchange, HttpURLConnection.HTTP_OK, "ok");
                case "/readyz" -> {
                    final String reason = notReady.get();
                    if (reason == null) {
                        answer(exchange, HttpURLConnection.HTTP_OK, "ok");
                    } else {
                        answer(exchange, HttpURLConnection.HTTP_UNAVAILABLE, reason);
                    }
                }
                default ->
                    answer(exchange, HttpURLConnection.HTTP_NOT_FOUND, "there are only /metrics, /livez and /readyz");
            }
        }
    }

    private static void answer(final HttpExchange exchange, final int status, final String text) throws IOException {
        final byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
        final boolean withBody = !exchange.getRequestMethod().equals("HEAD");
        exchange.sendResponseHeaders(status, withBody ? body.length : -1);
        if (withBody) {
            exchange.getResponseBody().write(body);
        }
    }
}

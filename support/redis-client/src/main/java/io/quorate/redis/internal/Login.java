package io.quorate.redis.internal;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The first commands on a connection, sent together: user and password, database, the client's name, and questions about the server. */
final class Login extends RedisCall {
    static final String INFO = "INFO";
    static final String CONFIG = "CONFIG";
    static final String PING = "PING";
    static final String GET = "GET";

    private static final String AUTH = "AUTH";
    private static final String SELECT = "SELECT";
    private static final String CLIENT = "CLIENT";

    /** Errors that are about the server's state and not about the command. A later dial may get the answer, so they do not pass for a refusal. */
    private static final List<String> UNAVAILABLE =
            List.of("BUSY", "LOADING", "DENIED", "MASTERDOWN", "TRYAGAIN", "CLUSTERDOWN", "ERR max number of clients");

    private final RedisServer server;
    private final Consumer<RedisInfo> accepted;
    private final BiConsumer<RedisFailure, String> refused;
    private final List<String> unanswered = new ArrayList<>();
    private String info = "";
    private @Nullable String appendFsync;

    Login(
            final RedisServer server,
            final Consumer<RedisInfo> accepted,
            final BiConsumer<RedisFailure, String> refused) {
        this.server = server;
        this.accepted = accepted;
        this.refused = refused;
    }

    /** Encodes the commands; returns their number. */
    int encode(final RedisQuestions questions, final String clientName) {
        final RespWriter writer = newCommand();
        final String password = server.password();
        if (password != null) {
            final byte[] secret = password.getBytes(StandardCharsets.UTF_8);
            final String user = server.user();
            writer.command(user == null ? 2 : 3).text(AUTH);
            if (user != null) {
                final byte[] name = user.getBytes(StandardCharsets.UTF_8);
                writer.argument(name, 0, name.length);
            }
            writer.argument(secret, 0, secret.length);
            unanswered.add(AUTH);
        }
        if (server.database() != 0) {
            writer.command(2).text(SELECT).text(Integer.toString(server.database()));
            unanswered.add(SELECT);
        }
        if (!clientName.isEmpty()) {
            // Servers refuse a name with a space, or with anything but printable ASCII.
            writer.command(3).text(CLIENT).text("SETNAME").text(clientName.replaceAll("[^!-~]", "_"));
            unanswered.add(CLIENT);
        }
        for (final String question : questions.commands()) {
            switch (question) {
                case CONFIG -> writer.command(3).text(CONFIG).text(GET).text("*appendfsync*");
                case GET -> writer.command(2).text(GET).text("load-probe");
                default -> writer.command(1).text(question);
            }
            unanswered.add(question);
        }
        return unanswered.size();
    }

    @Override
    protected void onReply(final RespReply reply) {
        final String command = unanswered.remove(0);
        final String problem = reply.isError() ? problem(command, reply) : null;
        if (problem != null) {
            // At once: a server that has no capacity for another client does not answer the other commands.
            refused.accept(RedisFailure.UNUSABLE, problem);
            return;
        }
        if (command.equals(INFO) && !reply.isError() && !reply.isArray()) {
            info = reply.text(0);
        } else if (command.equals(CONFIG)) {
            appendFsync = appendFsync(reply);
        }
        if (unanswered.isEmpty()) {
            accepted.accept(new RedisInfo(info, appendFsync));
        }
    }

    /** When the append-only file is synced; null if the user may not ask. */
    private static @Nullable String appendFsync(final RespReply settings) {
        String when = null;
        String unless = "";
        for (int i = 0; i + 1 < settings.size(); i += 2) {
            if (settings.text(i).equals("appendfsync")) {
                when = settings.text(i + 1);
            } else if (settings.text(i + 1).equals("yes")) {
                unless = ", but not while the file is rewritten (no-appendfsync-on-rewrite)";
            }
        }
        return when == null ? null : when + unless;
    }

    /** What an error means for the connection; null if it can be used without this command. */
    private @Nullable String problem(final String command, final RespReply error) {
        if (command.equals(AUTH)) {
            return error.isError("WRONGPASS")
                    ? "the server refuses user or password: check both"
                    : "the server refuses to log in: " + error.shown();
        }
        if (error.isError("NOAUTH")) {
            return "the server requires a password: give one";
        }
        if (command.equals(SELECT)) {
            return "database " + server.database() + " cannot be selected: " + error.shown();
        }
        // Servers and proxies word a refusal in many ways. A user who may not ask is told nothing, and can still work.
        return !command.equals(PING) && UNAVAILABLE.stream().anyMatch(error::isError) ? error.shown() : null;
    }

    @Override
    protected void onFailure(final RedisFailure failure, final boolean sent, final String detail) {
        refused.accept(failure, detail);
    }
}

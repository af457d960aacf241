package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.ServerList;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.internal.files.Secrets;
import io.quorate.load.internal.plugin.PluginName;
import io.quorate.load.internal.target.SimulatedServer;
import io.quorate.load.internal.target.SimulatedService;
import io.quorate.target.Target;
import io.quorate.target.TargetEvents;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** What {@code --target} names; checked, but not opened. */
public final class TargetName {

    /** Where operations go. */
    public enum Kind {
        /** Servers of a Quorate cluster. */
        SERVERS,
        /** Nodes that are started on this machine. */
        LOCAL,
        /** Nodes inside this program. */
        IN_PROCESS,
        /** Nowhere. */
        NO_OP,
        /** A simulated server. */
        SIMULATED,
        /** What a plugin knows, named by a URL. */
        PLUGIN
    }

    static final String LOCAL = "local";

    private final String text;
    private final Kind kind;
    private final @Nullable PluginName plugin;
    private final @Nullable Path data;

    private TargetName(final PluginName plugin) {
        this.text = plugin.toString();
        this.kind = Kind.PLUGIN;
        this.plugin = plugin;
        this.data = null;
    }

    private TargetName(final CommandSpec spec, final String text, final Kind kind) {
        this.text = text;
        this.kind = kind;
        this.plugin = null;
        this.data = null;
        switch (kind) {
            case SERVERS -> ServerList.parse(spec, "--target", text);
            case SIMULATED -> {
                try {
                    SimulatedService.parse(text);
                } catch (final IllegalArgumentException e) {
                    throw malformed(spec, text, e);
                }
            }
            default -> {}
        }
    }

    private TargetName(final TargetName other, final Path data) {
        this.text = other.text;
        this.kind = other.kind;
        this.plugin = other.plugin;
        this.data = data;
    }

    /** The same target, whose nodes keep their data in a folder, unless that is null; a usage error if the target starts no nodes. */
    TargetName withData(final CommandSpec spec, final @Nullable Path folder) {
        if (folder == null) {
            return this;
        }
        if (kind != Kind.LOCAL && kind != Kind.IN_PROCESS) {
            throw new UsageError(
                    spec,
                    "--data=" + folder + " is for nodes that the run starts, and --target=" + text
                            + " starts none: leave one of them out");
        }
        return new TargetName(this, folder);
    }

    /** {@return the folder in which its nodes keep their data; null for memory} */
    public @Nullable Path data() {
        return data;
    }

    /** Reads a target of any kind; a usage error if it is malformed. */
    public static TargetName of(final CommandSpec spec, final String text, final PluginOptions plugins) {
        final Kind kind =
                switch (text) {
                    case LOCAL -> Kind.LOCAL;
                    case "inprocess" -> Kind.IN_PROCESS;
                    case "noop" -> Kind.NO_OP;
                    default -> text.startsWith(SimulatedService.PREFIX) ? Kind.SIMULATED : Kind.SERVERS;
                };
        return kind == Kind.SERVERS ? ofServers(spec, text, plugins) : new TargetName(spec, text, kind);
    }

    /** Reads a target that keeps what this program wrote to it earlier; a usage error if it is malformed. */
    public static TargetName ofServers(final CommandSpec spec, final String text, final PluginOptions plugins) {
        if (!PluginName.isUrl(text)) {
            return new TargetName(spec, text, Kind.SERVERS);
        }
        try {
            return new TargetName(PluginName.of(text, plugins.plugins()));
        } catch (final IllegalArgumentException e) {
            throw malformed(spec, text, e);
        }
    }

    /** Says what is wrong with a target, without its password. */
    private static UsageError malformed(final CommandSpec spec, final String text, final IllegalArgumentException e) {
        return new UsageError(spec, "--target=" + Secrets.hide(text) + ": " + e.getMessage());
    }

    /** {@return the target as it was named, without a password} */
    public String text() {
        return text;
    }

    /** {@return what it is} */
    public Kind kind() {
        return kind;
    }

    /** {@return whether a Quorate client sends the load} */
    public boolean isQuorate() {
        return kind == Kind.SERVERS || kind == Kind.LOCAL || kind == Kind.IN_PROCESS;
    }

    /** {@return whether it was there before the command and stays, so that it may hold keys} */
    public boolean isLasting() {
        return kind == Kind.SERVERS || kind == Kind.PLUGIN || data != null;
    }

    /** Creates what a plugin knows; a usage error if an option is not valid. */
    public Target plugin(
            final CommandSpec spec, final ClientOptions options, final int maxInFlight, final TargetEvents events) {
        try {
            return Objects.requireNonNull(plugin, "not a plugin's")
                    .create(options.timeout(), options.reach().dialTimeout(), maxInFlight, events);
        } catch (final IllegalArgumentException e) {
            throw malformed(spec, text, e);
        }
    }

    /** {@return the simulated server that it names} */
    public SimulatedServer simulatedServer() {
        return SimulatedServer.parse(text);
    }
}

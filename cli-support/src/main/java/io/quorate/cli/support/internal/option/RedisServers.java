package io.quorate.cli.support.internal.option;

import io.quorate.cli.support.internal.program.CommandFailure;
import io.quorate.cli.support.internal.program.ExitCode;
import io.quorate.redis.internal.RedisServer;
import io.quorate.ring.KeyHash;
import io.quorate.ring.NodeDescriptor;
import io.quorate.ring.NodeSpace;
import io.quorate.ring.RingConfig;
import io.quorate.ring.RingState;
import io.quorate.time.Env;
import io.quorate.time.SystemEnv;
import io.quorate.transport.Transport;
import io.quorate.transport.grpc.GrpcTls;
import io.quorate.transport.redis.RedisDurability;
import io.quorate.transport.redis.RedisMembers;
import io.quorate.transport.redis.RedisRing;
import io.quorate.transport.redis.RedisSweep;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import io.quorate.transport.redis.internal.RedisRebuild;
import io.quorate.transport.redis.internal.RedisSettings;
import io.quorate.transport.redis.internal.RedisSpace;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Redis or Valkey servers as replicas. The one class that knows their transport, which is in a jar beside the program: whoever can be loaded
 * without that jar must not name its classes.
 */
public final class RedisServers {

    /** The compiler inlines this constant, so its users do not need the Redis jar. */
    static final int DEFAULT_PORT = RedisServer.DEFAULT_PORT;

    private static final String NEEDED = "io.quorate.transport.redis.RedisTransport";

    private final RedisTransportOptions options;

    private RedisServers(final RedisTransportOptions options) {
        this.options = options;
    }

    /** Prepares to connect, with these files for TLS, or in plaintext. Fails with a {@link CommandFailure} if the jar is missing. */
    public static RedisServers of(
            final RedisOptions login,
            final @Nullable GrpcTls files,
            final int maxInFlight,
            final Duration dialTimeout) {
        return of(login, files, maxInFlight, dialTimeout, null);
    }

    /** The same with a number of event loops; null for the default. */
    static RedisServers of(
            final RedisOptions login,
            final @Nullable GrpcTls files,
            final int maxInFlight,
            final Duration dialTimeout,
            final @Nullable Integer loops) {
        try {
            Class.forName(NEEDED);
        } catch (final ClassNotFoundException e) {
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "Redis servers need quorate-redis.jar in the directory of quorate.jar: copy it there; ./quorate and 'mvn"
                            + " -pl :quorate-transport-redis -am package' build it",
                    e);
        }
        final RedisTransportOptions usual = RedisTransportOptions.DEFAULT;
        try {
            return new RedisServers(new RedisTransportOptions(
                    login.user(),
                    null,
                    files == null ? null : new RedisTransportOptions.Tls(files.ca(), files.certificate(), files.key()),
                    login.keyPrefix(),
                    usual.maxKeyBytes(),
                    usual.maxValueBytes(),
                    Math.max(usual.maxInFlight(), maxInFlight),
                    loops == null ? usual.eventLoopThreads() : loops,
                    dialTimeout.toNanos(),
                    usual.silenceNs(),
                    login.passwordFile()));
        } catch (final IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /** Creates a transport to the servers. */
    Transport transport() {
        try {
            return RedisTransport.create(options);
        } catch (final IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /** Makes servers the members of a new ring, and returns a line about each. */
    public List<String> init(
            final List<NodeDescriptor> servers,
            final RingConfig placement,
            final boolean linearizablePuts,
            final @Nullable Integer writeQuorum,
            final String durability)
            throws InterruptedException {
        try (Env env = new SystemEnv("redis-init")) {
            final RedisRing ring = new RedisRing(servers, placement, linearizablePuts, 1, env);
            return (writeQuorum == null ? ring : ring.withWriteQuorum(writeQuorum))
                    .write(servers, durability(durability), options, env);
        } catch (final IOException e) {
            throw failure(e);
        } catch (final IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /** Changes the settings that are not null, and returns a line about each setting. */
    public List<String> configure(
            final List<NodeDescriptor> servers,
            final @Nullable String keyPrefix,
            final @Nullable Integer writeQuorum,
            final boolean turnsAtomicKeysOn)
            throws InterruptedException {
        try (Env env = new SystemEnv("redis-configure")) {
            final RedisSettings settings = new RedisSettings(options, env);
            return (turnsAtomicKeysOn ? settings.withAtomicKeys() : settings).change(servers, keyPrefix, writeQuorum);
        } catch (final IOException e) {
            throw failure(e);
        } catch (final IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /** Gives servers that have lost their data that of the others. */
    public void rebuild(
            final List<NodeDescriptor> servers,
            final RingConfig placement,
            final int readQuorum,
            final String durability,
            final Map<String, String> replaced,
            final boolean acceptLoss,
            final Consumer<String> progress)
            throws InterruptedException {
        try (Env env = new SystemEnv("redis-rebuild")) {
            new RedisRebuild(placement, readQuorum, durability(durability), options, env)
                    .run(servers, replaced, acceptLoss, progress);
        } catch (final IOException e) {
            throw failure(e);
        } catch (final IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /** Like {@code RedisMembers.Change}, for classes that are loaded without the Redis jar. */
    public record MemberChange(
            List<NodeDescriptor> added,
            List<NodeDescriptor> removed,
            Map<NodeDescriptor, String> zones,
            List<NodeDescriptor> skipped,
            boolean isResumed) {}

    /** Adds and removes members. Without approval, it only reports the checks. */
    public void changeMembers(
            final List<NodeDescriptor> servers,
            final MemberChange change,
            final @Nullable KeyHash keyedHash,
            final String durability,
            final BiPredicate<RingState, List<NodeDescriptor>> approval,
            final Consumer<String> progress)
            throws InterruptedException {
        try (Env env = new SystemEnv("redis-members")) {
            final RedisMembers members = new RedisMembers(keyedHash, durability(durability), options, env);
            final RedisMembers.Change wanted =
                    new RedisMembers.Change(change.added(), change.removed(), change.skipped(), change.isResumed());
            final AtomicBoolean isApproved = new AtomicBoolean();
            members.change(
                    servers,
                    wanted,
                    change.zones(),
                    (ring, after) -> {
                        isApproved.set(approval.test(ring, after));
                        return isApproved.get();
                    },
                    progress);
            if (!isApproved.get()) {
                members.check(servers, wanted, change.zones()).forEach(progress);
            }
        } catch (final IOException e) {
            throw failure(new IOException(
                    e.getMessage()
                            + ". Mend that, then repeat this command. To go on without a member that is down or has lost its data, add --skip",
                    e));
        } catch (final IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /** {@return how full the servers are that tell it, by member name} */
    public Map<String, NodeSpace> usage(final List<NodeDescriptor> servers) throws InterruptedException {
        return RedisSpace.usageOf(servers, options);
    }

    /** Frees the expired values of atomic keys. */
    public void sweep(
            final List<NodeDescriptor> servers,
            final RingConfig placement,
            final boolean isAllUpgraded,
            final Consumer<String> progress)
            throws InterruptedException {
        try (Env env = new SystemEnv("redis-sweep")) {
            final RedisSweep sweep = new RedisSweep(placement, options, env);
            (isAllUpgraded ? sweep.withAllUpgraded() : sweep).run(servers, progress);
        } catch (final IOException e) {
            throw failure(e);
        } catch (final IllegalArgumentException e) {
            throw unusable(e);
        }
    }

    /** {@return a watch on the servers, which the caller closes} */
    public RedisReadings watch() {
        return new RedisReadings(options);
    }

    private static RedisDurability durability(final String text) {
        try {
            return RedisDurability.valueOf(text.toUpperCase(Locale.ROOT));
        } catch (final IllegalArgumentException e) {
            throw new CommandFailure(
                    ExitCode.USAGE, "--durability=" + text + " is unknown: use checked, assumed or forgetful", e);
        }
    }

    private static CommandFailure unusable(final IllegalArgumentException e) {
        return new CommandFailure(ExitCode.USAGE, OptionNames.in(String.valueOf(e.getMessage())), e);
    }

    private static CommandFailure failure(final IOException e) {
        return new CommandFailure(ExitCode.CANNOT_CONNECT, OptionNames.in(String.valueOf(e.getMessage())), e);
    }
}

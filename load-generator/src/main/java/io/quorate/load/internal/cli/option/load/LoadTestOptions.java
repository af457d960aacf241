package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.cli.support.internal.option.OptionNames;
import io.quorate.cli.support.internal.program.UsageError;
import io.quorate.cli.support.internal.program.Version;
import io.quorate.load.internal.engine.LoadPlan;
import io.quorate.load.internal.slo.Objective;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Schedule;
import io.quorate.load.internal.workload.ValueSizes;
import io.quorate.load.internal.workload.Workload;
import io.quorate.target.Capabilities;
import io.quorate.target.Promise;
import io.quorate.transport.IdleStrategy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Options that {@code run}, {@code search} and {@code sweep} share. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class LoadTestOptions {

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Mixin
    private ClientOptions client;

    @Mixin
    private LoadTargetOptions target;

    @Mixin
    private PacingOptions load;

    @Mixin
    private ClientCountOption clients;

    @Mixin
    private WorkloadOptions workload;

    @Mixin
    private OutputOptions output;

    @Mixin
    private ConfigOptions config;

    /** {@return the options of the client} */
    public ClientOptions client() {
        return client;
    }

    /** {@return how many clients send the load} */
    public ClientCountOption clients() {
        return clients;
    }

    /** {@return the target} */
    public TargetName target() {
        return target.name();
    }

    /** {@return what the target promises about reads; null if only it knows, once it is connected} */
    public @Nullable Promise promise() {
        return switch (target().kind()) {
            case NO_OP, SIMULATED -> Promise.NONE;
            case SERVERS, LOCAL, IN_PROCESS -> TargetRules.promise(client);
            case PLUGIN -> null;
        };
    }

    /** {@return the options for pacing} */
    public PacingOptions load() {
        return load;
    }

    /** {@return the options of the workload} */
    public WorkloadOptions workload() {
        return workload;
    }

    /** {@return the options for results} */
    public OutputOptions output() {
        return output;
    }

    /** {@return the options for configuration files} */
    public ConfigOptions config() {
        return config;
    }

    /** Checks the options for a number of operations in flight, before anything is opened. */
    public void check(final int inFlight) {
        TargetRules.check(spec, client, target());
        load.check(inFlight);
    }

    /** Returns the workload; an invalid option is a usage error. */
    public Workload newWorkload() {
        final Capabilities limits = TargetRules.limits(client, target());
        return checked(workload.workload(limits.maxKeyBytes(), limits.maxValueBytes()));
    }

    /** Returns the workload of a trace, which is given the sizes for values of unknown length. */
    Workload newWorkload(final Function<ValueSizes, Replay> replay) {
        return checked(workload.replay(TargetRules.limits(client, target()).maxValueBytes(), replay));
    }

    /** Whether an option is in force that applies only to Quorate's plain keys. */
    boolean needsPlainKeys() {
        return target().isQuorate()
                && !WorkloadRules.optionsOfPlainKeys(spec, client).isEmpty();
    }

    private Workload checked(final Workload planned) {
        WorkloadRules.check(spec, planned, client, target());
        return planned;
    }

    /** What the options leave to this program or to the target, by option name. */
    public Map<String, @Nullable Object> decided(final Workload planned) {
        final Map<String, @Nullable Object> decided = new HashMap<>(TargetRules.transport(client.reach()));
        decided.putAll(TargetRules.decided(client, target()));
        decided.putAll(workload.decided(planned));
        return decided;
    }

    /** {@return the summary's line about the transport; none for a target that does not use one} */
    public List<String> transportLines() {
        if (target().kind() != TargetName.Kind.SERVERS && target().kind() != TargetName.Kind.LOCAL) {
            return List.of();
        }
        final IdleStrategy idle = client.reach().idle();
        return List.of("transport: " + OptionNames.value(client.reach().transportKind())
                + (idle == IdleStrategy.SLEEP ? "" : ", idle " + OptionNames.value(idle)));
    }

    /** Prints a summary of the load before it starts; {@code keyUse} follows the key distribution. */
    public void introduce(final Workload planned, final String keyUse) {
        final Replay replay = planned.replay();
        final String load = replay != null
                ? String.format(
                        Locale.ROOT, "trace of %,d operations%s", replay.trace().operations(), keyUse)
                : String.format(
                        Locale.ROOT,
                        "%s  %,d keys %s%s, values of %s bytes",
                        planned.mix(),
                        planned.keyCount(),
                        planned.keyChoice(),
                        keyUse,
                        planned.valueSizes());
        output.say(String.format(
                Locale.ROOT,
                "quorate %s  seed %d  %s  %s",
                Version.number(),
                workload.seed(),
                load,
                target().kind() == TargetName.Kind.PLUGIN ? target().text() : client.quorums()));
    }

    /** {@return a plan for the workload with so many operations in flight} */
    public LoadPlan.Builder plan(
            final Workload planned, final Schedule schedule, final Duration duration, final int inFlight) {
        return load.plan(planned, schedule, duration, TargetRules.drain(client), inFlight)
                .clients(clients.most());
    }

    /** Parses objectives, in order. An invalid one, or one for an operation that is not in the mix, is a usage error. */
    public List<Objective> objectives(final @Nullable List<String> texts, final Mix mix) {
        final List<Objective> parsed = new ArrayList<>();
        if (texts != null) {
            for (final String text : texts) {
                try {
                    parsed.addAll(Objective.parse(text));
                } catch (final IllegalArgumentException e) {
                    throw new UsageError(spec, String.valueOf(e.getMessage()).replaceFirst("^objective=", "--slo="), e);
                }
            }
        }
        for (final Objective objective : parsed) {
            final OperationType type = objective.type();
            if (type != null && !mix.includes(type)) {
                throw new UsageError(
                        spec,
                        "--slo=" + objective + " cannot be met, because there is no " + type.label() + " in --mix="
                                + mix + ": change one of them");
            }
        }
        return parsed;
    }
}

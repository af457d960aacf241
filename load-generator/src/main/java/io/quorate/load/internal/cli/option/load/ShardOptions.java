package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.program.UsageError;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option for one of several generators. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields
public final class ShardOptions {

    private static final int MAX_SHARDS = 1_024;
    private static final Pattern FORM = Pattern.compile("([0-9]{1,4})/([0-9]{1,4})");
    private static final String AUTO = "auto";

    /** Kubernetes sets it in every pod of an indexed job; it counts from 0. */
    private static final String JOB_INDEX = "JOB_COMPLETION_INDEX";

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--shard",
            paramLabel = "K/N",
            description =
                    "Run as generator K of the N that share one load, each with its own keys. Start all of them with the"
                            + " same options and seed, then combine their results with quorate merge. auto/N takes K from the"
                            + " index of a Kubernetes job, JOB_COMPLETION_INDEX.")
    private @Nullable String shard;

    /** {@return whether other generators share the load} */
    public boolean isShard() {
        return shard != null;
    }

    /** {@return the option, with the number that the generator has, or null} */
    public @Nullable String text() {
        return shard == null ? null : number() + 1 + "/" + of();
    }

    /** Checks the option before anything is opened. */
    public void check() {
        numbers();
    }

    /** {@return this generator's number, from 0} */
    public int number() {
        return numbers()[0] - 1;
    }

    /** {@return the number of generators} */
    public int of() {
        return numbers()[1];
    }

    private String jobNumber() {
        final String index = System.getenv(JOB_INDEX);
        if (index == null || !index.matches("[0-9]{1,3}")) {
            throw new UsageError(
                    spec,
                    "--shard=" + shard + " needs the environment variable " + JOB_INDEX + ", which is "
                            + (index == null ? "not set" : index)
                            + ": run an indexed job, or name the shard, for example 1/4");
        }
        return Integer.toString(Integer.parseInt(index) + 1);
    }

    private int[] numbers() {
        if (shard == null) {
            return new int[] {1, 1};
        }
        final Matcher matcher = FORM.matcher(shard.startsWith(AUTO) ? shard.replaceFirst(AUTO, jobNumber()) : shard);
        if (!matcher.matches()) {
            throw new UsageError(
                    spec,
                    "--shard=" + shard + " must be two numbers, for example 1/4 for the first of four generators");
        }
        final int k = Integer.parseInt(matcher.group(1));
        final int n = Integer.parseInt(matcher.group(2));
        if (k < 1 || k > n || n > MAX_SHARDS) {
            throw new UsageError(
                    spec,
                    "--shard=" + shard + ": the first number must be 1 to the second, which is at most " + MAX_SHARDS);
        }
        return new int[] {k, n};
    }
}

package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.option.ClientOptions;
import io.quorate.load.internal.workload.Mix;
import io.quorate.load.internal.workload.OperationType;
import io.quorate.load.internal.workload.Replay;
import io.quorate.load.internal.workload.Workload;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/** Which options a workload leaves without effect. */
final class WorkloadRules {

    /** They write numbers or tokens, whose size no option sets. */
    private static final Set<OperationType> WITHOUT_VALUES =
            EnumSet.of(OperationType.CAS, OperationType.INCREMENT, OperationType.LOCK, OperationType.LIMIT);

    private WorkloadRules() {}

    static void check(
            final CommandSpec spec, final Workload workload, final ClientOptions client, final TargetName target) {
        final Mix mix = workload.mix();
        if (WITHOUT_VALUES.containsAll(mix.included())) {
            for (final String name : List.of("value-size", "compressible")) {
                IneffectiveOption.reject(
                        spec, name, "has no effect with the mix " + mix + ", which writes only counters or locks");
            }
        }
        final Replay replay = workload.replay();
        if (replay != null && replay.valueLengths().stream().allMatch(lengths -> lengths.unknown() == 0)) {
            IneffectiveOption.reject(spec, "value-size", "has no effect with a trace that has the size of each value");
        }
        if (mix.onlyInserts() || mix.included().equals(List.of(OperationType.CREATE))) {
            IneffectiveOption.reject(
                    spec, "key-dist", "has no effect with the mix " + mix + ", whose keys are all new");
        }

        if (target.isQuorate() && (workload.hasAtomicValues() || !mix.hasPlainKeys())) {
            optionsOfPlainKeys(spec, client)
                    .forEach(name -> IneffectiveOption.reject(
                            spec,
                            name,
                            "has no effect on this load, whose keys are all atomic and always need a majority"));
        }
    }

    /** The options in force that apply only to plain keys. What says no more than that a majority is asked is true of atomic keys too. */
    static List<String> optionsOfPlainKeys(final CommandSpec spec, final ClientOptions client) {
        final List<String> names = new ArrayList<>();
        if (client.reach().isEventual()) {
            names.add("consistency");
        }
        if (client.readQuorum() != client.reach().majority()) {
            names.add("read-quorum");
        }
        if (client.writeQuorum() != client.reach().majority()) {
            names.add("write-quorum");
        }
        Stream.of("write-order", "read-fan-out")
                .filter(name -> IneffectiveOption.isChosen(spec, name))
                .forEach(names::add);
        return names;
    }
}

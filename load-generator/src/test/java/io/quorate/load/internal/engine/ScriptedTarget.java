package io.quorate.load.internal.engine;

import io.quorate.load.internal.workload.PlannedOperation;

/** A target of the engine that also sees what was planned. */
final class ScriptedTarget extends TestTarget {

    /** What a target does with an operation. */
    interface Script {
        void begin(PlannedOperation operation, Completion completion);
    }

    private final Script script;

    ScriptedTarget(final Script script) {
        this.script = script;
    }

    @Override
    protected void begin(final Completion completion, final byte[] key) {
        script.begin(((OperationSlot) completion).plan(), completion);
    }
}

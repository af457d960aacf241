package io.quorate.testkit.contract;

import io.quorate.testkit.TestRequest;
import org.jspecify.annotations.Nullable;

/** The hold of a contract test on a node: changes how it treats requests. */
public interface NodeGate {

    /**
     * Changes how requests are treated, those included that are held back. When this returns the change is in force.
     *
     * @param next the new behaviour
     */
    void behave(NodeBehaviour next);

    /** {@return a copy of the last read or store that arrived; null before the first, and where the node cannot show it} */
    @Nullable
    TestRequest lastRequest();
}

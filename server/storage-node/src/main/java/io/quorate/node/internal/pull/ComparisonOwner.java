package io.quorate.node.internal.pull;

/** Is told how the comparison with one peer ends. Exactly one call follows, unless the comparison is stopped. */
public interface ComparisonOwner {

    /** The store has all that the peer had when the comparison began, apart from what is damaged on either side. */
    void onCompared(boolean isPeerDamaged);

    /** The peer does not answer, has no vote, or serves another ring. */
    void onPeerUnfit(String problem);

    /** The peer has no hash tree, and the plan does not allow to read every key. */
    void onPeerWithoutTree();

    /** This node cannot store what it lacks, or has failed otherwise. */
    void onStoreRefuses(String problem);
}

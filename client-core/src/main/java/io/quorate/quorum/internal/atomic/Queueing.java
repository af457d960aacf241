package io.quorate.quorum.internal.atomic;

/** How an operation stands to the queue that replicas keep for a key with rivals. In a round of several, the last constant among them counts. */
public enum Queueing {
    /** It needs no turn, and leaves the queue as it is: any rival's round does what a get needs. */
    INDIFFERENT,

    /** It shares its client's turn, but asks for none: its condition would no longer hold after the wait. */
    SHARES,

    JOINS,

    /** It must not wait, not even for its own client's turn. */
    NEVER;

    static Queueing of(final Change.Kind kind) {
        return switch (kind) {
            case GET -> INDIFFERENT;
            case CONDITIONAL, CLAIMING -> SHARES;
            case CREATING, UPDATING, SETTLING -> JOINS;
            case REPEATABLE, BLIND, RELEASING -> NEVER;
        };
    }

    static Queueing ofAll(final Chain<Proposal> proposals) {
        Queueing all = INDIFFERENT;
        for (Proposal proposal = proposals.isEmpty() ? null : proposals.first();
                proposal != null;
                proposal = proposal.next()) {
            all = proposal.queueing().compareTo(all) > 0 ? proposal.queueing() : all;
        }
        return all;
    }

    /** Whether its prepare may be turned away. Any other closes the queue. */
    boolean yields() {
        return this == INDIFFERENT || this == JOINS;
    }
}

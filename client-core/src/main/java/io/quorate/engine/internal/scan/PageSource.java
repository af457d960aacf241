package io.quorate.engine.internal.scan;

import io.quorate.engine.internal.node.Node;
import io.quorate.engine.internal.node.Topology;
import io.quorate.transport.internal.fields.PageTerms;
import java.util.function.Consumer;

/** Gets pages from the members of a ring. */
public interface PageSource {
    /** How large a page may be, in bytes. */
    int maxBytes();

    /**
     * Asks a member for a page, which counts only if its store has voted in this ring throughout. It does not block or throw.
     *
     * @param onAnswer is called once, on any thread, at about the deadline at the latest
     */
    void read(
            Topology ring, Node member, byte[] prefix, PageTerms terms, long timeoutNs, Consumer<PageAnswer> onAnswer);
}

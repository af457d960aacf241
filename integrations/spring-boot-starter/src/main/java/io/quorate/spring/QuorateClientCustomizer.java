package io.quorate.spring;

import io.quorate.QuorateClientBuilder;

/** A bean that changes the builder of the starter's client, after the properties have been applied. */
@FunctionalInterface
public interface QuorateClientCustomizer {

    /**
     * Changes the builder. It must not connect.
     *
     * @param builder has the URL and the properties
     */
    void customize(QuorateClientBuilder builder);
}

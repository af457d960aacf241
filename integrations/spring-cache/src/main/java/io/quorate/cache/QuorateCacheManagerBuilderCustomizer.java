package io.quorate.cache;

/**
 * A bean that changes the auto-configured {@link QuorateCacheManager}. Several apply by their {@code @Order}.
 *
 * @since 0.7.0
 */
@FunctionalInterface
public interface QuorateCacheManagerBuilderCustomizer {

    /**
     * Called once, before the manager is built.
     *
     * @param builder has the properties already
     * @since 0.7.0
     */
    void customize(QuorateCacheManagerBuilder builder);
}

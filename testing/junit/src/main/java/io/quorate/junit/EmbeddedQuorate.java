package io.quorate.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test a new cluster inside this JVM. Tests and their {@code @BeforeEach} and {@code @AfterEach} methods take an
 * {@link io.quorate.transport.inprocess.EmbeddedCluster} or a {@link io.quorate.QuorateClient} as a parameter. Both are closed after the test.
 *
 * <p>On a method, it replaces that of the class. If a test with faults fails, its exception names the seed.
 */
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
@ExtendWith(QuorateExtension.class)
public @interface EmbeddedQuorate {

    /** {@return the number of nodes} */
    int nodes() default 3;

    /** {@return N, the copies of each key; with fewer nodes, each has one} */
    int replicationFactor() default 3;

    /** {@return whether cluster and client are {@code LINEARIZABLE}} */
    boolean linearizable() default false;

    /** {@return the chance that a request is lost, and also that a reply is, 0 to 1} */
    double drop() default 0;

    /** {@return the longest random delay of a request, and also of a reply, in milliseconds} */
    long maxDelayMs() default 0;

    /** {@return the seed of the faults; 0 for a new one in each test} */
    long seed() default 0;
}

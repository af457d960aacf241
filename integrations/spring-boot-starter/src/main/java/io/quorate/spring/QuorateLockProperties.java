package io.quorate.spring;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The properties below {@code quorate.lock}.
 *
 * @param namespace Keeps the ShedLock locks of this application apart from those of others.
 * @param shutdownTimeout How long a shutdown waits for jobs that hold a lock, counted from its start.
 */
@ConfigurationProperties("quorate.lock")
record QuorateLockProperties(
        @DefaultValue("") String namespace,
        @DefaultValue("20s") Duration shutdownTimeout) {}

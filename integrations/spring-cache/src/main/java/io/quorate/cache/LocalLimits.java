package io.quorate.cache;

import java.time.Duration;
import org.springframework.util.unit.DataSize;

/** How large and how stale the local copies of a cache may get. */
record LocalLimits(DataSize size, Duration maxStaleness, boolean refreshesAhead) {}

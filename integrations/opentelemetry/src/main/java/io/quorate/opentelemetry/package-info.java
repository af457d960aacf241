/** Traces a client's operations with OpenTelemetry. */
@NullMarked
package io.quorate.opentelemetry;

import org.jspecify.annotations.NullMarked;

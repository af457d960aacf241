/** Publishes a client's metrics through Micrometer. */
@NullMarked
package io.quorate.micrometer;

import org.jspecify.annotations.NullMarked;

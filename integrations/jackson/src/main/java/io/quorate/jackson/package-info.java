/** Codecs that store values as JSON. */
@NullMarked
package io.quorate.jackson;

import org.jspecify.annotations.NullMarked;

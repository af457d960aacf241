/** A load target as others write them; tests install it as a plugin. Knows nothing but the JDK and the API of targets. */
@NullMarked
package io.quorate.load.internal.memory;

import org.jspecify.annotations.NullMarked;

/** The generator's own health and highest rate, to detect runs whose times say more about the generator than about the target. */
@NullMarked
package io.quorate.load.internal.health;

import org.jspecify.annotations.NullMarked;

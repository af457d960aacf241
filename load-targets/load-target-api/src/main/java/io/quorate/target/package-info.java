/** The SPI of load targets: implement {@link io.quorate.target.TargetProvider} to put another kind of cluster under load. */
@NullMarked
package io.quorate.target;

import org.jspecify.annotations.NullMarked;

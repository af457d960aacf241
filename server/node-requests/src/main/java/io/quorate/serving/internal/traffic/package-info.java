/** Who keeps a node busy: counts for each connection, and samples of the calls while an operator asks.
 *
 * <p>Source: N. Duffield, C. Lund, M. Thorup, "Priority sampling for estimation of arbitrary subset sums", JACM 2007.
 */
@NullMarked
package io.quorate.serving.internal.traffic;

import org.jspecify.annotations.NullMarked;

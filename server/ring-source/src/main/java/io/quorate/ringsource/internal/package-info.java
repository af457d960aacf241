/** Where the members of a cluster are kept, and how nodes follow them. */
@NullMarked
package io.quorate.ringsource.internal;

import org.jspecify.annotations.NullMarked;

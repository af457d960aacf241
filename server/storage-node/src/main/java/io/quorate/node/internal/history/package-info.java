/** What a store remembers of itself, of its peers' stores and of its cluster's history. */
@NullMarked
package io.quorate.node.internal.history;

import org.jspecify.annotations.NullMarked;

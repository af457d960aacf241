/** The node's own records as background work sees them: pages, digests and the age of tombstones. */
@NullMarked
package io.quorate.node.internal.store;

import org.jspecify.annotations.NullMarked;

/** Strictly serializable transactions over any keys, without a leader. Start with {@link io.quorate.transactions.Transactions}. */
@NullMarked
package io.quorate.transactions;

import org.jspecify.annotations.NullMarked;

/**
 * The protocol of transactions, which {@code docs/internals/transactions.md} explains. Nothing here blocks, so the simulation can drive it. It can
 * change in any release.
 */
@NullMarked
package io.quorate.transactions.internal;

import org.jspecify.annotations.NullMarked;

/** What the contracts and Quorate's own tests share. */
@NullMarked
package io.quorate.testkit.contract.internal;

import org.jspecify.annotations.NullMarked;

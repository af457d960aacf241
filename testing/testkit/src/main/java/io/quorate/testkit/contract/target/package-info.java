/** The contract suite of load targets: extend {@link io.quorate.testkit.contract.target.TargetContract} to test your own. */
@NullMarked
package io.quorate.testkit.contract.target;

import org.jspecify.annotations.NullMarked;

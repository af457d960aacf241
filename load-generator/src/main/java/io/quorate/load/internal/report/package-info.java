/** The results of a run: table, run folder, verdict. */
@NullMarked
package io.quorate.load.internal.report;

import org.jspecify.annotations.NullMarked;

/** {@code quorate compare}, {@code merge}, {@code report} and {@code verify}: commands for finished runs. */
@NullMarked
package io.quorate.load.internal.cli.report;

import org.jspecify.annotations.NullMarked;

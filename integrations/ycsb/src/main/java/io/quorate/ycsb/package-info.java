/** A binding for YCSB 0.17, on atomic keys. */
@NullMarked
package io.quorate.ycsb;

import org.jspecify.annotations.NullMarked;

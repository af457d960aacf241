/** What applications do with a store, measured on Quorate and on Redis Cluster with Jedis and Lettuce. */
@NullMarked
package io.quorate.comparison.internal.jobs;

import org.jspecify.annotations.NullMarked;

/** A CacheManager on atomic keys, for Spring Boot 3.5 and 4. */
@NullMarked
package io.quorate.cache;

import org.jspecify.annotations.NullMarked;

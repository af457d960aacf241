/** The Spring Boot starter: set {@code quorate.url}, and inject a {@link io.quorate.QuorateClient}. */
@NullMarked
package io.quorate.spring;

import org.jspecify.annotations.NullMarked;

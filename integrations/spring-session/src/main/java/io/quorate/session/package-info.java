/** HTTP sessions of servlet applications on atomic keys, for Spring Boot 3.5 and 4. */
@NullMarked
package io.quorate.session;

import org.jspecify.annotations.NullMarked;

package io.quorate.samples.profiles;

import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;

/** A service with profiles, unique user names, a login, a counter and a job. The starter makes its client from {@code quorate.url}. */
@SpringBootApplication
@EnableCaching
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "10m")
public class ProfilesApplication {

    public static void main(final String[] arguments) {
        SpringApplication.run(ProfilesApplication.class, arguments);
    }

    /** Only one page needs the login, so that curl can try the others. */
    @Bean
    SecurityFilterChain security(final HttpSecurity http) throws Exception {
        return http.authorizeHttpRequests(pages -> pages.requestMatchers("/me").authenticated().anyRequest().permitAll())
                .csrf(csrf -> csrf.ignoringRequestMatchers("/users/**", "/visits"))
                .formLogin(login -> login.defaultSuccessUrl("/me"))
                .build();
    }
}

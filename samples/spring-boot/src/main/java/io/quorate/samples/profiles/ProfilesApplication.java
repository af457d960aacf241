package io.quorate.samples.profiles;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** A service with profiles, unique user names, expiring sessions and a counter. The starter makes its client from {@code quorate.url}. */
@SpringBootApplication
public class ProfilesApplication {

    public static void main(final String[] arguments) {
        SpringApplication.run(ProfilesApplication.class, arguments);
    }
}

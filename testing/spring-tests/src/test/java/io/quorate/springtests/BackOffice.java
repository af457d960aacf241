package io.quorate.springtests;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Another main class with the pages of the {@link Shop}. Unlike that, it gets a generated subclass. */
@Configuration
@EnableAutoConfiguration
@Import(Shop.class)
public class BackOffice {}

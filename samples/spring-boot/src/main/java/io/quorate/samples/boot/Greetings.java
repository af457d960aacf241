package io.quorate.samples.boot;

import io.quorate.QuorateClient;
import io.quorate.transport.redis.RedisTransport;
import io.quorate.transport.redis.RedisTransportOptions;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Writes a key to Redis servers and reads it back, with a client that is a bean. */
@SpringBootApplication
public class Greetings {

    public static void main(final String[] arguments) {
        SpringApplication.run(Greetings.class, arguments).close();
    }

    /** One client serves all threads. Spring closes it, and the client closes its transport. */
    @Bean
    QuorateClient client(@Value("${servers}") final String servers) {
        return QuorateClient.builder()
                .target(servers)
                .transport(RedisTransport.create(RedisTransportOptions.DEFAULT))
                .dialTimeout(Duration.ofSeconds(30))
                .requestTimeout(Duration.ofSeconds(10))
                .connect();
    }

    @Bean
    CommandLineRunner greet(final QuorateClient client) {
        return arguments -> {
            client.put("greeting", "hello");
            System.out.println("got " + client.get("greeting").text() + " in Spring Boot");
        };
    }
}

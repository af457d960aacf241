package io.quorate.samples.profiles;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.quorate.QuorateClient;
import io.quorate.junit.EmbeddedQuorate;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@EmbeddedQuorate(maxDelayMs = 2)
class AccountsTest {

    @Test
    void shouldHaveOneWinnerWhenManyWantTheSameName(final QuorateClient client) {
        final Accounts accounts = new Accounts(client);

        final List<Profile> winners = IntStream.range(0, 20)
                .parallel()
                .mapToObj(i -> new Profile("Zoë " + i, "Liège"))
                .filter(profile -> accounts.register("zoë", profile))
                .toList();

        assertEquals(List.of(accounts.profile("zoë").orElseThrow()), winners);
    }

    @Test
    void shouldShareTheLimitWhenTwoServicesGreet(final QuorateClient client) {
        final List<Accounts> services = List.of(new Accounts(client), new Accounts(client));

        assertEquals(3, IntStream.range(0, 6).filter(i -> services.get(i % 2).tryToGreet("zoë").allowed()).count());
    }
}

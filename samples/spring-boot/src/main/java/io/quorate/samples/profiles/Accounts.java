package io.quorate.samples.profiles;

import io.quorate.AtomicKeys;
import io.quorate.AtomicMap;
import io.quorate.Codec;
import io.quorate.QuorateClient;
import io.quorate.QuorateMap;
import io.quorate.RateLimitResult;
import io.quorate.RateLimiter;
import io.quorate.jackson.JacksonCodec;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

/** Everything that the service stores. */
@Service
public class Accounts {

    private final AtomicKeys atomic;
    /** By id. Plain keys, because nobody competes for an id. */
    private final QuorateMap<Profile> profiles;
    /** The id of each user name. */
    private final AtomicMap<String> names;
    private final RateLimiter greetings;

    public Accounts(final QuorateClient client) {
        this.atomic = client.atomic();
        this.profiles = client.map("profiles", JacksonCodec.of(Profile.class));
        this.names = atomic.map("names", Codec.TEXT);
        this.greetings = atomic.rateLimiter("greetings", 3, Duration.ofMinutes(1));
    }

    /** Returns false if the name is taken. */
    public boolean register(final String name, final Profile profile) {
        // The profile first, so that no crash can leave a name without one.
        final String id = UUID.randomUUID().toString();
        profiles.put(id, profile);
        if (names.putIfAbsent(name, id)) {
            return true;
        }
        profiles.delete(id);
        return false;
    }

    /** A hit is local, and sends nothing. An absent name may be registered at any time, so it is not cached. */
    @Cacheable(cacheNames = "profiles", unless = "#result == null")
    public Optional<Profile> profile(final String name) {
        return names.get(name).flatMap(profiles::get);
    }

    /** The limit holds for all instances together. */
    public RateLimitResult tryToGreet(final String name) {
        return greetings.tryAcquire(name);
    }

    public long visits() {
        return atomic.get("visits").number();
    }

    /** Returns the number of this visit. */
    public long countVisit() {
        return atomic.increment("visits", 1).value().number();
    }
}

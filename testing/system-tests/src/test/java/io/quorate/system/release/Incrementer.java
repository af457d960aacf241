package io.quorate.system.release;

import io.quorate.QuorateClient;
import io.quorate.error.InDoubtException;
import java.util.OptionalLong;
import java.util.function.Function;

/** Increments a counter. It is loaded with the jar of a release, like {@link ClientOfAnyRelease}. */
public final class Incrementer implements Function<String, OptionalLong>, AutoCloseable {

    private final QuorateClient client;

    public Incrementer(final String url) {
        this.client = QuorateClient.connect(url);
    }

    /** Empty if it is in doubt. */
    @Override
    public OptionalLong apply(final String key) {
        try {
            return OptionalLong.of(client.atomic().increment(key, 1).value().number());
        } catch (final InDoubtException e) {
            return OptionalLong.empty();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}

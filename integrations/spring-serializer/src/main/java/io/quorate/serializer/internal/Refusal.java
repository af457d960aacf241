package io.quorate.serializer.internal;

/** An error of this module. Its message names classes and settings but no value, so {@link SerializerErrors} shows it. */
final class Refusal extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    Refusal(final String message) {
        super(message);
    }
}

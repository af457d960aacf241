package io.quorate.engine.internal;

/** Throws what the compiler would not let through, as Kotlin, Scala and generated code do. */
final class Sneaky {

    private Sneaky() {}

    static RuntimeException sneak(final Throwable thrown) {
        return Sneaky.<RuntimeException>cast(thrown);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    private static <T extends Throwable> T cast(final Throwable thrown) throws T {
        throw (T) thrown;
    }
}

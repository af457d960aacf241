package io.quorate.testkit.simulation;

import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.quorate.testkit.simulation.PlantedSource.Edit;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.OptionalLong;

/** A bug to plant in a copy of the real classes, and the check that must then fail. */
record SourceBug(String name, Check check, List<Edit> edits) {

    private static final int MAX_SEEDS = 1_000;

    /** Names its method, because that has to be loaded anew with the planted classes. */
    record Check(Class<?> owner, String method, OptionalLong seed, boolean countsCrashes) {

        /** For a bug that overwrites other data. A node may fail over that, or a damaged length may be used, before an assertion sees it. */
        Check orCrash() {
            return new Check(owner, method, seed, true);
        }

        Method methodIn(final ClassLoader loader) throws ReflectiveOperationException {
            final Class<?> loaded = loader.loadClass(owner.getName());
            return seed.isPresent() ? loaded.getDeclaredMethod(method, long.class) : loaded.getDeclaredMethod(method);
        }
    }

    static SourceBug bug(final String name, final Check check, final Edit... edits) {
        return new SourceBug(name, check, List.of(edits));
    }

    /** A test without parameters. Prefer it to a seed, which a change of timing can move. */
    static Check script(final Class<?> test, final String method) {
        return new Check(test, method, OptionalLong.empty(), false);
    }

    /** A method of {@link SeedChecks}, and a seed with which it finds the bug. */
    static Check seed(final String method, final long seed) {
        return new Check(SeedChecks.class, method, OptionalLong.of(seed), false);
    }

    /** Returns what the check has found. */
    String assertCaughtIn(final ClassLoader planted) throws ReflectiveOperationException {
        final Method method = check.methodIn(planted);
        if (check.seed().isPresent()) {
            return PinnedSeed.find(name, check.seed().getAsLong(), MAX_SEEDS, seed -> failureOf(method, seed));
        }
        final String found = failureOf(method);
        assertNotNull(found, check.method() + " has not caught " + name);
        return "script: " + found;
    }

    /** Null if it passes. Usually only a failed assertion counts: any other exception says that the edit has broken something else. */
    private String failureOf(final Method method, final Object... arguments) throws ReflectiveOperationException {
        final Constructor<?> constructor = method.getDeclaringClass().getDeclaredConstructor();
        AccessibleObject.setAccessible(new AccessibleObject[] {constructor, method}, true);
        try {
            method.invoke(constructor.newInstance(), arguments);
            return null;
        } catch (final InvocationTargetException e) {
            if (!(e.getCause() instanceof AssertionError) && !(check.countsCrashes() && isCrash(e))) {
                throw e;
            }
            return String.valueOf(e.getCause().getMessage());
        }
    }

    private static boolean isCrash(final Throwable error) {
        return error instanceof IndexOutOfBoundsException
                || String.valueOf(error.getMessage()).startsWith(RecordCacheStressTest.NODE_FAILURE)
                || (error.getCause() != null && isCrash(error.getCause()));
    }
}

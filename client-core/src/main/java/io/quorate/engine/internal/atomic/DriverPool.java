package io.quorate.engine.internal.atomic;

import io.quorate.quorum.internal.atomic.Chain;
import java.util.function.Supplier;

/**
 * Reuses the drivers of one kind of machine, which would otherwise be the largest garbage of an operation.
 *
 * <p><b>Threads.</b> Confined to the {@link Mailbox}.
 */
final class DriverPool {
    private static final int CAPACITY = 256;

    private final Supplier<KeyDriver> newDriver;
    private final Chain<KeyDriver> spare = new Chain<>();

    DriverPool(final Supplier<KeyDriver> newDriver) {
        this.newDriver = newDriver;
    }

    KeyDriver take(final byte[] key) {
        final KeyDriver driver = spare.isEmpty() ? newDriver.get() : spare.first();
        spare.remove(driver);
        driver.serve(key);
        return driver;
    }

    void giveBack(final KeyDriver idle) {
        if (spare.size() < CAPACITY) {
            idle.machine().clear();
            spare.add(idle);
        }
    }
}

package io.quorate.node.internal.memory;

import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SlabsTest {
    private static final int PAGE_BYTES = 32 << 10;

    /** G1 copies arrays below half of a region, and a heap of up to 2 GiB has regions of 1 MiB. */
    private static final int LARGEST_COPIED_BYTES = 512 << 10;

    @Test
    void shouldLeaveLittleToCopyWhenTheOwnerHasALowLimit() {
        final long maxBytes = 24 << 20;
        long presentBytes = 0;
        long copiedBytes = 0;
        while (presentBytes < maxBytes) {
            final int bytes = Slabs.nextBytes(presentBytes, maxBytes, PAGE_BYTES);
            presentBytes += bytes;
            copiedBytes += bytes <= LARGEST_COPIED_BYTES ? bytes : 0;
        }

        assertTrue(copiedBytes < 3 << 20, copiedBytes + " bytes lie in slabs that G1 copies");
        assertTrue(presentBytes < maxBytes + (1 << 20), presentBytes + " bytes are taken");
    }
}

package io.quorate.cache;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

/** What the caches log during an action, with stack traces. */
final class Warnings {
    private Warnings() {}

    static String of(final Runnable action) {
        final ByteArrayOutputStream log = new ByteArrayOutputStream();
        final StreamHandler handler = new StreamHandler(log, new SimpleFormatter());
        final Logger logger = Logger.getLogger("io.quorate.cache");
        logger.addHandler(handler);
        try {
            action.run();
        } finally {
            logger.removeHandler(handler);
            handler.close();
        }
        return log.toString(StandardCharsets.UTF_8);
    }
}

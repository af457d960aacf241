package io.quorate.session;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** What this module logs. */
final class Logs {
    private Logs() {}

    /** Returns the messages of all levels, with their stack traces. */
    static String during(final Runnable action) {
        final StringWriter text = new StringWriter();
        final Handler handler = new Handler() {
            @Override
            public void publish(final LogRecord line) {
                text.append(line.getMessage()).append('\n');
                if (line.getThrown() != null) {
                    line.getThrown().printStackTrace(new PrintWriter(text));
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        final Logger log = Logger.getLogger(Logs.class.getPackageName());
        log.setLevel(Level.ALL);
        log.addHandler(handler);
        try {
            action.run();
        } finally {
            log.removeHandler(handler);
            log.setLevel(null);
        }
        return text.toString();
    }
}

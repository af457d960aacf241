package io.quorate.load.internal.cli.session;

import io.quorate.load.internal.report.JsonText;
import io.quorate.load.internal.report.Progress;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Shows the progress of the preload: occasional lines, a JSON object per second, or one updating line on a terminal. */
public final class PreloadProgress {

    private static final long PLAIN_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long JSON_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TERMINAL_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final PrintStream out;
    private final Progress.Style style;
    private final int keys;
    private final long everyNs;
    private long lastNs = System.nanoTime();

    /** Creates the display. */
    public PreloadProgress(final PrintStream out, final Progress.Style style, final int keys) {
        this.out = out;
        this.style = style;
        this.keys = keys;
        this.everyNs = switch (style) {
            case TERMINAL -> TERMINAL_NS;
            case JSON -> JSON_NS;
            case PLAIN, OFF -> PLAIN_NS;
        };
    }

    /** A write has started. */
    public void begun(final int key) {
        final long nowNs = System.nanoTime();
        if (style == Progress.Style.OFF || nowNs - lastNs < everyNs) {
            return;
        }
        lastNs = nowNs;
        if (style == Progress.Style.JSON) {
            final Map<String, Object> members = new LinkedHashMap<>();
            members.put("phase", "preload");
            members.put("key", key + 1);
            members.put("keys", keys);
            out.println(JsonText.line(members));
            out.flush();
            return;
        }
        final String text = String.format(Locale.ROOT, "writing keys: %,d of %,d", key + 1, keys);
        if (style == Progress.Style.TERMINAL) {
            out.print(Progress.REDRAW + text);
        } else {
            out.println(text);
        }
        out.flush();
    }

    /** Clears the updating line. */
    public void end() {
        if (style == Progress.Style.TERMINAL) {
            out.print(Progress.REDRAW);
            out.flush();
        }
    }
}

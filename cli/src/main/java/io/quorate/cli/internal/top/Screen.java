package io.quorate.cli.internal.top;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** Draws lines in place on a terminal. Lines never wrap or scroll, since that would leave remains behind. */
final class Screen {
    private static final int USUAL_HEIGHT = 24;
    private static final String HOME_WITHOUT_WRAP = "\u001b[H\u001b[?7l";
    private static final String CLEAR_LINE = "\u001b[K";
    private static final String CLEAR_BELOW_AND_WRAP = "\u001b[J\u001b[?7h";

    private Screen() {}

    /** {@code layout} gives the lines for so many rows in each table. It gets fewer rows until the lines fit. */
    static String draw(final IntFunction<List<String>> layout, final int maxRows, final int height) {
        int rows = Math.min(maxRows, height);
        List<String> lines = layout.apply(rows);
        while (lines.size() >= height && rows > 1) {
            lines = layout.apply(--rows);
        }
        return lines.stream()
                .limit(height - 1L)
                .map(line -> CLEAR_LINE + line + '\n')
                .collect(Collectors.joining("", HOME_WITHOUT_WRAP, CLEAR_BELOW_AND_WRAP));
    }

    /** Java has no call for it. */
    static int height() throws InterruptedException {
        try {
            final Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(new File("/dev/tty"))
                    .start();
            try (Scanner size = new Scanner(stty.getInputStream(), StandardCharsets.US_ASCII)) {
                final int height = stty.waitFor(1, TimeUnit.SECONDS) && size.hasNextInt() ? size.nextInt() : 0;
                return height > 1 ? height : USUAL_HEIGHT;
            } finally {
                stty.destroy();
            }
        } catch (final IOException e) {
            return USUAL_HEIGHT;
        }
    }
}

package io.quorate.comparison.internal.plot;

import java.util.List;

/** A few horizontal bars on a linear scale. It is low enough for the top of a page. */
public final class RowChart {
    private static final int WIDTH = 640;
    private static final int LEFT = 110;
    private static final int LONGEST = 440;
    private static final int ROW_HEIGHT = 26;
    private static final int GAP = 8;
    private static final int TITLE_SIZE = 15;

    /** {@code label} is the value as it is shown. */
    public record Bar(String name, double value, String label) {}

    private RowChart() {}

    /** {@return an SVG} */
    public static String draw(final String title, final List<Bar> bars) {
        final Svg svg = new Svg(WIDTH, (bars.size() + 1) * ROW_HEIGHT + GAP, title);
        svg.text(WIDTH / 2.0, ROW_HEIGHT - GAP, TITLE_SIZE, Svg.Anchor.MIDDLE, title);
        final double largest = bars.stream().mapToDouble(Bar::value).max().orElseThrow();
        for (int i = 0; i < bars.size(); i++) {
            final Bar bar = bars.get(i);
            final double top = (i + 1) * ROW_HEIGHT + GAP;
            final double length = LONGEST * bar.value() / largest;
            svg.text(LEFT - GAP, top + Frame.NORMAL, Frame.NORMAL, Svg.Anchor.END, bar.name());
            svg.rect(LEFT, top, length, ROW_HEIGHT - GAP, Palette.color(bar.name(), i));
            svg.text(LEFT + length + GAP, top + Frame.NORMAL, Frame.NORMAL, Svg.Anchor.START, bar.label());
        }
        return svg.finish();
    }
}

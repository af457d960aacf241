package io.quorate.comparison.internal.plot;

import io.quorate.comparison.internal.rounds.Spread;
import io.quorate.comparison.internal.rounds.Standing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Ratios as horizontal bars that start at 1, in panels side by side. The axis is logarithmic, so half the speed is as long a bar as twice
 * the speed.
 */
public final class RatioChart {

    private static final int LABELS_WIDTH = 150;
    private static final int PANEL_GAP = 24;
    private static final int TITLE_Y = 26;
    private static final int PANEL_TITLE_Y = 56;
    private static final int TOP = 66;
    private static final int ROW_HEIGHT = 30;
    private static final int BAR_HEIGHT = 18;
    private static final int FOOT_HEIGHT = 54;
    private static final int TEXT_GAP = 5;
    private static final int TITLE_SIZE = 16;

    /** Leaves room for the number beside the longest bar. */
    private static final double MARGIN = 1.7;

    private static final String GAIN = "#009e73";
    private static final String LOSS = "#d55e00";
    private static final String UNCLEAR = "#999999";

    private final String title;
    private final String caption;
    private final List<String> rows = new ArrayList<>();
    private final Map<String, Map<String, Bar>> panels = new LinkedHashMap<>();

    private record Bar(Spread ratio, Standing standing) {}

    /** Creates a chart without bars. */
    public RatioChart(final String title, final String caption) {
        this.title = title;
        this.caption = caption;
    }

    /** Adds a bar. Panels and rows keep the order in which they are first named. */
    public void add(final String panel, final String row, final Spread ratio, final Standing standing) {
        panels.computeIfAbsent(panel, any -> new LinkedHashMap<>()).put(row, new Bar(ratio, standing));
        if (!rows.contains(row)) {
            rows.add(row);
        }
    }

    /** {@return the chart as SVG} */
    public String draw() {
        final int bottom = TOP + rows.size() * ROW_HEIGHT;
        final Svg svg = new Svg(Frame.WIDTH, bottom + FOOT_HEIGHT, title);
        svg.text(Frame.WIDTH / 2.0, TITLE_Y, TITLE_SIZE, Svg.Anchor.MIDDLE, title);
        svg.text(Frame.WIDTH / 2.0, bottom + FOOT_HEIGHT - 2 * TEXT_GAP, Frame.SMALL, Svg.Anchor.MIDDLE, caption);
        rows.forEach(row -> svg.text(LABELS_WIDTH, baseline(row), Frame.NORMAL, Svg.Anchor.END, row));
        final double reach = MARGIN
                * panels.values().stream()
                        .flatMap(bars -> bars.values().stream())
                        .map(Bar::ratio)
                        .mapToDouble(ratio -> Math.max(ratio.max(), 1 / ratio.min()))
                        .reduce(2, Math::max);
        final double width = (double) (Frame.WIDTH - LABELS_WIDTH - PANEL_GAP) / panels.size();
        double left = LABELS_WIDTH;
        for (final Map.Entry<String, Map<String, Bar>> panel : panels.entrySet()) {
            final Axis x = new Axis(1 / reach, reach, left + PANEL_GAP, left + width);
            svg.text(x.at(1), PANEL_TITLE_Y, Frame.NORMAL, Svg.Anchor.MIDDLE, panel.getKey());
            drawGrid(svg, x, bottom);
            panel.getValue().forEach((row, bar) -> drawBar(svg, x, row, bar));
            left += width;
        }
        return svg.finish();
    }

    private static void drawGrid(final Svg svg, final Axis x, final int bottom) {
        for (int factor = 1; factor <= x.max(); factor *= 2) {
            drawTick(svg, x.at(factor), bottom, factor == 1 ? Frame.INK : Frame.GRID, factor + " ×");
            if (factor > 1) {
                drawTick(svg, x.at(1.0 / factor), bottom, Frame.GRID, "1/" + factor + " ×");
            }
        }
    }

    private static void drawTick(
            final Svg svg, final double x, final int bottom, final String color, final String label) {
        svg.line(x, TOP, x, bottom, color);
        svg.text(x, bottom + Frame.SMALL + TEXT_GAP, Frame.SMALL, Svg.Anchor.MIDDLE, label);
    }

    private void drawBar(final Svg svg, final Axis x, final String row, final Bar bar) {
        final Spread ratio = bar.ratio();
        final double middle = middle(row);
        final double end = x.at(ratio.median());
        final boolean isGain = ratio.median() >= 1;
        final String color = !bar.standing().isDecided() ? UNCLEAR : isGain ? GAIN : LOSS;
        svg.rect(Math.min(x.at(1), end), middle - BAR_HEIGHT / 2.0, Math.abs(end - x.at(1)), BAR_HEIGHT, color);
        svg.line(x.at(ratio.min()), middle, x.at(ratio.max()), middle, Frame.INK);
        svg.text(
                isGain ? x.at(ratio.max()) + TEXT_GAP : x.at(ratio.min()) - TEXT_GAP,
                baseline(row),
                Frame.NORMAL,
                isGain ? Svg.Anchor.START : Svg.Anchor.END,
                String.format(Locale.ROOT, "%.2f", ratio.median()));
    }

    private double middle(final String row) {
        return TOP + (rows.indexOf(row) + 0.5) * ROW_HEIGHT;
    }

    private double baseline(final String row) {
        return middle(row) + Frame.NORMAL / 3.0;
    }
}

package io.quorate.load.internal.cli.option.load;

import io.quorate.cli.support.internal.option.Durations;
import io.quorate.load.internal.config.LaterOptions;
import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * The value of {@code --warmup}.
 *
 * @param planned the unrecorded start of the planned load
 * @param isAuto whether a load of unknown length comes before it
 */
record WarmupLength(Duration planned, boolean isAuto) {

    /** Parses {@code auto} or a duration. */
    static final class Converter implements ITypeConverter<WarmupLength> {
        @Override
        public WarmupLength convert(final String text) {
            final boolean isAuto = text.equals(LaterOptions.AUTO_WARMUP);
            try {
                return new WarmupLength(new Durations().convert(LaterOptions.plannedWarmup(text)), isAuto);
            } catch (final TypeConversionException e) {
                throw new TypeConversionException(e.getMessage() + "; or use auto");
            }
        }
    }
}

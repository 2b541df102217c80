package dev.skew.serve.cli.input;

import dev.skew.kernel.text.TimeZones;
import java.time.ZoneId;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of {@code --zone}. */
public final class ZoneConverter implements ITypeConverter<ZoneId> {
  @Override
  public ZoneId convert(String text) {
    String problem =
        "'%s' is not a unique time zone; use a name such as UTC, +01:00 or Europe/Paris"
            .formatted(text);
    return TimeZones.of(text).orElseThrow(() -> new TypeConversionException(problem));
  }
}

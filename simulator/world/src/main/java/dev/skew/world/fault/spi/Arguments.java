package dev.skew.world.fault.spi;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The values of a command's flags. */
public final class Arguments {

  private final Map<String, Object> values = new HashMap<>();

  public void put(Flag<?> flag, Object value) {
    values.put(flag.name(), value);
  }

  public boolean has(Flag<?> flag) {
    return values.containsKey(flag.name());
  }

  /** The value, or the flag's default. */
  public <T> T get(Flag<T> flag) {
    return Objects.requireNonNull(getOrNull(flag), flag.name());
  }

  /** The value, or null if the flag is absent and has no default. */
  @SuppressWarnings("unchecked") // only the flag's own parser produces its value
  public <T> @Nullable T getOrNull(Flag<T> flag) {
    Object value = values.get(flag.name());
    return value == null ? flag.fallback() : (T) value;
  }
}

package dev.skew.world.host;

import dev.skew.kernel.text.Keyword;
import dev.skew.world.fault.UnitAct;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which units of a host start at boot. All do, until an operator changes that. */
public final class UnitFiles {
  /** What {@code systemctl is-enabled} prints. */
  public enum State implements Keyword {
    ENABLED,
    DISABLED,
    MASKED
  }

  private record File(boolean isEnabled, boolean isMasked) {}

  private static final File INSTALLED = new File(/* isEnabled= */ true, /* isMasked= */ false);

  private final Map<String, File> files = new TreeMap<>();
  private final Map<String, Runnable> stops = new TreeMap<>();

  public State state(String unit) {
    File file = files.getOrDefault(unit, INSTALLED);
    if (file.isMasked) {
      return State.MASKED;
    }
    return file.isEnabled ? State.ENABLED : State.DISABLED;
  }

  /** Whether a change would have an effect. */
  public boolean differs(String unit, UnitAct.Install change) {
    return !after(change, unit).equals(files.getOrDefault(unit, INSTALLED));
  }

  /**
   * Changes a unit.
   *
   * @param stop ends its process, and runs at each boot at which it does not start
   */
  public void change(String unit, UnitAct.Install change, Runnable stop) {
    files.put(unit, after(change, unit));
    stops.put(unit, stop);
  }

  private File after(UnitAct.Install change, String unit) {
    File file = files.getOrDefault(unit, INSTALLED);
    return switch (change) {
      case ENABLE, DISABLE -> new File(change == UnitAct.Install.ENABLE, file.isMasked);
      case MASK, UNMASK -> new File(file.isEnabled, change == UnitAct.Install.MASK);
    };
  }

  /** The units that an operator has changed or stopped, which outlive their processes. */
  public List<String> names() {
    return List.copyOf(files.keySet());
  }

  void keep(String unit) {
    files.putIfAbsent(unit, INSTALLED);
  }

  void onBoot() {
    stops.forEach(
        (unit, stop) -> {
          if (state(unit) != State.ENABLED) {
            stop.run();
          }
        });
  }
}

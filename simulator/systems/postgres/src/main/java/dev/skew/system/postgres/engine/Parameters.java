package dev.skew.system.postgres.engine;

import dev.skew.observe.log.LogLine.Level;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The parameter values of a running server. */
public final class Parameters {

  private final Map<Parameter, String> texts = new EnumMap<>(Parameter.class);
  private final Map<Parameter, Double> numbers = new EnumMap<>(Parameter.class);
  private final Set<Parameter> pendingRestart = EnumSet.noneOf(Parameter.class);
  private StandbyNames standbyNames = StandbyNames.NONE;

  Parameters(DataDirectory data) {
    for (Parameter each : Parameter.values()) {
      set(each, data.configured(each));
    }
  }

  /** Reads the configuration files again, and logs what has changed. */
  void reload(DataDirectory data, Program program) {
    program.log(Level.INFO, "LOG:  received SIGHUP, reloading configuration files");
    pendingRestart.clear();
    for (Parameter each : Parameter.values()) {
      String value = data.configured(each);
      if (each.show(value).equals(text(each))) {
        continue;
      }
      String change = "changed to \"" + value + "\"";
      if (each.needsRestart()) {
        pendingRestart.add(each);
        change = "cannot be changed without restarting the server";
      } else {
        set(each, value);
      }
      program.log(Level.INFO, "LOG:  parameter \"" + each.label() + "\" " + change);
    }
  }

  private void set(Parameter parameter, String value) {
    texts.put(parameter, parameter.show(value));
    numbers.put(parameter, parameter.parse(value));
    if (parameter == Parameter.SYNCHRONOUS_STANDBY_NAMES) {
      standbyNames = StandbyNames.parse(value).orElseThrow();
    }
  }

  /** The value as {@code SHOW} prints it. */
  public String text(Parameter parameter) {
    return Objects.requireNonNull(texts.get(parameter));
  }

  /** The value in the parameter's unit. */
  public double number(Parameter parameter) {
    return Objects.requireNonNull(numbers.get(parameter));
  }

  /** The value in nanoseconds or bytes, or a count. */
  public long amount(Parameter parameter) {
    return (long) (number(parameter) * parameter.scale());
  }

  public boolean isOn(Parameter parameter) {
    return number(parameter) > 0;
  }

  public Set<Parameter> pendingRestart() {
    return Collections.unmodifiableSet(pendingRestart);
  }

  public StandbyNames standbyNames() {
    return standbyNames;
  }
}

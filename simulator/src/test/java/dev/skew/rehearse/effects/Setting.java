package dev.skew.rehearse.effects;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Objects;

/** All of a scenario except the fault under test. */
record Setting(String system, Conditions conditions) {

  /** Late enough for an election, and for scrapes of the loaded system. */
  static final Duration FAULT_TIME = Duration.ofSeconds(12);

  Scenario withFault(String command) throws ScenarioException {
    String repetition = conditions.isRepeated() ? "every: 2s, " : "";
    return withEntries(entry(Duration.ZERO, repetition, command));
  }

  Scenario withoutFault(String disturbance) throws ScenarioException {
    String harmless = conditions.harmless();
    return withEntries(
        entry(Duration.ZERO, "", disturbance)
            + (harmless.isEmpty() ? "" : entry(Duration.ZERO, "", harmless)));
  }

  /** Whether a scenario may have this command. Any other mistake in the scenario is thrown. */
  boolean accepts(String command) throws ScenarioException {
    Setting plain = new Setting(system, Conditions.USUAL);
    plain.withFault("network heal");
    try {
      plain.withFault(command);
      return true;
    } catch (ScenarioException e) {
      return false;
    }
  }

  /** The same system without the steps that prepare a fault, if it cannot take them. */
  Setting withoutImpossibleSteps() {
    try {
      withFault("network heal");
      return this;
    } catch (ScenarioException e) {
      return new Setting(system, Conditions.USUAL);
    }
  }

  private Scenario withEntries(String entries) throws ScenarioException {
    StringBuilder text = new StringBuilder(systemText());
    text.append("name: effects\n");
    text.append("duration: %ds\n".formatted(FAULT_TIME.plus(conditions.window()).toSeconds()));
    text.append("timeline:\n").append(entries);
    conditions.steps().forEach(step -> text.append(entry(step.offset(), "", step.command())));
    return ScenarioReader.read(system, text.toString());
  }

  private static String entry(Duration offset, String otherKeys, String command) {
    return "  - { at: %ds, %sfault: \"chaos %s\" }\n"
        .formatted(FAULT_TIME.plus(offset).toSeconds(), otherKeys, command);
  }

  private String systemText() {
    try (InputStream file = Setting.class.getResourceAsStream("/effects/" + system + ".yaml")) {
      return new String(Objects.requireNonNull(file, system).readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package dev.skew.alerts.ledger;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.catalog.EntryKind;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A design decision that trades consistency for speed.
 *
 * @param name a short title
 * @param principal its benefit; may be empty
 * @param scenario the baseline scenario file, relative to the decision file
 * @param changes the decision's overrides of the scenario
 * @param every how often the scenario's events occur; null if continuously
 * @param since the date of the decision
 * @param after the period over which the total debt is reported
 */
public record Decision(
    String name,
    String principal,
    String scenario,
    List<SettingOverride> changes,
    @Nullable Duration every,
    LocalDate since,
    Duration after,
    Prices prices) {

  public Decision {
    changes = List.copyOf(changes);
  }

  /**
   * Parses a decision file.
   *
   * @param file its name, for messages
   * @throws BadFileException with every problem
   */
  public static Decision read(String file, String text) throws BadFileException {
    return DecisionReader.read(file, text);
  }

  /** The name that its scenario has if it is a built-in one, such as {@code debt/carts}. */
  public String builtInScenario() {
    Path path = Path.of(EntryKind.DECISION.directory()).resolve(scenario).normalize();
    return path.toString().replace('\\', '/').replaceFirst("\\.ya?ml$", "");
  }

  /**
   * The scenario's text with the decision's overrides applied.
   *
   * @param file the scenario's file name, for messages
   * @throws BadFileException if the scenario lacks an overridden setting
   */
  public String applyTo(String file, String text) throws BadFileException {
    String changed = text;
    for (SettingOverride change : changes) {
      changed = change.applyTo(file, changed);
    }
    return changed;
  }
}

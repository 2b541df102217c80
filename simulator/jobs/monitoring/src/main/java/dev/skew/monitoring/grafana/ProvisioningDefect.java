package dev.skew.monitoring.grafana;

import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.ConfigFile;
import java.util.List;
import java.util.Optional;

/**
 * A setting with which Grafana cannot evaluate or deliver an alert.
 *
 * @param isReal yes if the files show it, possibly under an assumption; otherwise unknown
 * @param parts the parts of the monitoring that it stops
 * @param rule the title of the rule at {@code place}, if it stops only that one
 */
public record ProvisioningDefect(
    Origin place,
    String message,
    String fix,
    Conclusion isReal,
    List<Part> parts,
    Optional<String> rule) {
  static ProvisioningDefect ofRule(ConfigFile rule, String message, String fix, Conclusion isReal) {
    Origin firstLine =
        rule.entries().values().stream()
            .filter(each -> !each.root().isEmpty())
            .map(ConfigFile::origin)
            .min(Origin::compareTo)
            .orElse(rule.origin());
    return new ProvisioningDefect(
        firstLine, message, fix, isReal, List.of(), Optional.of(rule.text("title")));
  }

  static ProvisioningDefect ofPart(
      Part part, Origin place, String message, String fix, Conclusion isReal) {
    return new ProvisioningDefect(place, message, fix, isReal, List.of(part), Optional.empty());
  }
}

package dev.skew.serve.result;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.SkippedRule;
import dev.skew.observe.lint.DeliveryCheck;
import dev.skew.observe.lint.Gap;
import dev.skew.observe.lint.RuleCoverage;
import dev.skew.observe.lint.SelectorCoverage;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.rehearse.simulation.ProfileProposal;
import dev.skew.rehearse.simulation.ReferenceSeries;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rule files of {@code skew check} as one set: what can be exercised, and what is delivered.
 */
public final class CheckedRules {

  private static final int MAX_UNKNOWN_SHOWN = 10;

  private final RuleFile all;
  private final long testable;
  private final List<Rule.Alerting> alerts;
  private final SelectorCoverage coverage;
  private final Optional<ProfileProposal> proposal;

  public CheckedRules(List<RuleFile> files, MonitoringProfile profile) {
    this.all = RuleFile.merge("", files);
    this.alerts = alertsOf(all);
    this.coverage =
        new SelectorCoverage(
            all.groups(), alerts.isEmpty() ? List.of() : ReferenceSeries.of(profile));
    this.testable = alerts.stream().map(coverage::of).filter(RuleCoverage::isTestable).count();
    this.proposal =
        testable == alerts.size() ? Optional.empty() : ProfileProposal.find(all.groups(), profile);
  }

  private static List<Rule.Alerting> alertsOf(RuleFile file) {
    return AlertingConfig.of(file.groups()).alerts();
  }

  /** The name, with the severity that tells the tiers of an alert apart. */
  private static String title(Rule.Alerting alert) {
    return alert.name() + (severity(alert).isEmpty() ? "" : " (" + severity(alert) + ")");
  }

  private static String severity(Rule.Alerting alert) {
    AlertTemplate severity = alert.labels().get("severity");
    return severity == null || !severity.isConstant() ? "" : severity.text();
  }

  /** Prints the coverage of each alert and the proposed profile. */
  public void printCoverage(PrintStream out, boolean verbose) {
    if (alerts.isEmpty()) {
      return;
    }
    out.printf(
        "%n%d of %s can be exercised%s.%n",
        testable,
        Words.count(alerts.size(), "alert"),
        all.skipped().isEmpty()
            ? ""
            : "; " + Words.count(all.skipped().size(), "rule") + " skipped");
    List<String> unknown = new ArrayList<>();
    for (Rule.Alerting alert : alerts) {
      RuleCoverage result = coverage.of(alert);
      String status = result.isTestable() ? "partly" : "not tested";
      String line = "  %-10s  %s: %s".formatted(status, title(alert), result.reason(all.skipped()));
      if (result.gaps().isEmpty()) {
        if (verbose || testable < alerts.size()) {
          out.printf("  %-10s  %s%n", "testable", title(alert));
        }
      } else if (!result.isTestable()
          && result.gaps().stream().anyMatch(gap -> gap.cause() == Gap.Cause.UNKNOWN_METRIC)) {
        unknown.add(line);
      } else {
        out.println(line);
      }
    }
    int shown = verbose ? unknown.size() : Math.min(unknown.size(), MAX_UNKNOWN_SHOWN);
    unknown.subList(0, shown).forEach(out::println);
    if (shown < unknown.size()) {
      out.printf(
          "  ... and %d more that read unknown metrics; see --verbose%n", unknown.size() - shown);
    }
    proposal.ifPresent(better -> print(out, better));
  }

  private void print(PrintStream out, ProfileProposal better) {
    String gain = better.testable() + " of " + alerts.size() + " can be exercised";
    if (better.builtIn().isPresent()) {
      out.printf("%nWith --profile %s, %s.%n", better.builtIn().get(), gain);
    } else {
      out.printf(
          "%nWith this profile, %s. Save it and pass it to --profile:%n%n%s", gain, better.yaml());
    }
  }

  /** Prints the alerts that would reach no one in the year from now. */
  public void printDelivery(PrintStream out, Path file, Routing routing, long nowMillis) {
    if (alerts.isEmpty()) {
      return;
    }
    DeliveryCheck check = new DeliveryCheck(routing, coverage);
    List<String> lost = new ArrayList<>();
    Map<String, Integer> limits = new LinkedHashMap<>();
    for (Rule.Alerting alert : alerts) {
      check
          .always(alert, nowMillis)
          .ifPresentOrElse(
              reason -> lost.add("  " + title(alert) + ": " + reason),
              () -> check.timeLimits(alert).forEach(limit -> limits.merge(limit, 1, Integer::sum)));
    }
    out.printf(
        "%n%s: %d of %s would reach no one.%n",
        file, lost.size(), Words.count(alerts.size(), "alert"));
    lost.forEach(out::println);
    limits.forEach(
        (limit, count) -> out.printf("  note: %s (%s)%n", limit, Words.count(count, "alert")));
  }

  /** Writes the fields for one rule file of the set. */
  public void writeCoverage(JsonGenerator json, RuleFile file) throws IOException {
    json.writeArrayFieldStart("alerts");
    for (Rule.Alerting alert : alertsOf(file)) {
      RuleCoverage result = coverage.of(alert);
      startAlert(json, alert, result.reason(all.skipped()));
      json.writeBooleanField("testable", result.isTestable());
      json.writeArrayFieldStart("unmatched");
      for (Gap gap : result.gaps()) {
        write(json, gap);
      }
      json.writeEndArray();
      json.writeEndObject();
    }
    json.writeEndArray();
    json.writeArrayFieldStart("skipped");
    for (SkippedRule rule : file.skipped()) {
      json.writeStartObject();
      json.writeStringField("rule", rule.name());
      json.writeStringField("place", rule.place());
      json.writeStringField("reason", rule.reason());
      json.writeEndObject();
    }
    json.writeEndArray();
    if (proposal.isPresent()) {
      json.writeObjectFieldStart("proposedProfile");
      json.writeStringField("builtIn", proposal.get().builtIn().orElse(null));
      json.writeStringField("yaml", proposal.get().yaml());
      json.writeNumberField("testable", proposal.get().testable());
      json.writeNumberField("alerts", alerts.size());
      json.writeEndObject();
    }
  }

  private static void write(JsonGenerator json, Gap gap) throws IOException {
    json.writeStartObject();
    json.writeStringField("selector", gap.selector());
    json.writeStringField("cause", gap.cause().label());
    json.writeStringField("detail", gap.detail());
    json.writeFieldName("via");
    json.writeArray(gap.via().toArray(String[]::new), 0, gap.via().size());
    json.writeEndObject();
  }

  /** Writes the fields for a routing file. */
  public void writeDelivery(JsonGenerator json, Routing routing, long nowMillis)
      throws IOException {
    DeliveryCheck check = new DeliveryCheck(routing, coverage);
    json.writeArrayFieldStart("undelivered");
    for (Rule.Alerting alert : alerts) {
      Optional<String> reason = check.always(alert, nowMillis);
      if (reason.isPresent()) {
        startAlert(json, alert, reason.get());
        json.writeEndObject();
      }
    }
    json.writeEndArray();
  }

  private static void startAlert(JsonGenerator json, Rule.Alerting alert, String reason)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("alert", alert.name());
    json.writeStringField("severity", severity(alert));
    json.writeStringField("reason", reason);
  }
}

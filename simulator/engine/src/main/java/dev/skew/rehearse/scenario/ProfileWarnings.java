package dev.skew.rehearse.scenario;

import dev.skew.kernel.SimTime;
import dev.skew.kernel.text.Suggestions;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.scenario.DiscoveredTarget.Resolved;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds where a monitoring profile or a sample loses the telemetry of a scenario. */
public final class ProfileWarnings {
  /** The scenario that stands in when there is none, and so lacks the user's services. */
  private static final String REFERENCE = "reference-cluster";

  private ProfileWarnings() {}

  /** The warnings about a scenario's profile, at most one per job and cause. */
  public static List<String> of(Scenario scenario) {
    List<DiscoveredTarget> all =
        DiscoveredTarget.of(scenario).stream()
            .filter(each -> each.settings(scenario.monitoring()).scraping().isScraped())
            .toList();
    List<String> warnings = new ArrayList<>(ofSample(scenario));
    Set<Labels> seen = new HashSet<>();
    for (ScrapeJob job : ScrapeJob.all()) {
      List<DiscoveredTarget> targets = all.stream().filter(each -> each.job().equals(job)).toList();
      ofJob(targets, scenario.monitoring(), seen)
          .forEach(
              message -> warnings.add("monitoring profile, job " + job.label() + ": " + message));
    }
    List<String> services = scenario.machinery().services().serviceNames();
    for (String name : scenario.monitoring().namedServices()) {
      if (!services.isEmpty() && !services.contains(name) && !scenario.name().equals(REFERENCE)) {
        warnings.add(
            "monitoring profile: the scenario has no service "
                + name
                + Suggestions.hint(name, services));
      }
    }
    return warnings;
  }

  /** The message about sampled data stores, if any, which applies under every profile. */
  public static List<String> ofSample(Scenario scenario) {
    List<String> stores = StoreUse.sampledStores(scenario);
    return stores.isEmpty()
        ? List.of()
        : List.of(
            "only the sampled requests reach %s, so the request rates and load there are those of the sample; remove sample to test them"
                .formatted(String.join(" and ", stores)));
  }

  private static Set<String> ofJob(
      List<DiscoveredTarget> targets, MonitoringProfile profile, Set<Labels> seen) {
    Set<String> warnings = new LinkedHashSet<>();
    List<Resolved> kept = new ArrayList<>();
    for (DiscoveredTarget target : targets) {
      try {
        target.resolve(profile).ifPresent(kept::add);
      } catch (IllegalArgumentException e) {
        warnings.add("invalid targets are not scraped: " + e.getMessage());
      }
    }
    if (kept.isEmpty() && warnings.isEmpty() && !targets.isEmpty()) {
      warnings.add("relabel_configs drop every target");
    }
    if (!targets.isEmpty()) {
      warnings.addAll(missingMetaLabels(targets.get(0), profile));
    }
    for (Resolved target : kept) {
      if (!seen.add(target.labels())) {
        warnings.add("targets have identical labels, so their samples mix; keep instance unique");
      }
      if (target.config().intervalNanos() / SimTime.MILLISECOND
          > profile.promqlOptions().lookbackMillis()) {
        warnings.add("scrape_interval exceeds the 5m lookback, so queries have gaps");
      }
      try {
        target.config().relabel(target.labels().with(Labels.NAME, "any_metric"));
      } catch (IllegalArgumentException e) {
        warnings.add("scrapes can fail: " + e.getMessage());
      }
    }
    return warnings;
  }

  private static List<String> missingMetaLabels(
      DiscoveredTarget target, MonitoringProfile profile) {
    JobSettings settings = target.settings(profile);
    Set<String> missing = new TreeSet<>();
    settings.relabeling().forEach(step -> missing.addAll(step.sourceLabels()));
    settings.relabeling().forEach(step -> missing.remove(step.targetLabel()));
    Labels discovered = target.discoveredLabels(settings);
    missing.removeIf(
        name ->
            !name.startsWith("__meta_")
                || discovered.has(name)
                || settings.labels().containsKey(name));
    return missing.isEmpty()
        ? List.of()
        : List.of(
            "discovery does not provide "
                + String.join(", ", missing)
                + "; set values under labels");
  }
}

package dev.skew.audit.change;

import dev.skew.monitoring.prometheus.PrometheusServer;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.ScrapeConfig;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The service discoveries of a job whose results the files do not list. That of Kubernetes is not
 * among them, because the manifests show what it finds.
 */
record Discovery(ScrapeConfig job) {
  private static final String DNS = "dns_sd_configs";
  private static final Pattern IN_DEPLOYMENT =
      Pattern.compile("(tasks\\.)?[\\w-]+|.*\\.svc(\\..*)?");

  /** Whether a target stands for whatever a discovery finds. */
  static boolean standsForAll(Target target) {
    return target.address().isEmpty()
        && target.workload().isEmpty()
        && target.presumedNames().isEmpty();
  }

  /** The keys of the discoveries, such as {@code docker_sd_configs}. */
  List<String> mechanisms() {
    return job.settings().stream()
        .filter(any -> job.targets().stream().anyMatch(Discovery::standsForAll))
        .flatMap(each -> each.entries().keySet().stream())
        .filter(key -> key.endsWith("_sd_configs") && !key.startsWith("kubernetes"))
        .toList();
  }

  /** The names that DNS is asked for, without the service and protocol of an SRV record. */
  List<Address> lookups() {
    List<Address> lookups = new ArrayList<>();
    for (ConfigFile entry : job.settings().map(each -> each.items(DNS)).orElse(List.of())) {
      String port = entry.text("port").matches("\\d+") ? entry.text("port") : "";
      for (String name : entry.textsOrPlaceholder("names")) {
        lookups.add(new Address(name.replaceAll("^(_[^.]+\\.)+|\\.$", ""), port));
      }
    }
    return lookups;
  }

  /** Whether it can find a workload that its settings do not name. */
  boolean isOpen() {
    return mechanisms().stream().anyMatch(key -> !key.equals(DNS))
        || lookups().stream().anyMatch(each -> !IN_DEPLOYMENT.matcher(each.host()).matches());
  }

  /** Whether it asks Docker, which tells it the labels that a Compose service has. */
  boolean readsLabelsOf(Workloads.Workload workload) {
    return mechanisms().stream().anyMatch(key -> key.startsWith("docker"))
        && workload.definitions().stream()
            .anyMatch(each -> each.has("labels") || each.has("deploy", "labels"));
  }

  /** Whether the job lacked one of these discoveries on the server of the earlier revision. */
  boolean isNewTo(PrometheusServer earlier) {
    return !mechanisms().isEmpty()
        && earlier.jobs().stream()
            .filter(each -> each.name().equals(job.name()))
            .map(Discovery::new)
            .noneMatch(
                each ->
                    each.mechanisms().containsAll(mechanisms())
                        && each.lookups().containsAll(lookups()));
  }
}

package dev.skew.monitoring.grafana;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * A Grafana and the provisioning files that it reads.
 *
 * @param alerting the files with rules, contact points, policies and mute timings
 * @param isProvisioned whether it reads these files
 * @param hasNothingElse whether its data sources, contact points and policies all come from them
 * @param sendsMail whether SMTP is enabled
 */
record Installation(
    Origin origin,
    Optional<Container> container,
    Environment environment,
    List<ConfigFile> alerting,
    List<ConfigFile> dataSourceFiles,
    Conclusion isProvisioned,
    Conclusion hasNothingElse,
    Answer sendsMail) {
  /** The entries of a list such as {@code contactPoints}, from all files. */
  List<ConfigFile> all(String key) {
    return alerting.stream().flatMap(file -> file.items(key).stream()).toList();
  }

  /** Includes the paused rules. */
  List<ConfigFile> rules() {
    return alerting.stream().flatMap(file -> GrafanaRules.in(file).stream()).toList();
  }

  List<ConfigFile> dataSources() {
    return dataSourceFiles.stream().flatMap(file -> file.items("datasources").stream()).toList();
  }

  /** A value after Grafana has expanded its variables. */
  String text(ConfigFile map, String... keys) {
    return environment.expand(map.text(keys));
  }

  /** Contact points that several environments share are no defect if one of them can send email. */
  Installation among(List<Installation> all) {
    boolean mayAnotherSend =
        sendsMail == Answer.NO
            && all.stream()
                .anyMatch(
                    other ->
                        other.sendsMail.isPossible()
                            && !Collections.disjoint(other.alerting, alerting));
    return mayAnotherSend
        ? new Installation(
            origin,
            container,
            environment,
            alerting,
            dataSourceFiles,
            isProvisioned,
            hasNothingElse,
            Answer.UNKNOWN)
        : this;
  }

  /** The part that stands for each of its servers. */
  Part part() {
    return new Part(
        Part.Kind.SERVER, origin, container.map(each -> each.origin().toString()).orElse(""));
  }

  static String organizationOf(ConfigFile entry) {
    return entry.text("orgId").matches("0?") ? "1" : entry.text("orgId");
  }
}

package dev.skew.monitoring.prometheus;

import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.schema.Validation;
import java.util.List;

/** What Prometheus requires of static targets and of the common kinds of service discovery. */
record DiscoveryRules(Refusals refusals) {
  private static final List<String> CLIENT_KEYS =
      List.of(
          "basic_auth",
          "authorization",
          "oauth2",
          "bearer_token",
          "bearer_token_file",
          "tls_config",
          "proxy_url");

  void check(Validation found) {
    found.valuesOf("job").forEach(this::checkAddresses);
    found.valuesOf("alertmanager").forEach(this::checkAddresses);
    found
        .valuesOf("target_group")
        .forEach(each -> refusals.requireLabelNames(each.entries("labels")));
    found.valuesOf("file_sd").forEach(each -> each.items("files").forEach(this::checkFile));
    found.valuesOf("dns_sd").forEach(this::checkDns);
    found.valuesOf("http_sd").forEach(each -> requireWebAddress(each, "url"));
    found.valuesOf("eureka_sd").forEach(each -> requireWebAddress(each, "server"));
    found.valuesOf("kubernetes_sd").forEach(this::checkKubernetes);
  }

  /** Relabeling can turn a URL into an address, as it does for a prober. */
  private void checkAddresses(ConfigFile job) {
    if (job.itemsOrPlaceholder("relabel_configs").isEmpty() && !job.hasTemplatedKeys()) {
      targetsWithPath(job).stream()
          .findFirst()
          .ifPresent(
              target ->
                  refusals.add(
                      target.origin(),
                      "a target with a scheme or a path",
                      "write only HOST:PORT, and move the rest to scheme and "
                          + (job.has("job_name") ? "metrics_path" : "path_prefix")));
    }
  }

  /** A slash between braces can be part of a placeholder. */
  static List<ConfigFile> targetsWithPath(ConfigFile job) {
    return job.items("static_configs").stream()
        .flatMap(group -> group.items("targets").stream())
        .filter(target -> target.text().replaceFirst("[{(<].*", "").contains("/"))
        .toList();
  }

  private void checkFile(ConfigFile pattern) {
    refusals.requireFixedDirectory(pattern);
    if (!Placeholders.areIn(pattern.text())
        && !pattern.text().matches(".*\\.(json|ya?ml|JSON|YA?ML)")) {
      refusals.add(
          pattern.origin(), "this name for a file of targets", "end it in .json, .yml or .yaml");
    }
  }

  private void checkDns(ConfigFile dns) {
    String type = dns.text("type");
    if (dns.root().at("type") == null || Placeholders.areIn(type) || type.equalsIgnoreCase("SRV")) {
      return;
    }
    if (!type.matches("(?i)A|AAAA|MX|NS")) {
      refusals.add(dns.originAt("type"), "this type of DNS record", "write SRV, A, AAAA, MX or NS");
    } else if (dns.text("port").matches("0?")) {
      refusals.add(dns.origin(), "discovery by " + type + " records without a port", "add port");
    }
  }

  private void requireWebAddress(ConfigFile discovery, String key) {
    if (Placeholders.isLiteral(discovery.text(key))
        && !discovery.text(key).matches("(?i)https?://[^/].*")) {
      refusals.add(
          discovery.originAt(key), "this " + key, "start it with http://HOST or https://HOST");
    }
  }

  private void checkKubernetes(ConfigFile discovery) {
    for (String key : CLIENT_KEYS) {
      boolean isSet =
          discovery.part(key).stream()
              .flatMap(ConfigFile::descendants)
              .anyMatch(each -> Placeholders.isLiteral(each.text()) && !each.isFalse());
      if (isSet && !discovery.has("api_server")) {
        refusals.add(
            discovery.originAt(key),
            key + " in Kubernetes discovery without api_server",
            "move it to the job, or add api_server");
      }
    }
    if (discovery.isTrue("namespaces", "own_namespace")
        && Placeholders.isLiteral(
            discovery.text("api_server") + discovery.text("kubeconfig_file"))) {
      refusals.add(
          discovery.originAt("namespaces"),
          "own_namespace for another cluster",
          "name the namespace");
    }
    refusals.requireDistinct(discovery.items("selectors"), "role", "selector for the role");
    discovery.items("selectors").forEach(each -> checkSelector(each, discovery.text("role")));
  }

  private void checkSelector(ConfigFile selector, String role) {
    List<String> allowed =
        switch (role) {
          case "endpoints", "endpointslice" -> List.of(role, "pod", "service");
          case "pod" -> List.of(role, "node");
          default -> List.of(role);
        };
    if (Placeholders.isLiteral(role)
        && Placeholders.isLiteral(selector.text("role"))
        && !allowed.contains(selector.text("role"))) {
      refusals.add(
          selector.origin(), "a selector for this role", "write " + String.join(" or ", allowed));
    }
  }
}

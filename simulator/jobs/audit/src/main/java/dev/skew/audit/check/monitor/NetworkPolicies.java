package dev.skew.audit.check.monitor;

import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.PartialLabels;
import dev.skew.monitoring.kustomize.DisabledPaths;
import dev.skew.monitoring.kustomize.Omissions;
import dev.skew.monitoring.repository.ClusterObjects;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.LabelSelector;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Overlays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the NetworkPolicies of a repository. A rule that may allow a connection allows it. */
final class NetworkPolicies {
  private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";

  private final Overlays overlays;
  private final ClusterObjects cluster;
  private final List<Manifest> policies;

  /**
   * One end of a connection.
   *
   * @param hasOtherPolicies whether a chart may create further policies for it
   */
  record Pod(Optional<String> namespace, PartialLabels labels, boolean hasOtherPolicies) {}

  private enum Direction {
    INGRESS("Ingress", "ingress", "from"),
    EGRESS("Egress", "egress", "to");

    private final String type;
    private final String rulesKey;
    private final String peersKey;

    Direction(String type, String rulesKey, String peersKey) {
      this.type = type;
      this.rulesKey = rulesKey;
      this.peersKey = peersKey;
    }

    boolean isRestrictedBy(ConfigFile policy) {
      List<String> types = policy.texts("spec", "policyTypes");
      return types.isEmpty()
          ? this == INGRESS || !policy.items("spec", rulesKey).isEmpty()
          : types.contains(type);
    }
  }

  private NetworkPolicies(Deployment deployment, List<Manifest> policies) {
    this.overlays = deployment.overlays();
    this.cluster = deployment.cluster();
    this.policies = policies;
  }

  /** Returns empty if there are none, or if the policies of a network plugin can allow more. */
  static Optional<NetworkPolicies> of(Deployment deployment) {
    List<Manifest> all =
        deployment.repository().manifests().stream()
            .filter(each -> each.kind().endsWith("NetworkPolicy"))
            .toList();
    if (all.isEmpty()
        || !all.stream()
            .allMatch(each -> each.file().text("apiVersion").startsWith("networking.k8s.io/"))) {
      return Optional.empty();
    }
    Omissions omissions = new Omissions(deployment);
    DisabledPaths disabled = new DisabledPaths(deployment.repository());
    return Optional.of(
        new NetworkPolicies(
            deployment,
            all.stream()
                .filter(
                    each -> omissions.of(each).isEmpty() && disabled.of(each.file().id()).isEmpty())
                .toList()));
  }

  /** A policy that isolates one end, if none allows the connection. An unknown port is empty. */
  Optional<Manifest> blocking(Pod client, Pod server, String port) {
    return isolating(server, Direction.INGRESS, client, port)
        .or(() -> isolating(client, Direction.EGRESS, server, port));
  }

  private Optional<Manifest> isolating(Pod pod, Direction direction, Pod peer, String port) {
    if (pod.namespace.isEmpty() || pod.hasOtherPolicies) {
      return Optional.empty();
    }
    List<Manifest> applying =
        policies.stream()
            .filter(
                each ->
                    cluster.mayBeIn(each, pod.namespace)
                        && direction.isRestrictedBy(each.file())
                        && selects(each, pod).isPossible())
            .toList();
    for (Manifest policy : applying) {
      if (overlays.mayPatch(policy, direction.rulesKey)
          || policy.file().itemsOrPlaceholder("spec", direction.rulesKey).stream()
              .anyMatch(
                  rule ->
                      mayHavePort(rule, port)
                          && mayHavePeer(rule.items(direction.peersKey), pod, peer))) {
        return Optional.empty();
      }
    }
    return applying.stream()
        .filter(
            each ->
                !overlays.isPatch(each)
                    && overlays.namespaceOf(each).isPresent()
                    && selects(each, pod) == Answer.YES)
        .findFirst();
  }

  private static Answer selects(Manifest policy, Pod pod) {
    return LabelSelector.at(policy.file(), "spec", "podSelector").selects(pod.labels);
  }

  private static boolean mayHavePort(ConfigFile rule, String port) {
    List<ConfigFile> ports = rule.items("ports");
    return ports.isEmpty() || ports.stream().anyMatch(each -> mayInclude(each, port));
  }

  /** Prometheus connects with TCP. A port that is named or not stated can be any. */
  private static boolean mayInclude(ConfigFile range, String port) {
    if (range.text("protocol").matches("UDP|SCTP")) {
      return false;
    }
    String first = range.text("port");
    String last = range.textOr("endPort", first);
    if (!Stream.of(first, port, last).allMatch(each -> each.matches("\\d{1,5}"))) {
      return true;
    }
    int number = Integer.parseInt(port);
    return Integer.parseInt(first) <= number && number <= Integer.parseInt(last);
  }

  private static boolean mayHavePeer(List<ConfigFile> entries, Pod pod, Pod peer) {
    return entries.isEmpty()
        || entries.stream()
            .anyMatch(
                each ->
                    mayHaveNamespace(each, pod, peer)
                        && LabelSelector.at(each, "podSelector").selects(peer.labels).isPossible());
  }

  /**
   * A selector of pods alone means the namespace of the policy. A block of addresses can mean any.
   */
  private static boolean mayHaveNamespace(ConfigFile entry, Pod pod, Pod peer) {
    if (entry.has("podSelector") && !entry.has("namespaceSelector")) {
      return peer.namespace.isEmpty() || peer.namespace.equals(pod.namespace);
    }
    return LabelSelector.at(entry, "namespaceSelector")
        .selects(PartialLabels.ANY.with(NAMESPACE_NAME, peer.namespace))
        .isPossible();
  }
}

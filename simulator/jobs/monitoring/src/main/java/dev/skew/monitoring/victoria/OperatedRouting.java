package dev.skew.monitoring.victoria;

import dev.skew.monitoring.chart.Values;
import dev.skew.monitoring.evidence.Answer;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Doubt;
import dev.skew.monitoring.evidence.Objection;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.operator.Unselected;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Deployment;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.LabelSelector;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.routing.Alertmanager;
import dev.skew.monitoring.routing.Alertmanagers;
import dev.skew.monitoring.routing.Branch;
import dev.skew.monitoring.scrape.Address;
import dev.skew.monitoring.scrape.Target;
import dev.skew.observe.pager.RoutingBranches;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the tree of each VMAlertmanager as the operator does ({@code vmalertmanager/config.go}).
 */
final class OperatedRouting {
  static final String SECRET_KEY = "alertmanager.yaml";
  private static final String SELECTOR_PREFIX = "config";

  private final Deployment deployment;
  private final Selection selection;
  private final Alertmanagers alertmanagers;
  private final List<Manifest> resources;
  private final List<Operated> all = new ArrayList<>();
  private final List<Unselected> unselected = new ArrayList<>();

  private record Operated(Manifest resource, Alertmanager alertmanager) {}

  OperatedRouting(
      Deployment deployment,
      Selection selection,
      Alertmanagers alertmanagers,
      List<Objection> objections) {
    this.deployment = deployment;
    this.selection = selection;
    this.alertmanagers = alertmanagers;
    this.resources = selection.all("VMAlertmanager");
    for (Manifest server : resources) {
      ConfigFile spec = server.spec();
      List<Branch> branches = branchesOf(server);
      RoutingBranches.Order order =
          spec.isTrue("disableRouteContinueEnforce")
              ? RoutingBranches.Order.LAST
              : RoutingBranches.Order.LAST_AND_CONTINUED;
      for (Alertmanager base : basesOf(spec)) {
        all.add(new Operated(server, base.with(branches, order)));
        objections.addAll(ResourceKeys.unknownIn(server, List.of(base.part())));
      }
    }
  }

  /** The routing resources that no VMAlertmanager selects. */
  List<Unselected> unselected() {
    return unselected;
  }

  /** The Alertmanagers that the notifiers of a VMAlert name; at least one. */
  List<Alertmanager> notifiedBy(List<ConfigFile> notifiers, Origin sender) {
    List<Operated> named =
        all.stream()
            .filter(each -> notifiers.stream().anyMatch(notifier -> names(notifier, each.resource)))
            .toList();
    List<Alertmanager> found = new ArrayList<>();
    FileNames.nearest(sender.source(), named, each -> each.resource.file().origin().source())
        .forEach(each -> found.add(each.alertmanager));
    for (ConfigFile notifier : notifiers) {
      Target target = Target.at(Address.parse(notifier.text("url")), notifier.origin());
      found.addAll(alertmanagers.at(target, sender.source()));
    }
    return found.isEmpty() ? List.of(Alertmanager.UNKNOWN) : found;
  }

  /** A URL has the name of the Service, or that of one of its pods. */
  private boolean names(ConfigFile notifier, Manifest server) {
    if (notifier.has("selector")) {
      LabelSelector selector = LabelSelector.at(notifier, "selector", "labelSelector");
      List<String> namespaces = notifier.texts("selector", "namespaceSelector", "matchNames");
      return selector.selects(deployment.overlays().labelsOf(server.file())) == Answer.YES
          && (namespaces.isEmpty()
              || namespaces.stream()
                  .anyMatch(each -> deployment.cluster().mayBeIn(server, Optional.of(each))));
    }
    List<String> labels =
        Address.parse(notifier.text("url"))
            .map(each -> List.of(each.host().split("\\.", -1)))
            .orElse(List.of());
    int service = labels.indexOf("vmalertmanager-" + server.name());
    return service >= 0
        && deployment.cluster().mayBeIn(server, labels.stream().skip(service + 1L).findFirst());
  }

  private List<Alertmanager> basesOf(ConfigFile spec) {
    String secret = spec.text("configSecret");
    String raw = spec.text("configRawYaml");
    if (secret.isEmpty() && raw.isEmpty()) {
      return List.of(Alertmanager.discarding(spec));
    }
    List<ConfigFile> files =
        secret.isEmpty()
            ? Repository.parse(spec.part("configRawYaml").orElseThrow(), raw)
            : alertmanagers.inSecret(secret, SECRET_KEY, spec);
    if (files.isEmpty()) {
      return List.of(
          Alertmanager.outside(
              spec,
              Conclusion.unknown(
                  Doubt.OUTSIDE_SETTINGS,
                  spec.origin()
                      .says(
                          "takes its routing from "
                              + (secret.isEmpty()
                                  ? "a text that could not be read"
                                  : "the Secret " + secret)))));
    }
    // The operator adds a missing route.
    return files.stream()
        .map(
            file ->
                file.has("route")
                    ? alertmanagers.reader().checked(file, Optional.empty())
                    : Alertmanager.discarding(file))
        .toList();
  }

  private List<Branch> branchesOf(Manifest server) {
    ConfigFile spec = server.spec();
    List<Branch> branches = new ArrayList<>();
    List<Manifest> configs =
        selection.all("VMAlertmanagerConfig", "AlertmanagerConfig").stream()
            .sorted(
                Comparator.comparing(
                    each -> deployment.overlays().namespaceOf(each).orElse("") + "/" + each.name()))
            .toList();
    for (Manifest config : configs) {
      Conclusion isSelected = selection.selects(server, SELECTOR_PREFIX, config);
      boolean isOrphan = isOrphan(config);
      Optional<Branch> branch =
          isSelected.isPossible() || isOrphan ? read(config, spec) : Optional.empty();
      branch.ifPresent(each -> branches.add(restricted(each.includedIf(isSelected), spec)));
      if (isOrphan) {
        unselected.add(
            new Unselected(
                config, isSelected.evidence(), branch.map(Branch::part).stream().toList()));
      }
    }
    return branches;
  }

  private boolean isOrphan(Manifest config) {
    boolean mayBeForOtherOperator =
        Selection.isConverted(config) && !selection.all("Alertmanager").isEmpty();
    return !mayBeForOtherOperator
        && resources.stream()
            .noneMatch(each -> selection.selects(each, SELECTOR_PREFIX, config).isPossible());
  }

  private Optional<Branch> read(Manifest config, ConfigFile server) {
    if (Selection.isConverted(config)) {
      return alertmanagers
          .reader()
          .branch(config)
          .map(each -> each.includedIf(ResourceKeys.lacks(server, "enforcedTopRouteMatchers")));
    }
    ConfigFile spec = config.spec();
    if (spec.has("route") && server.has("enforcedTopRouteMatchers")) {
      List<ConfigTree> matchers =
          Stream.concat(
                  spec.items("route", "matchers").stream(),
                  server.items("enforcedTopRouteMatchers").stream())
              .map(ConfigTree::of)
              .toList();
      spec =
          ConfigTree.mapOf(spec)
              .with("route", Values.map(spec, "route").with("matchers", matchers))
              .toFile(spec);
    }
    return alertmanagers.reader().plainBranch(config, spec);
  }

  private Branch restricted(Branch branch, ConfigFile server) {
    if (server.isTrue("disableNamespaceMatcher")) {
      return branch;
    }
    return server.has("enforcedNamespaceLabel")
        ? branch.includedIf(ResourceKeys.lacks(server, "enforcedNamespaceLabel"))
        : branch.restrictedTo(
            deployment.overlays().namespaceOf(branch.resource()),
            server.originAt("disableNamespaceMatcher"));
  }
}

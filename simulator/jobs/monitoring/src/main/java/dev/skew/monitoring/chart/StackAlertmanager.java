package dev.skew.monitoring.chart;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Subject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Renders the Alertmanager resource of kube-prometheus-stack, and the Secret with its
 * configuration.
 */
final class StackAlertmanager {
  static final List<String> COPIED_KEYS =
      List.of(
          "configSecret",
          "secrets",
          "configMaps",
          "volumes",
          "volumeMounts",
          "portName",
          "routePrefix",
          "alertmanagerConfiguration",
          "alertmanagerConfigMatcherStrategy");
  private static final String COMPONENT = "alertmanager";
  private static final String FILE = "alertmanager.yaml";

  private final Stack stack;
  private final Rendering out;
  private final ConfigFile values;

  StackAlertmanager(Stack stack) {
    this.stack = stack;
    this.out = stack.out();
    this.values = stack.values().section(COMPONENT);
  }

  void render() {
    ConfigFile stated = values.section("alertmanagerSpec");
    Mapping spec =
        Values.pick(stated, COPIED_KEYS)
            .withCopy("replicas", stated.part("replicas"))
            .withCopy(
                "version",
                Values.given(stated, "version").or(() -> Values.given(stated, "image", "tag")))
            .with("alertmanagerConfigSelector", Values.map(stated, "alertmanagerConfigSelector"))
            .withCopy(
                "alertmanagerConfigNamespaceSelector",
                stated.part("alertmanagerConfigNamespaceSelector"))
            .mergedWith(Values.map(stated, "additionalConfig"));
    out.add(
        object("Alertmanager", stack.serverName(COMPONENT))
            .with("spec", new Mapping(spec.entries(), out.release().origin())));
    String secret = "alertmanager-" + stack.serverName(COMPONENT);
    boolean usesSecret =
        !stated.isTrue("useExistingSecret")
            && Values.text(stated, "configSecret").orElse(secret).equals(secret)
            && Values.given(stated, "alertmanagerConfiguration").isEmpty();
    if (usesSecret) {
      configuration().ifPresent(each -> addSecret(secret, each));
    }
  }

  private Mapping object(String kind, String name) {
    return out.object(
        kind,
        name,
        Values.text(values, "namespaceOverride").or(stack::namespace),
        stack.labelsOf(COMPONENT));
  }

  /** Returns empty if it is templated, or may be among the values that are not known. */
  private Optional<ConfigFile> configuration() {
    Release release = out.release();
    String key =
        values.isTrue("tplConfig") && Values.given(values, "stringConfig").isPresent()
            ? "stringConfig"
            : "config";
    if (!values.text(key).isEmpty()) {
      return release
          .stated(COMPONENT, key)
          .flatMap(text -> Values.documentsIn(text).stream().findFirst());
    }
    boolean isStated =
        Stream.of("route", "receivers")
            .allMatch(part -> release.stated(COMPONENT, key, part).isPresent());
    return values.part(key).filter(each -> isStated || release.provenance().doubt().isEmpty());
  }

  private void addSecret(String name, ConfigFile configuration) {
    ConfigTree tree = ConfigTree.of(configuration);
    out.add(
        object("Secret", name)
            .with("stringData", Values.map(values, "templateFiles").with(FILE, tree.toYaml())));
    Set<Subject> subjects = Set.of(Subject.ROUTING);
    out.addEntry(
        name,
        FILE,
        tree.toFile(FILE, subjects, configuration.isTemplate() || values.isTrue("tplConfig")),
        subjects);
  }
}

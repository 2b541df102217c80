package dev.skew.monitoring.chart;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.Provenance;
import dev.skew.monitoring.rules.GroupLists;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A template of a PrometheusRule in a team's own chart, which takes its groups from the values. */
record RuleTemplate(Rendering out, List<String> lines, Origin origin) {
  private static final String KIND = "PrometheusRule";
  private static final Pattern REFERENCE = Pattern.compile("\\.Values\\.([\\w.]++)");
  private static final Pattern CONDITION = Pattern.compile("\\{\\{-? *+if ([^}]*+)");
  private static final Pattern HAS_OPERATOR =
      Pattern.compile("\\.Capabilities\\.APIVersions\\.Has \"monitoring\\.coreos\\.com/[^\"]*+\"");
  private static final Pattern NAMESPACE = Pattern.compile("^ {2}namespace: *+[\"']?([^\"']*+)");

  /** Rules under the key {@code groups} are left in their file, where they can be edited. */
  void addGroupLists(ConfigTree.Mapping labels) {
    ConfigFile values = out.release().values();
    if (!conditionsHold(lines, values)) {
      return;
    }
    find(REFERENCE, lines)
        .distinct()
        .flatMap(path -> values.part(path.split("\\.", -1)).stream())
        .flatMap(value -> Stream.concat(Stream.of(value), value.entries().values().stream()))
        .filter(value -> !value.root().path().matches("(.*\\.)?groups"))
        .flatMap(value -> GroupLists.asRuleFile(value).stream())
        .forEach(
            file ->
                out.addStated(
                    out.object(KIND, out.releaseName(), namespace(), labels)
                        .with("spec", ConfigTree.of(file)),
                    file,
                    provenance()));
  }

  static boolean conditionsHold(List<String> lines, ConfigFile values) {
    return find(CONDITION, lines)
        .allMatch(condition -> holds(HAS_OPERATOR.matcher(condition).replaceAll(""), values));
  }

  /** False also for a condition that is more than a conjunction of values. */
  private static boolean holds(String condition, ConfigFile values) {
    return REFERENCE.matcher(condition).replaceAll("").matches("(and)?[ $()-]*")
        && find(REFERENCE, List.of(condition))
            .allMatch(
                path ->
                    values.part(path.split("\\.", -1)).filter(each -> !each.isFalse()).isPresent());
  }

  private Optional<String> namespace() {
    Optional<String> stated =
        find(NAMESPACE, metadata())
            .filter(each -> !each.contains(".Release.Namespace"))
            .map(String::strip)
            .findFirst();
    return stated.isEmpty()
        ? out.release().namespace()
        : stated.filter(each -> each.matches("[a-z0-9-]+"));
  }

  /** Only block style without actions shows all labels. */
  private Provenance provenance() {
    Provenance stated =
        Provenance.STATED.assuming(
            "a chart deploys unchanged the rule groups that its templates take from its values");
    boolean isLiteral =
        metadata().stream()
            .filter(line -> !line.matches(" {2}name(space)?:.*"))
            .allMatch(
                line ->
                    line.matches("(kind|metadata| {2}\\w+| {4}[\\w./-]+):[\\w .\"'-]*")
                        && !line.startsWith("    labels:"));
    return isLiteral ? stated : stated.doubting(origin.says("is a template, which may add labels"));
  }

  private List<String> metadata() {
    return lines.stream()
        .skip(lines.indexOf("kind: " + KIND))
        .takeWhile(line -> !line.startsWith("spec:"))
        .toList();
  }

  private static Stream<String> find(Pattern pattern, List<String> texts) {
    return texts.stream()
        .flatMap(text -> pattern.matcher(text).results())
        .map(each -> each.group(1));
  }
}

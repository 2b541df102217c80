package dev.skew.monitoring.chart;

import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.ConfigTree;
import dev.skew.monitoring.repository.ConfigTree.Mapping;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Provenance;
import dev.skew.monitoring.repository.Release;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.repository.UnreadFile;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Presumes the objects of a team's own chart from the literal parts of its templates. */
record LocalTemplates(Rendering out, Repository repository) {
  private static final Pattern INCLUDED_FILES =
      Pattern.compile("\\.Files\\.(?:Get|Glob) \"([^\"]++)\"");
  private static final Pattern LITERAL_LABEL =
      Pattern.compile(" {4}([\\w./-]++): *+[\"']?([\\w.-]++)[\"']? *+");
  private static final Pattern CONDITION = Pattern.compile("(?m)^\\{\\{-? *+(if|with|range) ");

  void render() {
    String directory = FileNames.directory(out.release().chart()) + "templates/";
    for (UnreadFile template : repository.unread()) {
      if (template.origin().source().startsWith(directory)) {
        List<String> lines = repository.linesOf(template.origin().source());
        if (lines.contains("kind: PrometheusRule")) {
          addRules(lines, template.origin());
          new InlineRules(out, lines, template.origin()).add();
          new RuleTemplate(out, lines, template.origin())
              .addGroupLists(labelsIn(lines, "PrometheusRule"));
        }
        Stream.of("ServiceMonitor", "PodMonitor")
            .filter(kind -> lines.contains("kind: " + kind))
            .forEach(kind -> addMonitor(kind, lines));
      }
    }
  }

  /** Charts keep rules in plain files, because the templates of alerts clash with those of Helm. */
  private void addRules(List<String> lines, Origin template) {
    List<Predicate<String>> patterns =
        lines.stream()
            .flatMap(line -> INCLUDED_FILES.matcher(line).results())
            .map(each -> FileNames.glob(FileNames.resolve(out.release().chart(), each.group(1))))
            .toList();
    Provenance provenance =
        Provenance.STATED
            .doubting(template.says("is a template, which may add labels"))
            .assuming("a chart deploys the rule files that its templates include");
    for (ConfigFile file : repository.documents()) {
      if (file.has("groups") && patterns.stream().anyMatch(each -> each.test(file.id()))) {
        out.addStated(
            out.object(
                    "PrometheusRule",
                    FileNames.last(file.id()),
                    out.release().namespace(),
                    labelsIn(lines, "PrometheusRule"))
                .with("spec", Values.pick(file, List.of("groups"))),
            file,
            provenance);
      }
    }
  }

  private void addMonitor(String kind, List<String> lines) {
    Release release = out.release();
    String name =
        repository.parse(release.chart()).stream()
            .map(each -> each.text("name"))
            .findFirst()
            .orElse("");
    ConfigFile values =
        out.map()
            .with("commonLabels", labelsIn(lines, kind))
            .mergedWith(ConfigTree.mapOf(release.values()))
            .toFile(release.values());
    Rendering named = new Rendering(release.ofChart(name));
    ConventionalChart chart = new ConventionalChart(named, name, values);
    if (lines.subList(0, lines.indexOf("kind: " + kind)).stream()
        .anyMatch(CONDITION.asPredicate())) {
      PresumedMonitors.addRequested(named, values);
    } else {
      PresumedMonitors.add(chart, kind, MonitorSettings.at(values, "serviceMonitor"));
    }
    named.manifests().stream()
        .filter(each -> each.kind().equals(kind))
        .limit(1)
        .forEach(out.manifests()::add);
  }

  private Mapping labelsIn(List<String> lines, String kind) {
    return lines.stream()
        .skip(lines.indexOf("kind: " + kind))
        .takeWhile(line -> !line.startsWith("spec:"))
        .dropWhile(line -> !line.startsWith("  labels:"))
        .skip(1)
        .takeWhile(line -> !line.matches(" {2}\\w.*"))
        .map(LITERAL_LABEL::matcher)
        .filter(Matcher::matches)
        .map(label -> out.map(label.group(1), label.group(2)))
        .reduce(out.map(), Mapping::mergedWith);
  }
}

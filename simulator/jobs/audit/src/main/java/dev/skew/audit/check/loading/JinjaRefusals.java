package dev.skew.audit.check.loading;

import dev.skew.audit.finding.AuditFinding;
import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.AnsibleTasks;
import dev.skew.monitoring.routing.Router;
import dev.skew.monitoring.rules.RuleUnit;
import dev.skew.monitoring.template.UnescapedAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the templates of rules and routings that Jinja cannot render. */
record JinjaRefusals(Wiring wiring) {
  private static final Pattern JINJA_NAME = Pattern.compile("\\.(j2|jinja2?)$");
  private static final Fact IS_RENDERED =
      Origin.ASSUMED.says("Jinja renders its templates with the default delimiters");

  List<AuditFinding> findings() {
    Map<String, List<Part>> byFile =
        Stream.concat(
                wiring.units().stream().map(RuleUnit::part),
                wiring.routers().stream().map(Router::part))
            .filter(part -> JINJA_NAME.matcher(part.origin().source()).find())
            .collect(
                Collectors.groupingBy(
                    part -> part.origin().source(), TreeMap::new, Collectors.toList()));
    List<AuditFinding> findings = new ArrayList<>();
    byFile.forEach(
        (file, parts) ->
            UnescapedAction.firstIn(String.join("\n", wiring.repository().linesOf(file)))
                .flatMap(action -> report(file, action))
                .ifPresent(each -> findings.add(each.breaking(parts))));
    return findings;
  }

  private Optional<AuditFinding> report(String file, UnescapedAction action) {
    if (wiring.references().to("variable_start_string").isPresent()) {
      return Optional.empty();
    }
    AuditFinding finding =
        LoadingChecks.INVALID_FILE.error(
            Origin.stated(file, action.line()),
            "Jinja cannot render this file, because it takes the braces of a Go template for its own",
            "put that template between {% raw %} and {% endraw %}");
    List<AnsibleTasks.Task> tasks = wiring.deployment().tasks().installing(file);
    if (tasks.isEmpty()) {
      return Optional.of(
          (action.isAmongJinjaTags() ? finding : finding.asNote()).because(IS_RENDERED));
    }
    return tasks.stream()
        .filter(AnsibleTasks.Task::isTemplate)
        .findFirst()
        .map(task -> finding.because(task.origin().says("renders it")));
  }
}

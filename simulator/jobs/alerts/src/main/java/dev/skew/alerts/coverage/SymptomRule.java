package dev.skew.alerts.coverage;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.kernel.text.YamlFlow;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.binding.Binding;
import dev.skew.observe.telemetry.FloatText;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.tune.rule.ExpressionTraits;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rule that could close a gap of a coverage map. Each system lists templates in {@code
 * symptoms.txt}, from the most general to the most specific.
 *
 * @param missingMetric a metric that it reads and that neither the profile nor the rules of the
 *     team show; empty if there is none
 */
public record SymptomRule(Rule.Alerting rule, String missingMetric) {
  private static final String RESOURCE = "symptoms.txt";
  private static final Pattern VARIABLE = Pattern.compile("\\$\\{(\\w+)}");

  /** A line of {@code symptoms.txt}. */
  private record Template(
      String name, String signal, String by, String duration, String summary, String expression) {
    static List<Template> all() {
      return Plugins.of(Plugin.class).stream()
          .map(Plugin::getClass)
          .filter(system -> system.getResource(RESOURCE) != null)
          .flatMap(system -> BundledText.lines(system, RESOURCE).stream())
          .map(line -> line.split(" +\\| +", 6))
          .map(cells -> new Template(cells[0], cells[1], cells[2], cells[3], cells[4], cells[5]))
          .toList();
    }
  }

  /**
   * The rules that a system can exercise, first those on the team's own metrics.
   *
   * @param labels those that make an alert of the team page
   */
  public static List<SymptomRule> of(
      Scenario system, Adoption adoption, RuleSet team, Map<String, String> labels) {
    Set<String> read = new TreeSet<>(Set.of("up"));
    adoption.alerts().forEach(each -> read.addAll(each.metrics()));
    Predicate<String> isOwn =
        metric -> read.contains(metric) || adoption.profile().metrics().entryOf(metric).isPresent();
    List<Binding> bindings =
        adoption.profile().metrics().allBindings(system.model()).stream()
            .sorted(Comparator.comparing(each -> each.sampleNames().stream().noneMatch(isOwn)))
            .toList();
    Set<String> taken = new HashSet<>(team.alerts().stream().map(Rule::name).toList());
    List<SymptomRule> all = new ArrayList<>();
    for (Template template : Template.all()) {
      String name = template.name;
      while (!taken.add(name)) {
        name += "Too";
      }
      if (template.signal.equals("-")) {
        Rule.Alerting rule = parse(name, template, template.expression, labels);
        String metric = ExpressionTraits.metrics(rule.expression()).iterator().next();
        boolean isKnown = read.stream().anyMatch(each -> prefix(each).equals(prefix(metric)));
        all.add(new SymptomRule(rule, isKnown ? "" : metric));
        continue;
      }
      for (Binding each : bindings) {
        Optional<String> expression = expression(template, each);
        if (expression.isPresent()) {
          String missing = each.sampleNames().stream().anyMatch(isOwn) ? "" : each.name();
          all.add(new SymptomRule(parse(name, template, expression.get(), labels), missing));
          break;
        }
      }
    }
    all.sort(Comparator.comparing(each -> !each.missingMetric.isEmpty()));
    return all;
  }

  private static String prefix(String metric) {
    return metric.split("_", 2)[0];
  }

  /** Empty if the binding lacks a series or a label that the template needs. */
  private static Optional<String> expression(Template template, Binding binding) {
    if (!binding.signal().name().equalsIgnoreCase(template.signal)
        || binding.flag() != Binding.Flag.NONE
        || binding.where().containsKey("status")) {
      return Optional.empty();
    }
    double second = binding.unit() == Binding.Unit.MILLISECONDS ? 1_000 : 1;
    boolean isSplit = binding.sampleNames().size() > 1;
    Map<String, String> values = new HashMap<>(); // never iterated
    values.put("metric", binding.name() + (isSplit ? "_count" : ""));
    values.put("second", FloatText.plain(second));
    if (isSplit) {
      values.put("sum", binding.name() + "_sum");
    }
    if (binding.buckets().stream().anyMatch(bound -> bound > second)) {
      values.put("bucket", binding.name() + "_bucket");
    }
    failed(binding).ifPresent(matcher -> values.put("failed", matcher));
    Optional.of(template.by.equals("-") ? "job" : labelOf(binding, template.by))
        .filter(label -> !label.isEmpty())
        .ifPresent(label -> values.put("by", label.equals("job") ? label : "job, " + label));
    String text =
        VARIABLE
            .matcher(template.expression)
            .replaceAll(
                match ->
                    Matcher.quoteReplacement(values.getOrDefault(match.group(1), match.group())));
    return Optional.of(text.replaceFirst(" \\* 1$", ""))
        .filter(each -> !VARIABLE.matcher(each).find());
  }

  /** The label that has the value of an attribute; empty if there is none. */
  private static String labelOf(Binding binding, String attribute) {
    return binding.labels().entrySet().stream()
        .filter(each -> each.getValue().variables().contains(attribute))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse("");
  }

  /** A matcher for the series of failed requests, messages or runs. */
  private static Optional<String> failed(Binding binding) {
    String attribute = binding.signal().attributes().contains("result") ? "result" : "status";
    Function<String, Map<String, String>> labelsOf =
        value -> binding.labelsFor(Map.of(attribute, value)).orElse(Map.of());
    boolean isStatus = attribute.equals("status");
    Map<String, String> good = labelsOf.apply(isStatus ? "200" : "success");
    return labelsOf.apply(isStatus ? "500" : "failure").entrySet().stream()
        .filter(each -> !each.getValue().equals(good.get(each.getKey())))
        .max(Comparator.comparing(each -> each.getValue().equals("500")))
        .map(
            each ->
                each.getValue().equals("500")
                    ? each.getKey() + "=~\"5..\""
                    : LabelMatcher.equal(each.getKey(), each.getValue()).toString());
  }

  private static Rule.Alerting parse(
      String name, Template template, String expression, Map<String, String> labels) {
    YamlFlow routed = new YamlFlow();
    labels.forEach(routed::put);
    YamlFlow rule =
        new YamlFlow()
            .put("alert", name)
            .put("expr", expression)
            .put("for", template.duration)
            .put("labels", routed)
            .put("annotations", new YamlFlow().put("summary", template.summary));
    try {
      String text = "groups: [{ name: symptoms, rules: [" + rule + "] }]";
      return (Rule.Alerting)
          RuleFile.read(RESOURCE, text, RuleFile.Dialect.DEFAULT).groups().get(0).rules().get(0);
    } catch (BadFileException e) {
      throw new IllegalStateException("invalid symptom rule: " + expression, e);
    }
  }
}

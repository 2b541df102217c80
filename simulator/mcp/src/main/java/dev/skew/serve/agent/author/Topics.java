package dev.skew.serve.agent.author;

import dev.skew.kernel.text.Listing;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.telemetry.Labels;
import dev.skew.observe.template.AlertTemplate;
import dev.skew.rehearse.monitor.ReferenceSeries;
import dev.skew.rehearse.scenario.EventKinds;
import dev.skew.rehearse.scenario.Invariant;
import dev.skew.rehearse.scenario.MeasureType;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.simulation.AlertingConfig;
import dev.skew.serve.agent.author.Topic.Kind;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the topics from the catalogs that validate a scenario. */
final class Topics {
  private static final int MAX_LABEL_VALUES = 8;

  private Topics() {}

  static List<Topic> all() {
    return Stream.of(
            FaultTypes.verbs().stream().map(Topics::command),
            KeyTopics.all().stream(),
            MeasureType.all().stream().map(Topics::measure),
            Stream.of(Invariant.values())
                .map(each -> Topic.of(Kind.INVARIANT, each.label(), each.meaning())),
            EventKinds.fields().entrySet().stream()
                .map(each -> event(each.getKey(), each.getValue())),
            AlertingConfig.of(Model.DEFAULT.rules()).alerts().stream().map(Topics::alert),
            metrics())
        .flatMap(each -> each)
        .toList();
  }

  /** The commands of a group, such as {@code chaos network}; empty if there is no such group. */
  static Optional<String> commandGroup(String name) {
    return FaultTypes.verbs().stream()
        .filter(verb -> !verb.group().isEmpty() && verb.call().equals(name + " " + verb.name()))
        .findFirst()
        .map(verb -> FaultGrammar.help(verb.group()));
  }

  private static Topic command(Verb<?> verb) {
    String topic = (verb.group() + " " + verb.name()).strip();
    String flags =
        verb.bindings().stream()
            .map(each -> " --" + each.flag().name())
            .collect(Collectors.joining());
    return new Topic(
        Kind.COMMAND,
        List.of(verb.call(), topic),
        verb.call() + flags + ": " + verb.summary(),
        FaultGrammar.help(topic).strip());
  }

  private static Topic measure(MeasureType measure) {
    return Topic.of(
        Kind.MEASURE, measure.label(), measure.unit().noun() + "; " + measure.meaning());
  }

  private static Topic event(String name, List<String> fields) {
    return Topic.of(Kind.EVENT, name, "fields " + String.join(", ", fields));
  }

  private static Topic alert(Rule.Alerting rule) {
    Map<String, String> annotations = AlertTemplate.texts(rule.annotations());
    String summary =
        "%s (for %s): %s"
            .formatted(
                rule.name(),
                Quantities.duration(Duration.ofMillis(rule.forMillis())),
                annotations.getOrDefault("summary", ""));
    String help =
        "%s\n  expr: %s\n  labels: %s"
            .formatted(
                summary,
                PromqlEngine.format(rule.expression()),
                AlertTemplate.texts(rule.labels()));
    return new Topic(Kind.ALERT, List.of(rule.name()), summary, help);
  }

  private static Stream<Topic> metrics() {
    return ReferenceSeries.of(MonitoringProfile.DEFAULT).stream()
        .collect(Collectors.groupingBy(Labels::metric, TreeMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(each -> metric(each.getKey(), each.getValue()));
  }

  private static Topic metric(String name, List<Labels> series) {
    Map<String, Set<String>> values = new TreeMap<>();
    for (Labels each : series) {
      for (String label : each.names()) {
        values.computeIfAbsent(label, any -> new TreeSet<>()).add(each.get(label));
      }
    }
    values.remove(Labels.NAME);
    StringBuilder help = new StringBuilder(name + ", with the labels of an example system:");
    values.forEach(
        (label, known) ->
            help.append(
                "\n  %s: %s".formatted(label, Listing.of(List.copyOf(known), MAX_LABEL_VALUES))));
    String summary = name + ": labels " + String.join(", ", values.keySet());
    return new Topic(Kind.METRIC, List.of(name), summary, help.toString());
  }
}

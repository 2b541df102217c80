package dev.skew.map.report;

import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.SymptomRule;
import dev.skew.map.report.MapComponent.Finding;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Section;
import dev.skew.runs.document.Table;
import dev.skew.runs.document.Table.Row;
import dev.skew.runs.document.Text;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The failures of a coverage map by component, to which its graph and its tables link. */
public record ComponentSections(CoverageMap map, Optional<MapCommands> commands) {

  static String id(Failure failure) {
    return "failure-" + failure.name();
  }

  static String id(String component) {
    return "component-" + component;
  }

  /** The components with the worst findings come first. */
  public Section all() {
    List<Section> components =
        MapComponent.all(map).stream()
            .sorted(Comparator.comparing(MapComponent::worst))
            .map(this::section)
            .toList();
    return Section.of("Failures by component", components)
        .counting(components, "component")
        .withId("failures");
  }

  private Section section(MapComponent component) {
    List<Text> marks =
        component.shown().stream().map(each -> mark(each, component.text(each))).toList();
    List<String> columns = List.of("fault", "finding", "requests", "response", "page names it");
    boolean hasResults = !component.failures().isEmpty() || !component.like().isEmpty();
    return Section.of(component.name())
        .withId(id(component.name()))
        .withGist(Text.join(", ", marks))
        .then(component.like().stream().map(ComponentSections::equivalent).toList())
        .then(Table.of(columns, component.failures(), this::row))
        .then(Paragraph.onlyIf(!hasResults, "No fault of this component has a result."))
        .folded();
  }

  private static Paragraph equivalent(String component) {
    return new Paragraph(
        Text.of("Faults that ran on the equivalent ")
            .then(Text.link(component, id(component)))
            .then(" were not run here, and are counted for both."));
  }

  private static Text mark(Finding finding, String text) {
    return Text.of(finding.tone(), finding.shape() + " " + text);
  }

  private Row row(Failure failure) {
    Finding finding = Finding.of(failure, map);
    List<Text> cells =
        List.of(
            Text.of(Tone.STRONG, failure.name()),
            mark(finding, finding.label().replace('-', ' ')),
            Text.of(MapText.harm(failure.harm())),
            Text.of(response(failure)),
            Text.of(namesComponent(failure)));
    String description =
        MapText.description(failure) + failure.risk().map(risk -> ", so " + risk).orElse("");
    List<Text> notes = new ArrayList<>(List.of(Text.of(Tone.FAINT, description)));
    if (failure.needsRule()) {
      notes.addAll(steps(failure));
    }
    return new Row(cells, id(failure), notes);
  }

  private static String response(Failure failure) {
    List<String> laterPages =
        failure.pages().stream().skip(1).map(Failure.Alert::rule).distinct().toList();
    return MapText.responseAsAssumed(failure)
        + (laterPages.isEmpty() ? "" : "; also " + MapText.listing(laterPages))
        + ConditionText.remark(failure);
  }

  private static String namesComponent(Failure failure) {
    if (failure.pages().isEmpty()) {
      return "no page";
    }
    return MapText.namesComponent(failure) ? "yes" : "no";
  }

  /** How to catch a failure, and how to see it again. */
  private List<Text> steps(Failure failure) {
    List<Text> steps = new ArrayList<>();
    for (SymptomRule catcher : failure.catchers()) {
      steps.add(Text.of("Catch it with ").then(MapText.suggestion(catcher)));
    }
    MapText.advice(failure).map(Text::of).ifPresent(steps::add);
    if (steps.isEmpty()) {
      steps.add(
          Text.of(
              map.isPartial()
                  ? "A partial map suggests no rules."
                  : "No suggested rule detects it without false alarms."));
    }
    commands.ifPresent(each -> steps.add(command("Watch: ", each.watch(failure.name()))));
    commands
        .flatMap(each -> each.drill(failure))
        .ifPresent(drill -> steps.add(command("Drill: ", drill)));
    return steps;
  }

  private static Text command(String label, String command) {
    return Text.of(label).then(Text.code(command));
  }
}

package dev.skew.alerts.report;

import dev.skew.alerts.coverage.CoverageMap;
import dev.skew.alerts.coverage.Failure;
import dev.skew.alerts.report.MapComponent.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The values with which the HTML report draws a coverage map and lists its failures. */
final class MapPage {
  /** The characters of a name that fit in a box. */
  private static final int MAX_NAME = 16;

  /** The graph shrinks to this share of its width, and then scrolls. */
  private static final double MIN_SCALE = 0.8;

  private static final int PHONE_WIDTH = 360;

  private final CoverageMap map;
  private final Optional<MapCommands> commands;
  private final List<MapComponent> components;
  private final List<String> names;
  private final List<String> faults;

  MapPage(CoverageMap map, Optional<MapCommands> commands) {
    this.map = map;
    this.commands = commands;
    this.components = MapComponent.all(map);
    this.names = components.stream().map(MapComponent::name).toList();
    this.faults = map.failures().stream().map(Failure::name).toList();
  }

  /** The ID of the row of the failure with this name; empty if there is none. */
  Optional<String> anchor(String fault) {
    return Optional.of(faults.indexOf(fault)).filter(i -> i >= 0).map(i -> "failure-" + i);
  }

  Map<String, Object> values() {
    GraphLayout layout = new GraphLayout(names, map.components().edges());
    return Map.of(
        "width",
        layout.width(),
        "minWidth",
        Math.round(MIN_SCALE * layout.width()),
        "isWide",
        MIN_SCALE * layout.width() > PHONE_WIDTH,
        "height",
        layout.height(),
        "boxWidth",
        GraphLayout.BOX_WIDTH,
        "boxHeight",
        GraphLayout.BOX_HEIGHT,
        "edges",
        layout.paths(),
        "boxes",
        components.stream().map(each -> box(each, layout)).toList(),
        "components",
        components.stream()
            .sorted(Comparator.comparing(MapComponent::worst))
            .map(this::component)
            .toList());
  }

  private Map<String, Object> box(MapComponent component, GraphLayout layout) {
    boolean isLike = component.failures().isEmpty() && !component.like().isEmpty();
    String note = isLike ? "like " + component.like().get(0) : component.kind();
    List<Map<String, String>> marks = new ArrayList<>();
    for (Finding each : component.shown()) {
      // Only the first has room for its word.
      boolean hasWord = marks.isEmpty() && (each == Finding.GAP || component.shown().size() < 3);
      marks.add(mark(each, hasWord ? component.text(each) : "" + component.count(each)));
    }
    return Map.of(
        "id",
        names.indexOf(component.name()),
        "x",
        layout.left(component.name()),
        "y",
        layout.top(component.name()),
        "style",
        component.worst().label() + (component.failures().isEmpty() ? " skipped" : ""),
        "label",
        shortened(component.name(), MAX_NAME),
        "note",
        shortened(note, MAX_NAME + 4),
        "tooltip",
        component.shown().stream()
            .map(component::text)
            .collect(Collectors.joining(", ", component.name() + " (" + note + "): ", "")),
        "marks",
        marks);
  }

  /** Names often differ only at their ends, so the middle goes. */
  private static String shortened(String text, int limit) {
    return text.length() <= limit
        ? text
        : text.substring(0, limit / 2) + "…" + text.substring(text.length() - (limit - 1) / 2);
  }

  private static Map<String, String> mark(Finding finding, String text) {
    return Map.of("finding", finding.label(), "text", text, "shape", shape(finding));
  }

  private static String shape(Finding finding) {
    return switch (finding) {
      case GAP -> "■";
      case UNNOTICED_RISK -> "◆";
      case PAGE_WITHOUT_HARM -> "▲";
      case PAGED -> "●";
      case NO_GAP, NOT_RUN -> "○";
    };
  }

  private Map<String, Object> component(MapComponent component) {
    return Map.of(
        "id",
        names.indexOf(component.name()),
        "name",
        component.name(),
        "marks",
        component.shown().stream().map(each -> mark(each, component.text(each))).toList(),
        "like",
        component.like().stream()
            .map(name -> Map.of("id", names.indexOf(name), "name", name))
            .toList(),
        "hasFailures",
        !component.failures().isEmpty(),
        "failures",
        component.failures().stream().map(this::failure).toList());
  }

  private Map<String, Object> failure(Failure failure) {
    Finding finding = Finding.of(failure, map);
    List<String> others =
        failure.pages().stream().skip(1).map(Failure.Alert::rule).distinct().toList();
    return Map.of(
        "anchor",
        anchor(failure.name()).orElseThrow(),
        "name",
        failure.name(),
        "mark",
        mark(finding, finding.label().replace('-', ' ')),
        "description",
        MapText.description(failure) + (failure.risk().isEmpty() ? "" : ", so " + failure.risk()),
        "harm",
        MapText.harm(failure.harm()),
        "response",
        MapText.response(failure) + (others.isEmpty() ? "" : "; also " + MapText.listing(others)),
        "namesIt",
        failure.pages().isEmpty() ? "no page" : MapText.namesComponent(failure) ? "yes" : "no",
        "steps",
        failure.isGap() || failure.isUnnoticedRisk() ? steps(failure) : List.of());
  }

  /** How to catch a failure, and how to see it again. */
  private List<Map<String, String>> steps(Failure failure) {
    List<Map<String, String>> steps = new ArrayList<>();
    steps.add(
        failure
            .catcher()
            .map(
                each ->
                    step(
                        "Catch it with "
                            + each.rule().name()
                            + (each.missingMetric().isEmpty() ? "" : ", if you export this metric")
                            + ":",
                        MapText.rule(each)))
            .orElse(step("No suggested rule fires for it.", "")));
    commands.ifPresent(each -> steps.add(step("Watch:", each.watch(failure.name()))));
    commands.flatMap(each -> each.drill(failure)).ifPresent(it -> steps.add(step("Drill:", it)));
    return steps;
  }

  private static Map<String, String> step(String label, String code) {
    return Map.of("label", label, "code", code);
  }
}

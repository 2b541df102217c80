package dev.skew.alerts.reproduce;

import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.rehearse.compose.ScenarioSections;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.TimelineEntry;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Present;
import org.snakeyaml.engine.v2.api.lowlevel.Serialize;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/** Writes one run of a tuning as a scenario file. */
final class TrialScenario {

  private static final Logger LOG = LoggerFactory.getLogger(TrialScenario.class);
  private static final DumpSettings YAML = DumpSettings.builder().setSplitLines(false).build();

  /** The latest time that a timeline accepts. */
  private static final Duration MAX_TIME = Duration.ofDays(31);

  private TrialScenario() {}

  /**
   * Edits the file that a run was derived from.
   *
   * @return empty if the result would not be the same run
   */
  static Optional<String> text(String baseText, Scenario trial) {
    try {
      Node root = edited(baseText, trial);
      String text =
          new Present(YAML).emitToString(new Serialize(YAML).serializeOne(root).iterator());
      Scenario written = ScenarioReader.read(trial.name(), text);
      boolean isSame =
          written.workloads().equals(trial.workloads())
              && written.machinery().equals(trial.machinery());
      return isSame ? Optional.of(text) : Optional.empty();
    } catch (ScenarioException e) {
      LOG.warn("a run of a tuning cannot be reproduced: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private static Node edited(String baseText, Scenario trial) throws ScenarioException {
    Scenario base = ScenarioReader.read(trial.name(), baseText, trial.model());
    Map<String, Node> root =
        fields(
            Objects.requireNonNull(
                YamlTree.read(baseText, ScenarioSections.KIND, new Problems(trial.name()))));
    root.keySet().removeAll(Set.of("description", "teaches", "remedies", "drill"));
    root.put(
        "model",
        new ScalarNode(Tag.INT, String.valueOf(trial.model().number()), ScalarStyle.PLAIN));
    root.put("duration", scalar(trial.duration()));
    if (!trial.history().equals(base.history())) {
      root.put("history", scalar(trial.history()));
    }
    root.put(
        "timeline",
        sequence(
            trial.timeline().stream()
                .filter(entry -> entry.window().from().compareTo(trial.duration()) < 0)
                .map(TrialScenario::entry)));
    if (root.get("expect") instanceof SequenceNode expect) {
      root.put(
          "expect",
          sequence(
              IntStream.range(0, expect.getValue().size())
                  .filter(i -> trial.expect().contains(base.expect().get(i)))
                  .mapToObj(expect.getValue()::get)));
    }
    if (root.get("workloads") instanceof SequenceNode workloads) {
      // A system's runs leave out the workloads that are events of its timeline.
      List<String> names = base.workloads().stream().map(each -> each.name()).toList();
      root.put(
          "workloads",
          sequence(
              trial.workloads().stream()
                  .map(
                      each ->
                          withStop(
                              workloads.getValue().get(names.indexOf(each.name())), each.stop()))));
    }
    return mapping(root);
  }

  private static Node withStop(Node workload, @Nullable Duration stop) {
    Map<String, Node> fields = fields(workload);
    fields.remove("stop");
    if (stop != null) {
      fields.put("stop", scalar(stop));
    }
    return mapping(fields);
  }

  private static Node entry(TimelineEntry entry) {
    Map<String, Node> fields = new LinkedHashMap<>();
    if (!entry.id().isEmpty()) {
      fields.put("id", scalar(entry.id()));
    }
    Duration from = entry.window().from();
    Duration to = entry.window().to();
    fields.put(
        "at", from.equals(to) ? scalar(from) : sequence(Stream.of(scalar(from), scalar(to))));
    fields.put("fault", scalar(FaultGrammar.render(entry.script())));
    TimelineEntry.Repeat repeat = entry.repeat();
    if (repeat != null) {
      fields.put("every", scalar(repeat.every()));
      fields.put("until", scalar(Collections.min(List.of(repeat.until(), MAX_TIME))));
    }
    if (entry.benign()) {
      fields.put("benign", new ScalarNode(Tag.BOOL, "true", ScalarStyle.PLAIN));
    }
    return mapping(fields);
  }

  private static Map<String, Node> fields(Node mapping) {
    Map<String, Node> fields = new LinkedHashMap<>();
    for (NodeTuple each : ((MappingNode) mapping).getValue()) {
      fields.put(((ScalarNode) each.getKeyNode()).getValue(), each.getValueNode());
    }
    return fields;
  }

  private static Node mapping(Map<String, Node> fields) {
    return new MappingNode(
        Tag.MAP,
        fields.entrySet().stream()
            .map(each -> new NodeTuple(scalar(each.getKey()), each.getValue()))
            .toList(),
        FlowStyle.BLOCK);
  }

  private static Node sequence(Stream<Node> items) {
    return new SequenceNode(Tag.SEQ, items.toList(), FlowStyle.BLOCK);
  }

  private static Node scalar(Duration duration) {
    return scalar(Quantities.duration(duration));
  }

  private static Node scalar(String text) {
    return new ScalarNode(Tag.STR, text, ScalarStyle.PLAIN);
  }
}

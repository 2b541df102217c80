package dev.skew.alerts.reproduce;

import dev.skew.kernel.text.YamlCopy;
import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlValue;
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
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes one run of a tuning as a scenario file. */
final class TrialScenario {

  private static final Logger LOG = LoggerFactory.getLogger(TrialScenario.class);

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
      String text = YamlText.compact(edited(baseText, trial).data());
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

  private static YamlCopy edited(String baseText, Scenario trial) throws ScenarioException {
    Scenario base = ScenarioReader.read(trial.name(), baseText, trial.model());
    YamlValue original = YamlValue.ofValid(trial.name(), baseText);
    YamlCopy root = YamlCopy.of(original).remove("description", "teaches", "remedies", "drill");
    root.put("model", trial.model().number());
    root.put("duration", Quantities.duration(trial.duration()));
    if (!trial.history().equals(base.history())) {
      root.put("history", Quantities.duration(trial.history()));
    }
    root.put(
        "timeline",
        trial.timeline().stream()
            .filter(entry -> entry.window().from().compareTo(trial.duration()) < 0)
            .map(TrialScenario::entry)
            .toList());
    List<YamlValue> expect = original.itemsAt("expect");
    if (!expect.isEmpty()) {
      root.put(
          "expect",
          IntStream.range(0, expect.size())
              .filter(i -> trial.expect().contains(base.expect().get(i)))
              .mapToObj(expect::get)
              .toList());
    }
    List<YamlValue> workloads = original.itemsAt("workloads");
    if (!workloads.isEmpty()) {
      // A system's runs leave out the workloads that are events of its timeline.
      List<String> names = base.workloads().stream().map(each -> each.name()).toList();
      root.put(
          "workloads",
          trial.workloads().stream()
              .map(each -> withStop(workloads.get(names.indexOf(each.name())), each.stop()))
              .toList());
    }
    return root;
  }

  private static Map<String, Object> withStop(YamlValue workload, @Nullable Duration stop) {
    YamlCopy copy = YamlCopy.of(workload).remove("stop");
    return (stop == null ? copy : copy.put("stop", Quantities.duration(stop))).data();
  }

  private static Map<String, Object> entry(TimelineEntry entry) {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (!entry.id().isEmpty()) {
      fields.put("id", entry.id());
    }
    String from = Quantities.duration(entry.window().from());
    String to = Quantities.duration(entry.window().to());
    fields.put("at", from.equals(to) ? from : List.of(from, to));
    fields.put("fault", FaultGrammar.render(entry.script()));
    TimelineEntry.Repeat repeat = entry.repeat();
    if (repeat != null) {
      fields.put("every", Quantities.duration(repeat.every()));
      fields.put("until", Quantities.duration(Collections.min(List.of(repeat.until(), MAX_TIME))));
    }
    if (entry.benign()) {
      fields.put("benign", true);
    }
    return fields;
  }
}

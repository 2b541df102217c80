package dev.skew.observe.alert;

import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile.Dialect;
import dev.skew.observe.promql.Mode;
import dev.skew.observe.promql.PromqlEngine;
import dev.skew.observe.promql.PromqlOptions;
import dev.skew.observe.promql.ScriptStore;
import dev.skew.observe.template.TemplateFacts.Server;
import java.util.ArrayList;
import java.util.List;

/** Evaluates rules every 15 seconds over series defined by a test. */
final class AlertFixture {

  static final long INTERVAL_MILLIS = 15_000;

  private static final PromqlEngine ENGINE = new PromqlEngine(PromqlOptions.of(Mode.V3));

  private final ScriptStore input = new ScriptStore();
  private final RuleOutputOverlay series = new RuleOutputOverlay(input);
  private final RuleSetup setup = RuleSetup.of(ENGINE, series, series);
  private final List<RuleGroup> groups;

  AlertFixture(List<RuleGroup> groups) {
    this.groups = groups;
  }

  /** Rules of one group. */
  static AlertFixture of(String rules) {
    return new AlertFixture(groups("groups:\n- name: g\n  rules:\n" + rules.indent(2)));
  }

  static List<RuleGroup> groups(String file) {
    try {
      return RuleFile.read("rules.yml", file, new Dialect(Mode.V3, INTERVAL_MILLIS)).groups();
    } catch (BadFileException e) {
      throw new AssertionError(e);
    }
  }

  AlertFixture with(String labels, String values) {
    input.load(labels, values, INTERVAL_MILLIS, Mode.V3);
    return this;
  }

  RuleEngine engine() {
    return new RuleEngine(groups, setup, 0);
  }

  /**
   * Evaluates up to a time and returns the transitions: {@code 30s A{job="x"} pending -> firing}.
   */
  List<String> transitionsUntil(long seconds) {
    RuleEngine engine = engine();
    List<String> transitions = new ArrayList<>();
    while (engine.nextEvaluationMillis() <= seconds * 1000) {
      engine.evaluate(engine.nextEvaluationMillis()).forEach(each -> transitions.add(format(each)));
    }
    return transitions;
  }

  /** Returns the transitions up to a time, computed by replay. */
  List<AlertTransition> replay(Phases phases, long seconds) {
    return Replays.run(groups, setupWith(phases), 0, seconds * 1000);
  }

  /** Returns the transitions up to a time, computed step by step. */
  List<AlertTransition> step(Phases phases, long seconds) {
    RuleEngine engine = new RuleEngine(groups, setupWith(phases), 0);
    List<AlertTransition> transitions = new ArrayList<>();
    while (engine.nextEvaluationMillis() <= seconds * 1000) {
      transitions.addAll(engine.evaluate(engine.nextEvaluationMillis()));
    }
    return transitions;
  }

  private RuleSetup setupWith(Phases phases) {
    return new RuleSetup(ENGINE, series, series, phases, Server.NAMELESS);
  }

  static String format(AlertTransition transition) {
    return "%ds %s %s -> %s"
        .formatted(
            transition.atMillis() / 1000,
            transition
                .labels()
                .without(List.of(AlertTransition.ALERT_NAME))
                .with("__name__", transition.alertName()),
            transition.from().label(),
            transition.to().label());
  }

  /** Returns the result of an instant query, one string per series. */
  List<String> query(String expression, long seconds) {
    return new RuleQuerier(ENGINE, series)
        .at(ENGINE.parse(expression), seconds * 1000).stream()
            .map(each -> each.labels() + " " + each.value())
            .sorted()
            .toList();
  }
}

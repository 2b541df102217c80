package dev.skew.map.setting;

import dev.skew.judge.score.Detection;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Score;
import dev.skew.observe.alert.Rule;
import java.util.List;
import java.util.Optional;

/**
 * A built-in rule that detects a fault that the user's rules miss.
 *
 * @param file that contains it
 * @param reads the recording rules that it needs, in dependency order
 * @param score the score on the held-out seeds
 * @param faults the faults that it is recommended for
 * @param target the rule file that it belongs in
 */
public record Addition(
    String file,
    Rule.Alerting rule,
    List<Rule.Recording> reads,
    Score score,
    List<NamedFault> faults,
    String target) {

  public Detection of(NamedFault fault) {
    return Optional.ofNullable(score.detections().get(fault)).orElseThrow();
  }
}

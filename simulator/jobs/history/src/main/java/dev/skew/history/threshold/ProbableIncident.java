package dev.skew.history.threshold;

import dev.skew.history.episode.Mark;
import dev.skew.history.episode.MarkedEpisode;
import dev.skew.observe.time.TimeRange;
import dev.skew.observe.time.TimeText;
import java.util.List;
import java.util.Set;

/** A time that is not listed as an incident, but at which a rule fired as in its real episodes. */
public record ProbableIncident(TimeRange range, String rule) {

  /** The undecided episodes that follow no pattern, and go as far as a real one. */
  static List<ProbableIncident> of(RuleHistory rule) {
    double weakest =
        rule.marks().wanted().stream()
            .mapToDouble(each -> each.episode().peak())
            .min()
            .orElse(Double.NaN);
    Set<MarkedEpisode> recurring = Set.copyOf(rule.marks().possibleNoise()); // never iterated
    return rule.marks().with(Mark.UNDECIDED).stream()
        .filter(each -> each.incidents().isEmpty() && !recurring.contains(each))
        .map(MarkedEpisode::episode)
        .filter(each -> each.peak() >= weakest)
        .map(each -> new ProbableIncident(each.activeTime(), rule.result().rule().name()))
        .toList();
  }

  /** The entry that confirms it in a list of incidents. */
  public String line() {
    return TimeText.window(range) + "  # seen by " + rule.replaceAll("\\s+", " ");
  }
}

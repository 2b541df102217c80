package dev.skew.audit.change;

import dev.skew.audit.finding.Stage;
import dev.skew.audit.trace.Trace;
import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.evidence.Conclusion;
import dev.skew.monitoring.evidence.Fact;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Part;
import dev.skew.monitoring.repository.ConfigFile;
import java.util.stream.Stream;

/** The lines on which something in one revision depends. */
final class Places {

  private Places() {}

  static Stream<Origin> linesOf(ConfigFile section) {
    return section.descendants().map(ConfigFile::origin);
  }

  static Stream<Origin> linesOf(Conclusion conclusion) {
    return conclusion.evidence().stream().map(Fact::origin);
  }

  /** The settings that carry an alert through a stage. */
  static Stream<Origin> linesOf(Answers.Way way, Stage stage) {
    return Stream.of(
            linesOf(way.at(stage)),
            Stream.of(placeInRule(way.trace(), stage), way.trace().server().origin()),
            Supply.of(way.trace().relianceAt(stage)).possible().stream().map(Part::origin))
        .flatMap(each -> each);
  }

  /** The labels decide the route. The first line of a rule is nearer to the rule before it. */
  private static Origin placeInRule(Trace trace, Stage stage) {
    YamlValue labels = trace.rule().source().get("labels");
    return stage == Stage.DELIVER && labels != null
        ? trace.unit().file().originOf(labels)
        : trace.alert().origin();
  }
}

package dev.skew.map.report;

import dev.skew.map.coverage.CoverageMap;
import dev.skew.map.coverage.Failure;
import dev.skew.map.coverage.FaultResult;
import dev.skew.map.coverage.OpenSetting;
import dev.skew.map.coverage.Premise;
import dev.skew.map.coverage.SymptomRule;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.meter.Sentences;
import dev.skew.rehearse.tune.Targets;
import dev.skew.runs.document.Text;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a team can do about some failures of a coverage map, and its wording. */
public sealed interface MapFix {

  MapAction.Kind kind();

  /** The rule, alert, setting or component that it concerns; empty for none. */
  default String subject() {
    return "";
  }

  /** Takes the number of faults that it closes or decides. */
  String instruction(int faults);

  /** The faults that have no result without it. */
  default List<FaultResult> untested() {
    return List.of();
  }

  default List<Text> how() {
    return List.of();
  }

  /** Completes "you also need". */
  default String need() {
    return subject();
  }

  /** The change that makes a failure page under the settings with which it ran. */
  static MapFix closing(Failure failure, CoverageMap map) {
    if (failure.fault().stopsMonitoring()) {
      return new AddHeartbeat();
    }
    return failure
        .ownAlert()
        .<MapFix>map(name -> new RouteAlert(name, failure.obstacleTo(name)))
        .or(() -> failure.catcher().map(AddRule::new))
        .orElseGet(
            () -> map.isPartial() ? new Finish() : new WriteRule(failure.fault().component()));
  }

  private static String gaps(int count) {
    return Sentences.count(count, "gap");
  }

  /** Adds the calls that a description lacks, without which some faults cannot be tested. */
  record Connect(List<FaultResult> untested) implements MapFix {
    /** Returns empty if requests or jobs reach the components of all planned faults. */
    static Optional<Connect> of(CoverageMap map) {
      List<FaultResult> unreached =
          map.results().stream()
              .filter(each -> each.reason() == FaultResult.Reason.UNREACHED)
              .toList();
      return unreached.isEmpty() ? Optional.empty() : Optional.of(new Connect(unreached));
    }

    List<String> components() {
      return untested.stream().map(each -> each.fault().component()).distinct().toList();
    }

    @Override
    public MapAction.Kind kind() {
      return MapAction.Kind.CONNECT;
    }

    @Override
    public String instruction(int faults) {
      return "Say what calls %s, to test %s."
          .formatted(String.join(", ", components()), Sentences.count(faults, "more fault"));
    }

    @Override
    public List<Text> how() {
      String name = components().size() == 1 ? components().get(0) : "NAME";
      return List.of(
          Text.of(
              "In a draft, repeat skew init with --set CALLER:%s=required, or with --set %s=entry if users call it."
                  .formatted(name, name)),
          Text.of("In a scenario that you wrote, add the call, or a workload."));
    }
  }

  /** Adds a rule that Skew has tested. */
  record AddRule(SymptomRule rule) implements MapFix {
    @Override
    public MapAction.Kind kind() {
      return MapAction.Kind.ADD_RULE;
    }

    @Override
    public String subject() {
      return rule.rule().name();
    }

    @Override
    public String instruction(int faults) {
      return "Add the alert %s, to close %s.%s"
          .formatted(
              subject(),
              gaps(faults),
              rule.missingMetric().isEmpty() ? "" : " You may have to export its metric first.");
    }

    @Override
    public List<Text> how() {
      return List.of(Text.code(MapText.rule(rule)));
    }
  }

  /** Routes an alert of the team, raises its severity, or repairs its wiring. */
  record RouteAlert(String subject, Failure.Obstacle obstacle) implements MapFix {
    @Override
    public MapAction.Kind kind() {
      return MapAction.Kind.ROUTE_ALERT;
    }

    @Override
    public String instruction(int faults) {
      return "Make your alert %s page, to close %s.".formatted(subject, gaps(faults));
    }

    @Override
    public List<Text> how() {
      return List.of(Text.of(MapText.routingAdvice(subject, obstacle, "a pager")));
    }

    @Override
    public String need() {
      return "a page from your " + subject;
    }
  }

  /** Lets an outside service notice that the monitoring has stopped. */
  record AddHeartbeat() implements MapFix {
    @Override
    public MapAction.Kind kind() {
      return MapAction.Kind.ADD_HEARTBEAT;
    }

    @Override
    public String instruction(int faults) {
      return "Add a heartbeat, to close %s.".formatted(gaps(faults));
    }

    @Override
    public List<Text> how() {
      return List.of(Text.of(MapText.HEARTBEAT));
    }

    @Override
    public String need() {
      return "a heartbeat";
    }
  }

  /** Covers the gaps of one component for which Skew has no rule. */
  record WriteRule(String subject) implements MapFix {
    @Override
    public MapAction.Kind kind() {
      return MapAction.Kind.WRITE_RULE;
    }

    @Override
    public String instruction(int faults) {
      String place = subject.equals(Targets.SYSTEM) ? "the system as a whole" : subject;
      return "Write your own alert for %s, to close %s.".formatted(place, gaps(faults));
    }

    @Override
    public List<Text> how() {
      return List.of(
          Text.of(
              "No suggested rule detects this without false alarms. Consider a probe from outside,"
                  + " or a metric of the caller."));
    }

    @Override
    public String need() {
      return "a rule of your own";
    }
  }

  /** Stands for the changes that an unfinished map cannot know yet. */
  record Finish() implements MapFix {
    @Override
    public MapAction.Kind kind() {
      return MapAction.Kind.FINISH;
    }

    @Override
    public String instruction(int faults) {
      return "Let the map finish, to learn what closes %s.".formatted(gaps(faults));
    }

    @Override
    public String need() {
      return "a rule that the complete map may suggest";
    }
  }

  /** Finds out whether the premise of a page is true. */
  record Confirm(Premise premise) implements MapFix {
    @Override
    public MapAction.Kind kind() {
      return MapAction.Kind.CONFIRM;
    }

    @Override
    public String subject() {
      return premise.subject();
    }

    @Override
    public String instruction(int faults) {
      return "Confirm that %s, to decide %s."
          .formatted(ConditionText.clause(premise), Sentences.count(faults, "result"));
    }

    @Override
    public List<Text> how() {
      String step =
          switch (premise.kind()) {
            case TARGET ->
                "In a draft, answer with skew init --set %s.metrics=scraped, or none. Otherwise correct its source in the profile."
                    .formatted(subject());
            case DELIVERY -> "Run skew audit, and add the files that it lacks, or fix its finding.";
            case PAGER -> "Pass your Alertmanager configuration as --routing.";
            case METRICS ->
                "Confirm its bindings in the profile, and read its verdict with --verbose.";
          };
      return List.of(
          Text.of(step), Text.of("Until then, a requirement counts it only with --allow-assumed."));
    }
  }

  /** Confirms or corrects an assumed setting. */
  record Answer(OpenSetting open) implements MapFix {
    @Override
    public MapAction.Kind kind() {
      return MapAction.Kind.ANSWER;
    }

    @Override
    public String subject() {
      return open.assumed().name().text();
    }

    @Override
    public String instruction(int faults) {
      return "%s Your answer decides %s."
          .formatted(open.assumed().name().question(), Sentences.count(faults, "result"));
    }

    @Override
    public List<Text> how() {
      return List.of(Text.of(whereToLook()), Text.of("Answer with ").then(options()));
    }

    String whereToLook() {
      return "Look at " + open.assumed().name().aspect().whereToLook() + ".";
    }

    Text options() {
      Stream<Text> assumed = Stream.of(option(open.assumed()).then(" (assumed)"));
      Stream<Text> others = open.others().stream().map(Answer::option);
      return Text.join(", or ", Stream.concat(assumed, others).toList());
    }

    private static Text option(SettingValue value) {
      return Text.code("--set " + value.text());
    }
  }
}

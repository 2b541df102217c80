package dev.skew.alerts.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.alerts.change.RuleChanges;
import dev.skew.alerts.tuning.Tuning;
import dev.skew.alerts.tuning.Tuning.RuleTuning;
import dev.skew.judge.setting.Proposal;
import dev.skew.judge.verdict.Behavior;
import dev.skew.judge.verdict.Judge;
import dev.skew.kernel.text.BadFileException;
import dev.skew.map.response.AlertFacts;
import dev.skew.map.setting.Addition;
import dev.skew.map.setting.SettingSweep;
import dev.skew.map.setting.SettingSweep.ScoredVariant;
import dev.skew.map.trial.NamedFault;
import dev.skew.map.trial.Score;
import dev.skew.map.trial.Seeds;
import dev.skew.observe.alert.Rule;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.alert.RuleSource;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.adopt.Basis;
import dev.skew.rehearse.tune.rule.Candidates.RuleVariant;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.world.fault.spi.FaultClass;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RuleFileUpdaterTest {

  private static final Score NOTHING = Score.of(List.of(), List.of());

  @Test
  void unchangedTextIsPreserved() throws BadFileException {
    String updated =
        updated(
            """
            groups:
            - name: one
              rules:
              # Somebody found out why.
              - alert: Busy
                expr: |
                  load{job="api"}
                    > 5
                for: 1m # or two
              - alert: Late
                expr: lag > 5 # seconds
            """,
            "load{job=\"api\"} > 2",
            "lag > 5");

    assertThat(updated)
        .isEqualTo(
            """
            groups:
            - name: one
              rules:
              # Somebody found out why.
              - alert: Busy
                expr: |
                  load{job="api"}
                    > 2
                for: 30s # or two
              - alert: Late
                expr: lag > 5 # seconds
                for: 30s
            """);
  }

  @Test
  void aGuardOrAWrapperLeavesTheRestOfTheExpression() throws BadFileException {
    String text =
        """
      groups:
      - name: one
        rules:
        - alert: Failing
          expr: |
            errors
              / requests > 0.1
          for: 30s
        - {alert: Full, expr: used/limit>0.9, for: 30s}
        - {alert: Joined, expr: "a / on(pod) b>1", for: 30s}
      """;

    assertThat(
            updated(
                text,
                "errors / requests > 0.1 and requests > 5",
                "used / (limit > 0) > 0.9",
                "max by (pod) (a) / on (pod) max by (pod) (b) > 1"))
        .isEqualTo(
            text.replace("> 0.1", "> 0.1 and requests > 5")
                .replace("/limit", "/(limit > 0)")
                .replace("a / on(pod) b", "max by (pod) (a) / on(pod) max by (pod) (b)"));
  }

  @Test
  void aRuleOnOneLineStaysOnOne() throws BadFileException {
    assertThat(updated("groups: [{name: one, rules: [{alert: Late, expr: lag > 5}]}]", "lag > 10"))
        .isEqualTo("groups: [{name: one, rules: [{alert: Late, expr: lag > 10, for: 30s}]}]");
  }

  @Test
  void addedAlertIncludesItsRecordingRules() throws BadFileException {
    String text = "groups:\n  - name: one\n    rules:\n      - {alert: Late, expr: lag > 5}\n";
    RuleFile builtIn =
        read(
            """
            groups:
            - name: more
              rules:
              - {record: "job:errors:rate1m", expr: "sum by (job) (rate(errors_total[1m]))"}
              - {alert: Errors, expr: "job:errors:rate1m > 5", labels: {severity: page}}
            """);
    List<Rule> rules = builtIn.groups().get(0).rules();
    Addition addition =
        new Addition(
            "more.yml",
            (Rule.Alerting) rules.get(1),
            List.of((Rule.Recording) rules.get(0)),
            NOTHING,
            List.of(NamedFault.of(FaultClass.CLOCK)),
            "r.yml");

    String updated =
        updated(List.of(new RuleSource("r.yml", text)), tuning(List.of(), List.of(addition)))
            .get(0)
            .text();

    assertThat(updated).startsWith(text);
    assertThat(read(updated).groups().get(1).rules())
        .extracting(Rule::name)
        .containsExactly("job:errors:rate1m", "Errors");
  }

  @Test
  void anAnnotationThatAnAnchorSharesIsKept() throws BadFileException {
    String text =
        """
        groups:
        - name: one
          rules:
          - {alert: A, expr: a > 5, for: 30s, annotations: &texts {summary: Over 5}}
          - {alert: B, expr: b > 5, for: 30s, annotations: *texts}
          - {alert: C, expr: c > 5, for: 30s, annotations: {summary: Over 5}}
        """;

    assertThat(updated(text, "a > 7", "b > 5", "c > 9"))
        .contains("a > 7", "&texts {summary: Over 5}", "annotations: {summary: Over 9}");
  }

  /** Applies advice with the given expressions and {@code for: 30s}. */
  private static String updated(String text, String... expressions) throws BadFileException {
    RuleSet ruleSet = RuleSet.of(read(text), Routing.usual());
    List<RuleTuning> rules = new ArrayList<>();
    for (int i = 0; i < expressions.length; i++) {
      Rule.Alerting present = ruleSet.alerts().get(i);
      String other =
          "groups: [{name: g, rules: [{alert: A, for: 30s, expr: '%s'}]}]"
              .formatted(expressions[i]);
      RuleVariant variant =
          new RuleVariant(RuleSet.of(read(other), Routing.usual()).alerts().get(0), 1);
      rules.add(
          new RuleTuning(
              present.name(),
              present,
              new AlertFacts(
                  "",
                  Basis.KNOWN,
                  List.of(),
                  List.of(),
                  Map.of(),
                  List.of(),
                  false,
                  false,
                  List.of()),
              Judge.of(Behavior.OVERSENSITIVE.seen("")),
              NOTHING,
              Optional.empty(),
              SettingSweep.of(
                  List.of(new ScoredVariant(new RuleVariant(present, 0), NOTHING)),
                  Optional.empty()),
              Optional.of(new Proposal<>(variant, NOTHING, NOTHING, true, List.of(), List.of())),
              List.of(),
              List.of(),
              Optional.empty(),
              new Tuning.Delivery(NOTHING, NOTHING, List.of(), List.of()),
              List.of(),
              Optional.empty()));
    }
    return updated(List.of(new RuleSource("r.yml", text)), tuning(rules, List.of())).get(0).text();
  }

  private static RuleFile read(String text) throws BadFileException {
    return RuleFile.read("r.yml", text, RuleFile.Dialect.DEFAULT);
  }

  private static Tuning tuning(List<RuleTuning> rules, List<Addition> additions) {
    Tuning.Scores none = new Tuning.Scores(NOTHING, NOTHING, NOTHING);
    return new Tuning(
        "small",
        Seeds.of(1, 2),
        0,
        0,
        0,
        NOTHING,
        Map.of(),
        rules,
        List.of(new Tuning.GroupResult("", rules, none, none, additions, Optional.empty())),
        NOTHING,
        Map.of(),
        Optional.empty(),
        List.of(),
        NOTHING,
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  private static List<RuleSource> updated(List<RuleSource> sources, Tuning tuning)
      throws BadFileException {
    return RuleFileUpdater.of(sources, tuning, new RuleChanges(tuning, List.of()));
  }
}

package dev.skew.history.threshold;

import dev.skew.history.backtest.Backtest;
import dev.skew.history.backtest.History;
import dev.skew.history.backtest.RoutedBacktest;
import dev.skew.history.load.HistoryReader;
import dev.skew.history.load.HistoryRequest;
import dev.skew.kernel.text.BadFileException;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.adopt.Adoption;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.tune.rule.RuleSet;
import dev.skew.runs.job.JobObserver;
import dev.skew.runs.job.TestCaller;
import java.util.List;
import java.util.Optional;

/** Studies rules on a history without planning a simulation. */
public final class Studies {

  private Studies() {}

  /** Each rule is the inside of a YAML flow mapping. */
  public static RuleSet rules(String... rules) throws BadFileException {
    String text =
        "groups:\n- name: g\n  interval: 1m\n  rules:\n  - {"
            + String.join("}\n  - {", rules)
            + "}\n";
    return RuleSet.of(RuleFile.read("rules.yml", text, RuleFile.Dialect.DEFAULT), Routing.usual());
  }

  public static Backtest backtest(RuleSet rules, HistoryRequest request) {
    History history =
        HistoryReader.open(request, Optional.empty(), Optional.empty(), new TestCaller().context())
            .read(rules.groups());
    return Backtest.run(history, rules.groups(), rule -> List.of(), rule -> {});
  }

  public static HistoryStudy study(RuleSet rules, HistoryRequest request) {
    return of(rules, SearchPolicy.DEFAULT.acceptingGuesses(), new TestCaller())
        .withAdvice(new RoutedBacktest(backtest(rules, request), rules));
  }

  static List<RuleHistory> study(RuleSet rules, HistoryRequest request, SearchPolicy policy) {
    return of(rules, policy, new TestCaller())
        .withAdvice(new RoutedBacktest(backtest(rules, request), rules))
        .rules();
  }

  static HistoryStudies of(RuleSet rules, SearchPolicy policy, JobObserver observer) {
    return new HistoryStudies(
        Adoption.asWritten(rules.groups(), MonitoringProfile.DEFAULT), policy, observer);
  }
}

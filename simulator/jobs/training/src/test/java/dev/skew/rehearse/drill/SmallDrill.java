package dev.skew.rehearse.drill;

import static dev.skew.kernel.SimTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.rehearse.simulation.Report;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.TestScenarios;
import dev.skew.rehearse.simulation.TimedCommand;
import java.util.List;
import java.util.OptionalLong;

/** A drill that is quick to play, because it has no shell and no monitoring. */
record SmallDrill(DrillMonitor monitor, Report report, DrillLog log) {

  static final String COURSE = "drill: { level: 1, noise: false }\n";
  static final String ETCD = "topology: { nodes: [{ role: etcd, count: 3 }] }\n";

  /** Each request of a user needs web, orders and payments. Nothing calls search. */
  static final String SHOP =
      """
      topology:
        nodes:
          - { role: service, service: web }
          - { role: service, service: orders }
          - { role: service, service: payments }
          - { role: service, service: search }
          - { role: client }
      services:
        graph: [{ name: web }, { name: orders }, { name: payments, external: {} }, { name: search }]
        edges: [{ from: web, to: orders }, { from: orders, to: payments }]
      """;

  static final String USERS =
      "workloads: [{ name: users, target: services, open: { rate: 1/s } }]\n";

  /**
   * @param timeline entries such as {@code 10s node pause --nodes web-0}, separated by semicolons
   */
  static Scenario scenario(String system, String timeline) {
    String entries = timeline.replaceAll("(\\w+) ([^;]+);?", "{ at: $1, fault: 'chaos $2' },");
    return TestScenarios.read("name: drill\nduration: 5m\ntimeline: [" + entries + "]\n" + system);
  }

  /**
   * Plays until the drill ends by itself, or at most for the given seconds.
   *
   * @param script claims, hints and {@code chaos} commands with their times, separated by
   *     semicolons
   */
  static SmallDrill play(Scenario scenario, String script, int seconds) throws DrillInputException {
    return play(scenario, script, seconds, 0);
  }

  /** The same for a script of which this many commands are refused. */
  static SmallDrill play(Scenario scenario, String script, int seconds, int refusals)
      throws DrillInputException {
    DrillScript parsed = DrillScript.read("script", script.replace(';', '\n'), scenario);
    List<TimedCommand> commands =
        parsed.typed().stream().map(each -> new TimedCommand(each.atNanos(), each.line())).toList();
    RunRequest request =
        Drills.request(new RunRequest(scenario, 1, commands, OptionalLong.of(seconds * SECOND)));
    DrillMonitor monitor = new DrillMonitor(request);
    parsed.log().claims().forEach(monitor::onClaim);
    try (Run run = Run.begin(request, monitor)) {
      run.advanceTo(run.endNanos());
      assertThat(run.refusals()).hasSize(refusals);
      return new SmallDrill(monitor, run.report(), parsed.log());
    }
  }

  Score score() {
    return Score.of(monitor, report, log);
  }

  DrillOutcome outcome() {
    return score().outcome().orElseThrow();
  }

  Grade resolution() {
    return score().faults().get(0).resolution();
  }

  /** The harm apart from lost writes. Unlike the score, it needs no run without the responders. */
  Harm harm() {
    return ((OutcomeScoring) monitor.scoring()).recovery().harm().harm(0);
  }
}

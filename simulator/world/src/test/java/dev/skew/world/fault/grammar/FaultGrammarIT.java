package dev.skew.world.fault.grammar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.skew.world.fault.FaultCommand;
import dev.skew.world.fault.FaultScript;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.FaultSyntaxException.Mistake;
import dev.skew.world.fault.NetworkFault.Partition;
import dev.skew.world.fault.NodeFault;
import dev.skew.world.fault.NodeSelector;
import dev.skew.world.fault.NodeSelector.Count;
import dev.skew.world.fault.NodeSelector.Share;
import dev.skew.world.fault.Reach;
import dev.skew.world.fault.TimeFault;
import dev.skew.world.fault.Untruth;
import dev.skew.world.fault.grammar.FaultGrammar.LineContext;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.fault.spi.Verb;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The documented commands parse as printed, and errors are explained. */
class FaultGrammarIT {

  private static final NodeSelector TWENTY_PERCENT = NodeSelector.of(new Share(0.2));

  @Test
  void theChaosMenuWorksAsPrinted() throws FaultSyntaxException {
    assertThat(FaultGrammar.parse("chaos network partition --duration 60s --nodes 40%"))
        .isEqualTo(
            FaultScript.of(
                FaultCommand.of(new Partition(Reach.BOTH_WAYS), NodeSelector.of(new Share(0.4)))
                    .withDuration(Duration.ofSeconds(60))));
    assertThat(FaultGrammar.parse("chaos node lie --probability 0.1 --duration 5m"))
        .isEqualTo(
            FaultScript.of(
                FaultCommand.of(
                        new NodeFault.Lie(
                            0.1, Set.of(Untruth.VALUE, Untruth.STALE, Untruth.DIGEST)),
                        NodeSelector.of(new Count(1)))
                    .withDuration(Duration.ofMinutes(5))));
    assertThat(FaultGrammar.parse("chaos node lie --what vote --probability 50% --nodes leader"))
        .isEqualTo(
            FaultScript.of(
                FaultCommand.of(
                    new NodeFault.Lie(0.5, Set.of(Untruth.VOTE)),
                    NodeSelector.of(NodeSelector.Group.LEADER))));
    assertThat(FaultGrammar.parse("chaos time drift --rate +50ms/min --nodes 20%"))
        .isEqualTo(
            FaultScript.of(FaultCommand.of(new TimeFault.Drift(50_000 / 60.0), TWENTY_PERCENT)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "chaos | 0 | chaos requires a command; expected one of network, node, host, firewall, qdisc, unit, escalate, damage, time, scrape,"
            + " monitoring, remedy, silence, workload, client, writes, clear, end, raft, etcd, store, deploy, throttle,"
            + " replication, mysql, service, kube, postgres, patroni, pgbouncer, pekko",
        "chaos netwrok partition --nodes 1 | 6 | unknown command \"chaos netwrok\";"
            + " did you mean network?",
        "chaos network --nodes 1 | 6 | chaos network requires a subcommand; expected"
            + " one of partition, delay, loss, duplicate, reorder, corrupt, bandwidth, heal",
        "chaos network partition --noeds 1 | 24 | chaos network partition does not"
            + " accept --noeds; did you mean --nodes?",
        "chaos network partition --nodes many things | 37 | unexpected argument"
            + " \"things\"; chaos network partition accepts only flags",
        "chaos network partition --nodes | 24 | --nodes requires a value: NODES",
        "chaos network partition --nodes 0% | 32 | --nodes percentage must be in (0%,"
            + " 100%], got 0%",
        "chaos network partition | 0 | chaos network partition requires --nodes"
            + " NODES: target nodes: 40%, 2, etcd-0,etcd-1, leader, follower, followers,"
            + " minority, majority, all, role:store, region:eu-west",
        "chaos network partition --nodes 1 --nodes 2 | 34 | --nodes is specified more than once",
        "chaos network loss --probability 120% | 33 | --probability must be in [0%, 100%], got 120%",
        "chaos network loss --probability 10% --correlation 5% --burst 3 | 0 | chaos"
            + " network loss: correlation and burst are mutually exclusive",
        "chaos network heal --duration 5s | 19 | chaos network heal does not accept"
            + " --duration: it is a one-time action",
        "chaos time drift --nodes 1 --rate 50 | 34 | --rate must be a rate such as"
            + " 50ppm or +50ms/min, got 50; add a unit: ppm",
        "chaos time ntp --nodes 1 --state sync --duration 5s | 0 | chaos time ntp: a"
            + " one-time action does not take a duration",
        "chaos node disk --nodes 1 --fault slwo | 34 | --fault must be one of slow, stall, full,"
            + " got slwo",
        "chaos deploy | 0 | chaos deploy: specify exactly one of --version VERSION"
            + " and --rollback",
        "chaos deploy --version 2 | 23 | --version must be a version such as v2.1.0,"
            + " got 2; \"mixed\" is also accepted",
        "chaos deploy --version v2.2.0 --ratio 30:70 | 0 | chaos deploy: ratio"
            + " requires --version mixed",
        "chaos deploy --version v2.2.0 --ratio 50:50 | 0 | chaos deploy: ratio"
            + " requires --version mixed",
        "chaos deploy --version mixed --ratio 0:1 | 37 | --ratio both sides of a ratio must be at"
            + " least 1, got 0:1",
        "chaos node lie --probability 0 | 0 | chaos node lie: probability must be in"
            + " (0, 1], got 0",
        "chaos node lie --probability 0.1 --what value,fibs | 40 | --what must be a"
            + " comma-separated list of value, stale, digest, vote, or all, got value,fibs",
        "chaos node lie --probability 0.1 --what value,vote | 0 | chaos node lie:"
            + " --what vote applies to consensus members and the other behaviors to store"
            + " nodes; use two commands",
        "rm -rf / | 0 | unknown command \"rm\"; expected one of chaos, tc, iptables,"
            + " date, ntpdate, systemctl",
        "chaos clear && && chaos clear | 15 | && requires a command on each side",
        "sleep forever | 6 | sleep must be a duration such as 250ms, 10s, 5m, 2h or 1d, got"
            + " forever",
      })
  void errorsAreExplained(String line, int offset, String message) {
    assertThat(errors(line)).containsExactly(new Mistake(offset, message));
  }

  @Test
  void nodesMustBeSpecifiedExactlyOnce() throws FaultSyntaxException {
    assertThat(errors("date -s '+1 day'"))
        .extracting(Mistake::message)
        .containsExactly(
            "date is a host command; select its hosts with the \"nodes\" field, such as"
                + " nodes: 20%");
    FaultSyntaxException twice =
        catchThrowableOfType(
            FaultSyntaxException.class,
            () ->
                FaultGrammar.parse(
                    "chaos node pause --nodes 1 --duration 5s",
                    new LineContext(TWENTY_PERCENT, Duration.ofSeconds(5))));
    assertThat(twice.mistakes())
        .extracting(Mistake::message)
        .containsExactly(
            "nodes are set by both the command and the \"nodes\" field; remove one",
            "the duration is set by both --duration and the \"for\" field; remove one");
    assertThat(
            FaultGrammar.parse(
                    "chaos node pause", new LineContext(TWENTY_PERCENT, Duration.ofSeconds(5)))
                .steps()
                .get(0)
                .command())
        .isEqualTo(
            FaultCommand.of(new NodeFault.Pause(), TWENTY_PERCENT)
                .withDuration(Duration.ofSeconds(5)));
  }

  @Test
  void allErrorsOfALineAreReportedTogether() {
    assertThat(errors("chaos network delay --latency 5 --jitter x --nodes 0 && chaos tiem"))
        .hasSize(4);
  }

  @Test
  void everyCommandHasHelpThatNamesItsFlags() {
    for (Verb<?> verb : FaultTypes.verbs()) {
      String help = FaultGrammar.helpFor(verb.call() + " --help").orElseThrow();
      assertThat(help).startsWith("Usage: " + verb.call());
      verb.bindings().forEach(one -> assertThat(help).contains("--" + one.flag().name()));
      assertThat(FaultGrammar.help("")).containsPattern(verb.call() + "\\s");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"network", "node", "time", "raft", "replication"})
  void everyGroupHasHelp(String group) {
    assertThat(FaultGrammar.helpFor("chaos " + group + " --help").orElseThrow())
        .contains("chaos " + group + " ");
    assertThat(FaultGrammar.help("netwrok")).contains("did you mean network");
    assertThat(FaultGrammar.helpFor("chaos clear")).isEmpty();
  }

  private static List<Mistake> errors(String line) {
    return catchThrowableOfType(FaultSyntaxException.class, () -> FaultGrammar.parse(line))
        .mistakes();
  }
}

package dev.skew.rehearse.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.Problem;
import dev.skew.observe.alert.RulePack;
import dev.skew.rehearse.scenario.Model;
import dev.skew.rehearse.shell.interpreter.Shell;
import org.junit.jupiter.api.Test;

class RunbookTest {

  @Test
  void allErrorsAreReportedWithPositionsAndHints() {
    String text =
        """
        runbook: Split Brain
        steps:
        - do: Wait
          done: { promql: 'up == ' }
        - why: because
          choose: [clear]
          done: { did: chaos write freeze, looked: at it }
        - do: Promote
          run: etcdtcl endpoint status | grep x
          if: claer
          done: { promql: 'scalar(up)', did: chaos raft promote --nodez }
        - { do: Shed, done: { did: chaos service shed --by non-critical } }
        - { do: Crash, run: 'date | ', done: { did: chaos node crash } }
        """;

    BadFileException failure =
        catchThrowableOfType(
            BadFileException.class, () -> Runbook.read("own.yml", text, Shell::validate));

    assertThat(failure.problems().stream().map(Problem::toString))
        .containsExactly(
            "own.yml:1:1: requires symptom: a short description of the problem",
            "own.yml:1:10: runbook: must consist of lowercase letters, digits and hyphens,"
                + " such as split-brain,"
                + " got Split Brain",
            "own.yml:4:25: steps[0].done.promql: is not valid PromQL: unexpected end of input",
            "own.yml:5:3: steps[1]: requires do: a short instruction",
            "own.yml:6:11: steps[1].choose: must list at least two choices that no other"
                + " step uses, such as [clear, unclear]",
            "own.yml:7:16: steps[1].done.did: must be an operator action listed by chaos"
                + " --help, such as chaos writes freeze, got chaos write freeze",
            "own.yml:7:36: steps[1].done.looked: unknown key; expected one of did, typed,"
                + " promql, sql, resolved",
            "own.yml:9:8: steps[2].run: is not a valid shell command: unknown command"
                + " \"etcdtcl\"; did you mean etcdctl?",
            "own.yml:10:7: steps[2].if: must be a choice from an earlier step, got claer; did you"
                + " mean clear?",
            "own.yml:11:19: steps[2].done.promql: must return an instant vector, like an"
                + " alert expression",
            "own.yml:11:38: steps[2].done.did: has a flag that chaos raft promote --help does not"
                + " list: --nodez",
            "own.yml:12:28: steps[3].done.did: must match the audit log entry, which omits"
                + " default values: chaos service shed",
            "own.yml:13:21: steps[4].run: is not a valid shell command: missing command after |",
            "own.yml:13:45: steps[4].done.did: must be an operator action, not a fault injection");
  }

  @Test
  void builtInRunbooksReferOnlyToBuiltInAlerts() {
    assertThat(RunbookPack.standard())
        .allSatisfy(
            each ->
                assertThat(RulePack.alertNames(Model.DEFAULT.rules()))
                    .as(each.name())
                    .containsAll(each.alerts()));
  }

  @Test
  void aStepThatDependsOnItsOwnChoiceFailsTheCheckButStillOpens() throws BadFileException {
    String text =
        "{runbook: own, symptom: Down, steps: [{do: Decide, choose: [left, right], if: left}]}";

    BadFileException failure =
        catchThrowableOfType(
            BadFileException.class, () -> Runbook.check("own.yml", text, Shell::validate));

    assertThat(failure).hasMessageContainingAll("steps[0].if", "left is a choice of this one");
    assertThat(Runbook.read("own.yml", text, Shell::validate).steps()).hasSize(1);
  }
}

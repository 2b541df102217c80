package dev.skew.rehearse.shell.monitoring;

import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Silence;
import dev.skew.rehearse.shell.Alertmanager;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.silence.RunSilence;
import dev.skew.rehearse.silence.SilenceAction;
import dev.skew.rehearse.simulation.RunDates;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.fault.grammar.FaultGrammar;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The Alertmanager of a run at one time.
 *
 * @param driver performs a change, and prints the ID of a silence that it has added
 */
public record RunAlertmanager(
    Routing routing,
    List<RunSilence> all,
    RunDates dates,
    long nowNanos,
    Function<SilenceAction, Turn> driver)
    implements Alertmanager {

  @Override
  public List<Entry> silences() {
    return all.stream().map(this::toEntry).toList();
  }

  private Entry toEntry(RunSilence silence) {
    return new Entry(
        silence.id(),
        new Silence(
            silence.matchers(),
            dates.millisAt(silence.fromNanos()),
            dates.millisAt(silence.untilNanos())),
        silence.author(),
        silence.comment(),
        silence.annotations());
  }

  @Override
  public Turn add(Silence silence, String author, String comment) {
    SilenceAction action =
        new SilenceAction.Add(
            "",
            silence.matchers(),
            Duration.ofMillis(silence.fromMillis() - dates.millisAt(nowNanos)),
            Duration.ofMillis(silence.toMillis() - silence.fromMillis()),
            author,
            comment,
            Map.of());
    try {
      FaultGrammar.parse(ChaosLine.chaos(action).toString());
    } catch (FaultSyntaxException e) {
      return error("silence invalid: " + e.getMessage());
    }
    return driver.apply(action);
  }

  @Override
  public Turn expire(String id, long nowMillis) {
    return driver
        .apply(new SilenceAction.Expire(id))
        .andThen(answer -> answer.exitCode() == 0 ? Turn.print("") : Turn.done(answer));
  }

  /** A failure in the words of amtool. */
  public static Turn error(String message) {
    return Amtool.error(message);
  }
}

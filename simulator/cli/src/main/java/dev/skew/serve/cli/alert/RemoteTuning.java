package dev.skew.serve.cli.alert;

import dev.skew.monitoring.input.RuleFiles;
import dev.skew.monitoring.template.ChartValues;
import dev.skew.observe.alert.RuleSource;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.job.TuningOutcome;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** A tuning that has run on a server. Its status has all that the command's options asked for. */
record RemoteTuning(TuningStatus status, RuleFiles rules, Console console)
    implements FinishedTuning {
  @Override
  public TuningOutcome outcome() {
    return Objects.requireNonNull(status.outcome());
  }

  @Override
  public void print() {
    console.out().print(Objects.requireNonNull(status.formatted()));
  }

  @Override
  public String html() {
    return Objects.requireNonNull(status.html());
  }

  @Override
  public List<RuleSource> editedRules() {
    return status.betterFiles();
  }

  /** A server receives no chart. */
  @Override
  public Map<String, String> changedValues(ChartValues chart) {
    return Map.of();
  }

  /** Only tests of history load the written rules, and a server receives no history. */
  @Override
  public void export(TuneExport target, Optional<RuleFiles> written) {
    target.unpack(
        Base64.getDecoder().decode(Objects.requireNonNull(status.export())), rules, console);
  }
}

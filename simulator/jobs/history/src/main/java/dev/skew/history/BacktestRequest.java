package dev.skew.history;

import dev.skew.history.load.HistoryRequest;
import dev.skew.observe.alert.RuleFile;
import dev.skew.observe.pager.Routing;
import dev.skew.rehearse.scenario.MonitoringProfile;
import java.util.Optional;

/**
 * Asks when alert rules would have fired on recorded history.
 *
 * @param routing present to list the notifications too
 * @param profile sets the PromQL mode and the evaluation interval instead of the history's server,
 *     and the external labels that the server does not report
 * @param intervalMillis the evaluation interval for groups that set none, instead of the profile's
 */
public record BacktestRequest(
    Rules rules,
    HistoryRequest history,
    Optional<Routing> routing,
    Optional<MonitoringProfile> profile,
    Optional<Long> intervalMillis) {

  /** Rule files, which can be parsed only once the version of the server is known. */
  public interface Rules {
    /** Throws a {@link BadInputException} if a file is invalid. */
    RuleFile parse(RuleFile.Dialect dialect);
  }
}

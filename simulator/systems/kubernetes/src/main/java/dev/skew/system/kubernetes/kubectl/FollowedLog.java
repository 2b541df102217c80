package dev.skew.system.kubernetes.kubectl;

import dev.skew.observe.log.LogRecord;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * A log that the option {@code -f} follows.
 *
 * @param format the text of one line
 */
public record FollowedLog(ContainerLog log, Function<LogRecord, String> format) {

  /** Prints new lines each second, until no container runs or five minutes have passed. */
  public static Turn follow(Premises premises, List<FollowedLog> logs) {
    return follow(premises, logs, premises.nowNanos() + Request.MAX_WATCH.toNanos());
  }

  private static Turn follow(Premises premises, List<FollowedLog> logs, long deadlineNanos) {
    if (premises.nowNanos() >= deadlineNanos) {
      return Turn.fail(1, "hint: following ends after 5 minutes");
    }
    long shownNanos = premises.dateNanos(null);
    return new Turn.Sleep(
        Duration.ofSeconds(1),
        () -> {
          StringBuilder text = new StringBuilder();
          logs.forEach(each -> each.appendAfter(shownNanos, text));
          return logs.stream().anyMatch(each -> each.log.isRunning())
              ? new Turn.Output(
                  ShellAnswer.of(text.toString()), () -> follow(premises, logs, deadlineNanos))
              : Turn.print(text.toString());
        });
  }

  private void appendAfter(long shownNanos, StringBuilder text) {
    log.all().stream()
        .filter(each -> each.ingestedNanos() > shownNanos)
        .map(format)
        .forEach(text::append);
  }
}

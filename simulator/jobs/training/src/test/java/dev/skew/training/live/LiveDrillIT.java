package dev.skew.training.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.runs.result.DisplayText;
import dev.skew.training.DrillRequest;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import dev.skew.training.progress.Briefing;
import dev.skew.training.progress.Notice;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LiveDrillIT {
  private static final DrillRequest REQUEST =
      DrillRequest.of(new Assignment(Course.standard().find("member-down").orElseThrow(), 1));

  @Test
  void virtualTimeFollowsTheClockAndAnInterruptEndsOnlyTheCommand() {
    AtomicLong wallNanos = new AtomicLong(5);
    StringBuilder screen = new StringBuilder();
    try (LiveDrill drill = new LiveDrill(REQUEST, "ada", Briefing.SURPRISE, wallNanos::get)) {
      drill.run("a=$(date +%s)", output -> {}, () -> false);
      for (int second = 0; second < 10; second++) {
        wallNanos.addAndGet(1_000_000_000);
        drill.poll();
      }

      int exitCode =
          drill.run("echo begun; sleep 600; echo no", append(screen), () -> !screen.isEmpty());
      drill.run("echo $(( $(date +%s) - a ))", append(screen), () -> false);

      assertThat(exitCode).isEqualTo(130);
      assertThat(screen).hasToString("begun\n10\n");
      assertThat(drill.hasEnded()).isFalse();
    }
  }

  @Test
  void supportAsksOnceForAnUpdateWithoutEndingAWait() {
    try (LiveDrill drill = new LiveDrill(REQUEST, "ada", Briefing.SURPRISE, () -> 0)) {
      drill.run("wait", output -> {}, () -> false);
      long pageNanos = drill.poll().get(0).atNanos();

      StringBuilder screen = new StringBuilder();
      int exitCode = drill.run("wait", append(screen), () -> false);

      assertThat(exitCode).isOne();
      assertThat(screen)
          .contains(
              "[%s] Support wrote: Are customers affected"
                  .formatted(DisplayText.shortClock(pageNanos + 2 * SimTime.MINUTE)));
      assertThat(drill.poll()).isEmpty();
    }
  }

  @Test
  void aMessageOutsideAWaitIsAnnouncedOnce() {
    AtomicLong wallNanos = new AtomicLong();
    try (LiveDrill drill = new LiveDrill(REQUEST, "ada", Briefing.SURPRISE, wallNanos::get)) {
      drill.run("wait", output -> {}, () -> false);
      List<Notice> notices = new ArrayList<>();

      for (int second = 0; second < 130; second++) {
        wallNanos.addAndGet(SimTime.SECOND);
        notices.addAll(drill.poll());
      }

      assertThat(notices)
          .filteredOn(each -> each.kind() == Notice.Kind.MESSAGE)
          .singleElement()
          .extracting(Notice::line)
          .asString()
          .contains("MESSAGE Support: Are customers affected");
    }
  }

  @Test
  @Tag("soak")
  void aSilencedAlertDoesNotPage() {
    try (LiveDrill drill = new LiveDrill(REQUEST, "ada", Briefing.SURPRISE, () -> 0)) {
      drill.run("amtool silence add severity=page --comment planned", output -> {}, () -> false);
      StringBuilder screen = new StringBuilder();

      drill.run("wait", append(screen), () -> false);

      assertThat(screen).contains("no new page or reply", "started firing", "Support wrote");
      assertThat(drill.poll()).isEmpty();
    }
  }

  private static Consumer<ShellAnswer> append(StringBuilder screen) {
    return output -> screen.append(output.text());
  }
}

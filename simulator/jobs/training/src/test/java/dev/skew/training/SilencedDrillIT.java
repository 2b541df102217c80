package dev.skew.training;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.SimTime;
import dev.skew.rehearse.drill.DrillLog;
import dev.skew.rehearse.drill.DrillScript;
import dev.skew.rehearse.drill.DrillScript.ShellLine;
import dev.skew.rehearse.drill.Medal;
import dev.skew.rehearse.drill.PlayedDrill;
import dev.skew.rehearse.simulation.RunListener;
import dev.skew.training.course.Assignment;
import dev.skew.training.course.Course;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SilencedDrillIT {

  private static final DrillRequest REQUEST =
      DrillRequest.of(new Assignment(Course.standard().find("member-down").orElseThrow(), 1));

  @Test
  void aSilenceIsACommandThatChangesNeitherTheScoreNorItsClock() {
    List<ShellLine> repair = DrillJob.referencePath(REQUEST);

    PlayedDrill plain = play("amtool silence query", repair);
    PlayedDrill silenced = play("amtool silence add 'alertname=~.+' -c planned", repair);

    assertThat(silenced.request().commands().get(0).line()).startsWith("chaos silence add");
    assertThat(plain.score().medal()).isEqualTo(Medal.GOLD);
    assertThat(silenced.score()).usingRecursiveComparison().isEqualTo(plain.score());
  }

  private static PlayedDrill play(String firstLine, List<ShellLine> repair) {
    List<ShellLine> lines = new ArrayList<>(repair);
    lines.add(0, new ShellLine(SimTime.SECOND, repair.get(0).who(), firstLine));
    return new Player.Timed(new DrillScript(DrillLog.EMPTY, lines)).play(REQUEST, RunListener.NONE);
  }
}

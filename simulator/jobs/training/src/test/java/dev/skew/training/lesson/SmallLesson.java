package dev.skew.training.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.scenario.Scenario;
import dev.skew.runs.input.ScenarioFile;
import dev.skew.training.course.CourseLesson;
import dev.skew.training.course.DrillFiles;
import java.nio.file.Path;

/** A lesson on three etcd members, with one step of each kind. */
public final class SmallLesson {

  public static final String SYSTEM =
      """
      name: three
      duration: 10s
      topology: { nodes: [{ role: etcd, count: 3 }] }
      """;

  public static final String TEXT =
      """
      lesson: small
      title: A small lesson
      system: three.yaml
      start: 20s
      steps:
        - title: Look
          text: Read the clock of a member.
          run: ssh etcd-1 date
          explain: It prints the time.
          done: { typed: date }
        - title: Break
          text: Crash a member.
          run: chaos node crash --nodes etcd-1
          explain: It cuts the power.
          done: { did: chaos node crash, promql: 'up{job="etcd"} == 0' }
          ask: Which member is down?
          answer: { promql: 'up{job="etcd"} == 0', label: instance }
        - title: Think
          text: Two members remain.
          ask: Can they write?
          choices:
            - { wrong: They cannot., why: Count again. }
            - { right: They can., why: Two of three are a majority. }
      """;

  private SmallLesson() {}

  public static CourseLesson of(String text) throws BadFileException {
    Scenario system = ScenarioFile.parse("three.yaml", SYSTEM, null);
    return CourseLesson.of(
        Lesson.read("small.yml", text),
        text,
        new ScenarioFile(Path.of("three.yaml"), SYSTEM, system),
        DrillFiles.NONE);
  }

  static String edited(String before, String after) {
    assertThat(TEXT).contains(before);
    return TEXT.replace(before, after);
  }
}

package dev.skew.training.lesson;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.skew.kernel.text.BadFileException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LessonReaderTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lesson: small          | lesson: Small One      | 1  | lowercase letters
          start: 20s             | start: 3h              | 4  | between 0s and 1800s
          start: 20s             | seed: one              | 4  | whole number
          start: 20s             | setup: [{ at: 2m, fault: chaos network heal }] | 4 | between 0s and 60s
          start: 20s             | setup: [{ fault: chaos nod crash }] | 4 | nod
                    done: { typed: date }  | done: { typd: date }   | 10 | typed
          done: { typed: date }  | done: { promql: up( }  | 10 | not valid PromQL
          run: ssh etcd-1 date   | view: cluster          | 6  | requires run
          did: chaos node crash  | did: kubectl delete    | 15 | start of a chaos command
          did: chaos node crash  | did: chaos node cras   | 15 | start of a chaos command
          wrong: They cannot.    | right: They cannot.    | 22 | a right one and a wrong one
          label: instance        | key: color             | 17 | either promql, or node and key
          ask: Can they write?   | view: map              | 20 | must be one of
          ask: Can they write?   | dashboard: etdc        | 20 | must be one of .*etcd
          """)
  void anErrorHasItsLineAndRemedy(String before, String after, int line, String remedy) {
    assertThatThrownBy(() -> Lesson.read("small.yml", SmallLesson.edited(before, after)))
        .isInstanceOf(BadFileException.class)
        .hasMessageFindingMatch("small.yml:" + line + ":.*" + remedy);
  }

  @ParameterizedTest
  @CsvSource({
    "dashboard: etcd, dashboards?dashboard=etcd",
    "dashboard: truth, dashboards?dashboard=truth",
    "view: truth, truth"
  })
  void aStepOpensADashboard(String key, String address) throws BadFileException {
    assertThat(Lesson.read("small.yml", withKeys(key)).steps().get(2).view()).isEqualTo(address);
  }

  @Test
  void aStepCannotOpenADashboardAndAnotherView() {
    assertThatThrownBy(() -> Lesson.read("small.yml", withKeys("view: alerts", "dashboard: etcd")))
        .hasMessageContaining("cannot name another view");
  }

  @Test
  void aStepNeedsACommandAConditionOrAQuestion() {
    String idle = SmallLesson.TEXT + "  - { title: Rest, text: Do nothing. }\n";

    assertThatThrownBy(() -> Lesson.read("small.yml", idle))
        .hasMessageFindingMatch("small.yml:24:.*would pass by itself");
  }

  private static String withKeys(String... keys) {
    String ask = "ask: Can they write?";
    return SmallLesson.edited(ask, String.join("\n    ", keys) + "\n    " + ask);
  }

  @Test
  void aFileFromWindowsIsTheSameLesson() throws BadFileException {
    assertThat(Lesson.read("small.yml", "\uFEFF" + SmallLesson.TEXT.replace("\n", "\r\n")).steps())
        .map(LessonStep::run)
        .containsExactly("ssh etcd-1 date", "chaos node crash --nodes etcd-1", "");
  }
}

package dev.skew.training.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LessonTextTest {

  @Test
  void proseIsWrappedAnewButACommandIsNot() {
    String command = "echo" + " word".repeat(30);

    String text = LessonText.plain("**word**\n".repeat(30) + "\n```sh\n" + command + "\n```");

    assertThat(text.lines())
        .containsExactly(
            "word ".repeat(19).strip(), "word ".repeat(11).strip(), "", "    " + command);
  }

  @Test
  void aLessonCannotControlTheTerminal() {
    assertThat(LessonText.plain("a\u001b[2J&#27;b")).isEqualTo("a [2J b");
  }
}

package dev.skew.rehearse.shell.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.rehearse.runbook.TypedLine;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MentionedCommandsTest {
  private final MentionedCommands mentions = new MentionedCommands(Map.of(), Set.of("say"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a b",
        "'try etcdctl --help'",
        "'a; b'",
        "\"it's \\\"a\\\" | b\"",
        "a \\& b",
        "'a\nb'",
        "'a\\'"
      })
  void aMessageIsNoAction(String text) {
    assertThat(mentions.divide("ls; say " + text + "; df"))
        .isEqualTo(new TypedLine("ls; df", List.of("say " + text)));
  }

  @Test
  void aRequestForHelpIsNoMessage() {
    assertThat(mentions.divide("say --help")).isEqualTo(new TypedLine("", List.of()));
  }

  @Test
  void aLongMessageDoesNotOverflowTheStack() {
    assertThat(mentions.divide("say \"" + "a;".repeat(30_000) + "\"").actions()).isEmpty();
  }

  @Test
  void theQuotesOfOtherToolsCanHoldCommands() {
    assertThat(mentions.divide("ssh a 'df; du --help'").actions()).isEqualTo("ssh a 'df;");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "runbook stale-secret",
        "runbook stale-secret | grep secret",
        "claim stale-secret orders",
        "escalate application --evidence 'the secret is old'",
        "man kubectl",
        "# is it the secret? df; du"
      })
  void aTopicOrACommentIsNoAction(String line) {
    assertThat(mentions.divide(line).actions()).isEmpty();
  }

  @Test
  void theCommandsInAndAfterAMentionAreActions() {
    assertThat(mentions.divide("escalate network --evidence \"$(ntpq -p)\" || df").actions())
        .contains("ntpq -p", "df");
  }
}

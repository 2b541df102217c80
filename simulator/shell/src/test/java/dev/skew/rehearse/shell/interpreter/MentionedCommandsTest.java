package dev.skew.rehearse.shell.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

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
  void theTextOfAMessageIsRemoved(String text) {
    assertThat(mentions.removeFrom("ls; say " + text + "; df")).isEqualTo("ls;say; df");
  }

  @Test
  void aRequestForHelpIsNoMessage() {
    assertThat(mentions.removeFrom("say --help")).isEmpty();
  }

  @Test
  void aLongMessageDoesNotOverflowTheStack() {
    assertThat(mentions.removeFrom("say \"" + "a;".repeat(30_000) + "\"")).isEqualTo("say;");
  }

  @Test
  void theQuotesOfOtherToolsCanHoldCommands() {
    assertThat(mentions.removeFrom("ssh a 'df; du --help'")).isEqualTo("ssh a 'df;");
  }
}

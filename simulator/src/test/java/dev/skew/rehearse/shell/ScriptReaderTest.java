package dev.skew.rehearse.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScriptReaderTest {

  private static List<String> words(String line) throws ShellSyntaxException {
    return ScriptReader.read(line).pipelines().stream()
        .flatMap(pipeline -> pipeline.commands().stream())
        .flatMap(command -> command.expand(Map.of("POD", "etcd-1")).stream())
        .toList();
  }

  @Test
  void quotesKeepWordsTogetherAsPosixHasIt() throws ShellSyntaxException {
    assertThat(words("a 'b c'd \"e $POD\" '$POD' \\; \"\" x # no more"))
        .containsExactly("a", "b cd", "e etcd-1", "$POD", ";", "", "x");
  }

  @Test
  void anUnsetVariableIsNoWord() throws ShellSyntaxException {
    assertThat(words("a $NONE ${POD}x \"$NONE\"")).containsExactly("a", "etcd-1x", "");
  }

  @Test
  void listsAndPipesAreTakenApart() throws ShellSyntaxException {
    Script script = ScriptReader.read("a 2>&1 | b && c; d || e");

    assertThat(script.pipelines())
        .extracting(Script.Pipeline::join)
        .containsExactly(
            Script.Join.ALWAYS, Script.Join.ON_SUCCESS, Script.Join.ALWAYS, Script.Join.ON_FAILURE);
    assertThat(script.pipelines().get(0).commands())
        .extracting(Script.Command::errors)
        .containsExactly(Script.Errors.PIPED, Script.Errors.SHOWN);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '`',
      value = {
        "echo 'a            ~ unterminated quote ' at character 6",
        "echo \"a           ~ unterminated quote \" at character 6",
        "date > file        ~ redirection with > is not supported",
        "move-leader <id>   ~ <id> is a placeholder",
        "echo $(date)       ~ with $(...) is not supported; run the command first",
        "sleep 1 &          ~ background jobs (&) are not supported",
        "date &&            ~ missing command at the end",
        "| grep a           ~ missing command before |",
        "date |             ~ missing command after |",
      })
  void whatIsNotThereIsRefusedByName(String line, String reason) {
    assertThatThrownBy(() -> ScriptReader.read(line))
        .isInstanceOf(ShellSyntaxException.class)
        .hasMessageContaining(reason);
  }
}

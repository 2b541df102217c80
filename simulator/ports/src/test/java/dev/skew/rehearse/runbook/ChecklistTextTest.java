package dev.skew.rehearse.runbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChecklistTextTest {

  @ParameterizedTest
  @CsvSource({
    "kubectl set env deployment/$ENTRY TIMEOUT=$TIMEOUT, '$ENTRY, $TIMEOUT'",
    "PID=7; kill $PID $ID, $ID",
    "NODE=etcd-0; ssh $NODE $COMMAND, $COMMAND"
  })
  void theLastLineNamesTheVariablesThatNoCommandSets(String command, String variables)
      throws BadFileException {
    String text =
        "runbook: own\nsymptom: errors\nsteps:\n- do: Repair it\n  run: %s\n".formatted(command);
    Runbook runbook = Runbook.read("own.yml", text, line -> Optional.empty());

    assertThat(ChecklistText.of(new Checklist(runbook, /* isTriggered= */ false, List.of())))
        .contains("Replace " + variables + " in the commands");
  }
}

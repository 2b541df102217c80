package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.BadFileException;
import dev.skew.kernel.text.BundledText;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.runs.input.BadInputException;
import dev.skew.runs.input.HistoryException;
import dev.skew.serve.agent.Tool;
import dev.skew.setup.DraftJob;
import dev.skew.setup.DraftReport;
import java.util.List;
import java.util.Optional;

/** The tools {@code system_guide}, {@code draft} and {@code answer}. */
record DraftTools(TeamSystem system) {
  private static final String NOTHING_KEPT = "No answer of this call was kept.";

  List<Tool> tools() {
    return List.of(
        Tool.of(DraftTools.class, "system_guide", arguments -> guide()),
        Tool.of(DraftTools.class, "draft", arguments -> reply(draft(List.of()), arguments)),
        Tool.of(DraftTools.class, "answer", arguments -> reply(answer(arguments), arguments)));
  }

  private static String guide() {
    return BundledText.read(DraftTools.class, "system-guide.txt");
  }

  private String reply(DraftReport report, JsonNode arguments) {
    Optional<String> component = Optional.ofNullable(arguments.path("component").textValue());
    return TerminalWriter.text(
        new DraftReply(report, system.project())
            .document(component, arguments.path("verbose").asBoolean()));
  }

  private DraftReport answer(JsonNode arguments) {
    try {
      return draft(new CitedAnswers(system).read(arguments));
    } catch (BadInputException e) {
      throw new BadInputException(e.getMessage() + "\n" + NOTHING_KEPT);
    }
  }

  private DraftReport draft(List<String> corrections) {
    try {
      return DraftJob.runStrictly(system.inputs().with(corrections), system.jobs());
    } catch (BadFileException e) {
      throw new BadInputException(e.problems());
    } catch (HistoryException e) {
      throw new BadInputException(String.valueOf(e.getMessage()));
    }
  }
}

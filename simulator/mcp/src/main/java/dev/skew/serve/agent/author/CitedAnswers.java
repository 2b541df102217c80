package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.ControlCharacters;
import dev.skew.runs.input.BadInputException;
import dev.skew.setup.draft.Corrections;
import dev.skew.setup.project.ProjectWriter;
import dev.skew.setup.project.StoredCorrections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Turns the arguments of {@code answer} into corrections, each with a source that exists. */
final class CitedAnswers {

  private static final String FROM_USER = "stated by the user";

  private final TeamSystem system;
  private final Citations citations;
  private final Corrections stored;
  private final List<String> corrections = new ArrayList<>();
  private final List<String> problems = new ArrayList<>();

  CitedAnswers(TeamSystem system) {
    ProjectWriter project = new ProjectWriter(system.project());
    this.system = system;
    this.citations = new Citations(system.paths(), project.generatedFiles());
    this.stored = StoredCorrections.update(project, List.of());
  }

  /**
   * The withdrawals, and then the answers. Call it once.
   *
   * @throws BadInputException with the problems of all of them
   */
  List<String> read(JsonNode arguments) {
    arguments.path("withdraw").forEach(each -> add(each.asText(), () -> withdrawal(each.asText())));
    arguments.path("answers").forEach(each -> add(each.get("set").asText(), () -> cited(each)));
    if (!problems.isEmpty()) {
      throw new BadInputException(problems);
    }
    if (corrections.isEmpty()) {
      throw new BadInputException("give answers, or subjects to withdraw");
    }
    return corrections;
  }

  private void add(String given, Supplier<String> correction) {
    try {
      corrections.add(correction.get());
    } catch (BadInputException e) {
      problems.add(ControlCharacters.toSpaces(given + ": " + e.getMessage()));
    }
  }

  private String withdrawal(String subject) {
    List<String> subjects = stored.stated().stream().map(Corrections.Stated::subject).toList();
    return subjects.stream()
        .filter(each -> stored.keyOf(each).equals(stored.keyOf(subject)))
        .findFirst()
        .map(each -> each + "=")
        .orElseThrow(
            () ->
                new BadInputException(
                    "there is no such answer to withdraw"
                        + (subjects.isEmpty()
                            ? ""
                            : "; there are " + String.join(", ", subjects))));
  }

  private String cited(JsonNode answer) {
    String statement = answer.get("set").asText().strip();
    if (!statement.matches("[^#=\\v]+=[^#=\\v]*")) {
      throw new BadInputException("expected one SUBJECT=VALUE, without a comment");
    }
    if (statement.endsWith("=")) {
      return withdrawal(statement);
    }
    requireFreeEnvironment(statement);
    String reason = ControlCharacters.toSpaces(answer.path("reason").asText()).strip();
    if (answer.has("file") && answer.has("line")) {
      int line = answer.get("line").asInt();
      String file = citations.require(answer.get("file").asText(), line);
      // White space ends the name of the file in a citation.
      String name = ControlCharacters.toSpaces(file).replace(" ", "%20");
      return "%s # %s:%d %s".formatted(statement, name, line, reason);
    }
    if (answer.has("file") || answer.has("line") || !answer.path("fromUser").asBoolean()) {
      throw new BadInputException(
          "give the file and the line that show it, or only fromUser if the user has told you");
    }
    return statement + " # " + FROM_USER + (reason.isEmpty() ? "" : ": " + reason);
  }

  /** The option outranks an answer, which would be kept without any effect. */
  private void requireFreeEnvironment(String statement) {
    Optional<String> fixed = system.inputs().environment();
    if (fixed.isPresent() && stored.keyOf(statement).equals("env")) {
      throw new BadInputException(
          "this server was started with --env %s; ask the user to change that"
              .formatted(fixed.get()));
    }
  }
}

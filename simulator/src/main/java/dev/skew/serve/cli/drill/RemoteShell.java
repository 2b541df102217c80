package dev.skew.serve.cli.drill;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.serve.cli.console.BadInputException;
import dev.skew.serve.cli.server.RemoteSandbox;
import java.util.Map;
import java.util.UUID;

/**
 * A shell at a sandbox of a server. In a drill, claims and wishes for hints are typed there too.
 */
final class RemoteShell implements ShellCommand.Keyboard {

  private final RemoteSandbox sandbox;
  private final String session = UUID.randomUUID().toString();
  private String prompt;
  private boolean isLeft;

  /**
   * @throws BadInputException when no server answers
   */
  RemoteShell(RemoteSandbox sandbox) throws BadInputException {
    this.sandbox = sandbox;
    this.prompt = send("").path("prompt").asText();
  }

  private JsonNode send(String line) throws BadInputException {
    return sandbox.post("/shell", Map.of("line", line, "session", session));
  }

  @Override
  public String prompt() {
    return prompt;
  }

  @Override
  public boolean isLeft() {
    return isLeft;
  }

  @Override
  public ShellAnswer type(String line) {
    try {
      String before = prompt;
      JsonNode answer = send(line);
      prompt = answer.path("prompt").asText();
      isLeft = line.matches("\\s*exit\\b.*") && prompt.equals(before);
      return new ShellAnswer(
          answer.path("out").asText(),
          answer.path("err").asText(),
          answer.path("exitCode").asInt());
    } catch (BadInputException e) {
      return new ShellAnswer("", e.getMessage() + "\n", 1);
    }
  }
}

package dev.skew.serve.cli.server;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.CliCommand;
import dev.skew.serve.cli.console.ExitCode;
import dev.skew.serve.cli.help.Example;
import dev.skew.serve.people.People;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Manages the people of a server. */
@Command(
    name = "people",
    description = {
      "Manage the people of a server, their roles and their personal tokens.",
      "",
      "A new token is printed once, on standard output. See docs/server/people.md."
    })
@Example(purpose = "Add a trainee", line = "skew people set ann@example.org trainee")
@Example(purpose = "Create a token for her", line = "skew people token ann@example.org")
public final class PeopleCommand extends CliCommand {

  private static final List<String> FORMS =
      List.of(
          "list",
          "set NAME ROLE",
          "token NAME",
          "token NAME LABEL",
          "revoke NAME ID",
          "export NAME",
          "delete NAME");

  @Parameters(
      paramLabel = "ACTION",
      arity = "0..*",
      description =
          "list (the default); set NAME ROLE, which adds or changes a trainee, trainer or admin;"
              + " token NAME [LABEL]; revoke NAME ID; export NAME; or delete NAME, with all their data.")
  private List<String> words = List.of("list");

  @Option(
      names = "--server",
      paramLabel = "URL",
      description =
          "URL of a Skew server (default: SKEW_SERVER, or " + RemoteOptions.DEFAULT_SERVER + ").")
  private @Nullable URI url;

  @Option(
      names = "--token",
      paramLabel = "TOKEN",
      description = "Server token, or an admin's personal token (default: SKEW_TOKEN).")
  private @Nullable String token;

  @Override
  public Integer call() {
    String action = words.get(0);
    if (FORMS.stream()
        .map(form -> form.split(" ", -1))
        .noneMatch(form -> form[0].equals(action) && form.length == words.size())) {
      throw new BadInputException("expected one of: " + String.join("; ", FORMS));
    }
    if (words.stream().map(String::strip).anyMatch(People::isToken)) {
      throw new BadInputException(
          "an argument is a secret token, so nothing was sent; to revoke a token, give its ID, which 'skew people' lists");
    }
    RemoteSandbox server = RemoteOptions.of(url, token).openServer(console);
    if (server.get("/api/me").path("via").asText().equals("none")) {
      console.warn("the server has no token, so everyone is an admin; start it with SKEW_TOKEN");
    }
    String person = "/api/people/" + RemoteSandbox.segment(word(1));
    switch (action) {
      case "set" -> {
        JsonNode stored = server.put(person, JsonText.of(Map.of("role", word(2))));
        console.printf("%s has the role %s.%n", stored.path("name").asText(), word(2));
      }
      case "token" ->
          console.println(
              server.post(person + "/tokens", Map.of("label", word(2))).path("token").asText());
      case "revoke" -> {
        server.delete(person + "/tokens/" + RemoteSandbox.segment(word(2)));
        console.println("The token is revoked.");
      }
      case "export" -> console.println(server.get(person + "/export").toPrettyString());
      case "delete" -> report(server.delete(person));
      default -> list(server.get("/api/people").path("people"));
    }
    return ExitCode.MET;
  }

  private String word(int index) {
    return index < words.size() ? words.get(index) : "";
  }

  private void report(JsonNode erased) {
    if (erased.valueStream().allMatch(count -> count.asInt() == 0)) {
      throw new BadInputException("nothing is stored under '" + word(1) + "'; check the spelling");
    }
    console.printf(
        "Deleted %s. Attempts: %s. Own sandboxes: %s. Other sandboxes anonymized: %s.%n",
        word(1), erased.path("attempts"), erased.path("sandboxes"), erased.path("anonymized"));
  }

  private void list(JsonNode people) {
    int width =
        people
            .valueStream()
            .mapToInt(each -> each.path("name").asText().length())
            .reduce(4, Math::max);
    String row = "%-" + width + "s  %-7s  %s";
    console.println(row.formatted("NAME", "ROLE", "TOKENS"));
    for (JsonNode each : people) {
      String tokens =
          each.path("tokens")
              .valueStream()
              .map(it -> (it.path("id").asText() + " " + it.path("label").asText()).strip())
              .collect(Collectors.joining(", "));
      console.println(
          row.formatted(each.path("name").asText(), each.path("role").asText(), tokens).strip());
    }
  }
}

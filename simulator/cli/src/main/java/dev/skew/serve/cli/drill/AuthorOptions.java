package dev.skew.serve.cli.drill;

import dev.skew.project.Project;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.console.Console;
import dev.skew.serve.cli.scenario.InitInputs;
import dev.skew.setup.DraftRequest;
import dev.skew.setup.source.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code skew mcp} that give an assistant a team's system to draft and map. */
final class AuthorOptions {

  private static final String DEFAULT_PROJECT = "skew";

  @Mixin private InitInputs from = new InitInputs();

  @Option(
      names = "--project",
      paramLabel = "DIR",
      description =
          "Directory for the draft and the answers (default: the first directory of --from if it"
              + " is a project, or else skew in it).")
  private @Nullable Path project;

  boolean areGiven() {
    boolean hasInputs = from.areGiven();
    if (project != null && !hasInputs) {
      throw new BadInputException("--project requires --from with the repository to draft from");
    }
    return hasInputs;
  }

  /** Refuses a missing input now, because only the person who starts the server can correct it. */
  DraftRequest request(Console console) {
    DraftRequest request = from.request(project(), List.of(), console);
    for (Source source : request.sources()) {
      if (source instanceof Source.Local local && Files.notExists(local.path())) {
        // It can be a URL without its scheme, and with a password.
        throw new BadInputException(
            local.path().toString().replaceFirst("(?s).*@", "")
                + ": no such file; give --from an absolute path, because the client chooses the working directory");
      }
    }
    return request;
  }

  private Path project() {
    if (project != null) {
      return project;
    }
    Path repository =
        from.firstDirectory()
            .orElseThrow(
                () ->
                    new BadInputException(
                        "--from names no directory that exists; give the absolute path of the repository, or add --project DIR"));
    return Project.find(repository).isPresent() ? repository : repository.resolve(DEFAULT_PROJECT);
  }
}

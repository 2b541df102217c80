package dev.skew.serve.cli.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.serve.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/** A directory with input files, from which {@code skew init --from} drafts. */
public record InitProject(Path directory) {

  public String write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    return Files.writeString(file, text).toString();
  }

  public Terminal.Answer tryInit(String... sources) {
    return Terminal.real()
        .type(
            Stream.concat(Stream.of("init", path(""), "--from"), Stream.of(sources))
                .toArray(String[]::new));
  }

  /** What it prints, followed by the notes in the scenario, each on one line. */
  public String init(String... sources) throws IOException {
    Terminal.Answer answer = tryInit(sources);
    assertThat(answer.exitCode()).as(answer.err()).isZero();
    return answer.out() + scenario().replaceFirst("(?s).*?\n#\n", "").replace("\n#   ", " ");
  }

  public String scenario() throws IOException {
    return Files.readString(Path.of(path("scenario.yaml")));
  }

  public String profile() throws IOException {
    return Files.readString(Path.of(path("profile.yml")));
  }

  public void assertPasses() {
    Terminal.Answer answer =
        Terminal.real().type("run", path("scenario.yaml"), "--profile", path("profile.yml"));
    assertThat(answer.exitCode()).as(answer.out() + answer.err()).isZero();
  }

  /** The value of a query that returns one series, before the failure. */
  public double query(String query) {
    Terminal.Answer answer =
        Terminal.real()
            .type(
                "query",
                query,
                "--scenario",
                path("scenario.yaml"),
                "--profile",
                path("profile.yml"),
                "--at",
                "59s");
    assertThat(answer.out().lines()).as(answer.err()).hasSize(1);
    return Double.parseDouble(answer.out().strip().replaceFirst(".*\\s", ""));
  }

  private String path(String name) {
    return directory.resolve("out").resolve(name).toString();
  }
}

package dev.skew.serve.cli.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Notes;
import dev.skew.serve.cli.Terminal;
import dev.skew.serve.cli.console.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;

/** A repository, of which {@code skew init} reads the inputs without drafting from them. */
record InitRepository(Path directory) {

  static final String RULES =
      """
      groups:
        - name: app
          rules: [{ alert: Down, expr: 'up{job="web"} == 0', for: 2m }]
      """;

  /**
   * What was read.
   *
   * @param services each as its name and replicas, such as {@code web*2}
   */
  record Result(
      List<String> services, List<Component> components, String notes, InitInputs.Read read) {}

  static String workload(String name, String namespace, String image, Object replicas) {
    return """
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: %s, namespace: "%s" }
        spec:
          replicas: %s
          template: { spec: { containers: [{ name: c, image: "%s" }] } }
        """
        .formatted(name, namespace, replicas, image);
  }

  static String app(String name, Object replicas) {
    return workload(name, "", "example/" + name, replicas);
  }

  String write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    return Files.writeString(file, text).toString();
  }

  String path(String name) {
    return directory.resolve(name).toString();
  }

  /** Searches the whole repository, unless the arguments have {@code --from}. */
  Result read(String... arguments) throws BadFileException {
    InitInputs options =
        CommandLine.populateCommand(new InitInputs(), from(arguments).toArray(String[]::new));
    Notes notes = new Notes();
    InitInputs.Read read =
        options.read(
            directory.resolve("out"),
            notes,
            new Console(System.in, System.out, System.err, false, false, false, 0));
    List<Component> components = read.inputs().inventory().components();
    return new Result(
        components.stream().map(each -> each.name() + "*" + each.replicas()).toList(),
        components,
        notes.questions() + " " + notes.sections(),
        read);
  }

  /** The message with which the command refuses to write anything. */
  String refusal(String... arguments) {
    Terminal.Answer answer = type(arguments);
    assertThat(answer.exitCode()).as(answer.out()).isEqualTo(2);
    assertThat(directory.resolve("out")).doesNotExist();
    return answer.err().replace(directory + "/", "");
  }

  Terminal.Answer type(String... arguments) {
    return Terminal.real()
        .type(
            Stream.concat(Stream.of("init", path("out")), from(arguments)).toArray(String[]::new));
  }

  private Stream<String> from(String... arguments) {
    return Stream.concat(
        Stream.of(arguments),
        List.of(arguments).contains("--from") ? Stream.of() : Stream.of("--from", path("")));
  }
}

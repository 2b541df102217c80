package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.skew.kernel.text.BadFileException;
import dev.skew.rehearse.init.Decision;
import dev.skew.rehearse.scenario.DraftFacts;
import dev.skew.rehearse.scenario.ScenarioException;
import dev.skew.rehearse.scenario.ScenarioReader;
import dev.skew.rehearse.simulation.RunRequest;
import dev.skew.rehearse.simulation.Simulation;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.input.BadInputException;
import dev.skew.setup.source.Rendering;
import dev.skew.setup.source.Source;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A repository, for the tests of which files a draft reads. */
record InitRepository(
    Path directory,
    Optional<String> environment,
    Optional<Rendering> rendering,
    List<String> corrections) {

  /** These tests do not ask whether a draft is healthy, so its run ends at once. */
  static final SimulationRunner BRIEF_RUN =
      (request, listener) ->
          new Simulation()
              .run(
                  new RunRequest(request.scenario(), request.seed(), List.of(), OptionalLong.of(1)),
                  listener);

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
  record Result(List<String> services, String notes, DraftReport report) {
    List<String> calls() {
      return report.draft().graph().lines();
    }

    /** Each call as {@code web:stock}, with its source and evidence. */
    List<String> sources() {
      return report.draft().graph().edges().stream()
          .map(each -> (each.ownFrom() + ":" + each.ownTo() + " " + each.citation()).strip())
          .toList();
    }

    List<Decision> decisions() {
      return report.notes().questions().stream()
          .flatMap(each -> each.decisions().stream())
          .toList();
    }

    List<String> unreached() throws ScenarioException {
      return DraftFacts.of(ScenarioReader.read("scenario.yaml", report.draft().scenario()))
          .unreached();
    }
  }

  InitRepository(Path directory) {
    this(directory, Optional.empty(), Optional.empty(), List.of());
  }

  InitRepository in(String name) {
    return new InitRepository(directory, Optional.of(name), rendering, corrections);
  }

  InitRepository with(Rendering options) {
    return new InitRepository(directory, environment, Optional.of(options), corrections);
  }

  InitRepository corrected(String... lines) {
    return new InitRepository(directory, environment, rendering, List.of(lines));
  }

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

  /** A deployment with a Service of the same name. */
  static String server(String name) {
    return """
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: %1$s }
        spec:
          template:
            metadata: { labels: { app: %1$s } }
            spec: { containers: [{ name: c, image: example/%1$s }] }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: %1$s }
        spec: { selector: { app: %1$s }, ports: [{ port: 8080 }] }
        """
        .formatted(name);
  }

  /** A repository among the resources of these tests. */
  static InitRepository sample(String name) throws URISyntaxException {
    return new InitRepository(
        Path.of(Objects.requireNonNull(InitRepository.class.getResource(name)).toURI()));
  }

  String write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    return Files.writeString(file, text).toString();
  }

  String path(String name) {
    return directory.resolve(name).toString();
  }

  /** Drafts from some paths, or else from the whole repository, and writes nothing. */
  Result read(String... paths) throws BadFileException {
    DraftReport report = draft(Optional.empty(), paths);
    List<String> services =
        report.draft().graph().parts().stream()
            .filter(part -> !part.role().equals("ingress"))
            .map(part -> part.name() + "*" + part.instances())
            .toList();
    return new Result(
        services, report.notes().questions() + " " + report.notes().sections(), report);
  }

  /** The same, and writes a project to the folder {@code out}. */
  DraftReport writeProject(String... paths) throws BadFileException {
    return draft(Optional.of(directory.resolve("out")), paths);
  }

  /** The message with which the job refuses to write anything. */
  String refusal(String... paths) {
    Throwable refusal = catchThrowable(() -> writeProject(paths));
    assertThat(refusal).isInstanceOf(BadInputException.class);
    assertThat(directory.resolve("out")).doesNotExist();
    return String.valueOf(refusal.getMessage()).replace(directory + "/", "");
  }

  private DraftReport draft(Optional<Path> project, String... paths) throws BadFileException {
    List<Source> sources =
        paths.length == 0
            ? List.of(new Source.Local(directory))
            : Stream.of(paths).map(InitProject::source).toList();
    return DraftJob.run(
        new DraftRequest(sources, environment, List.of(), corrections, rendering, project),
        BRIEF_RUN);
  }
}

package dev.skew.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.kernel.text.JsonText;
import dev.skew.project.Project;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.job.JobContext;
import dev.skew.runs.job.MemoryLimit;
import dev.skew.runs.job.TestCaller;
import dev.skew.runs.parallel.Workers;
import dev.skew.setup.source.Rendering;
import dev.skew.setup.source.Source;
import dev.skew.setup.source.Uploads;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DraftJobTest {

  private static final String COMPOSE =
      """
      services:
        web: { build: ., ports: ["80:80"], environment: { STOCK_URL: "http://stock" } }
        stock: { build: . }
      """;

  @Test
  void aComposeFileBecomesAHealthyProject(@TempDir Path directory) throws IOException {
    InitProject project = new InitProject(directory);

    DraftReport report =
        project.corrected("web:stock=optional").draft(project.write("compose.yaml", COMPOSE));

    assertThat(InitProject.text(report))
        .contains("read 1 Compose file", "web -> stock?", "The draft is healthy");
    assertThat(json(report).get("healthy").asBoolean()).isTrue();
    assertThat(json(report).get("scenario").asText()).isEqualTo(project.scenario());
    assertThat(Project.find(directory.resolve("out"))).isPresent();
  }

  @Test
  void uploadsAreReadLikeADirectory(@TempDir Path directory) throws Exception {
    InitRepository repository = new InitRepository(directory);
    List<SourceText> files =
        List.of(
            new SourceText("staging/web-api/all.yaml", InitRepository.app("web-api", 1)),
            new SourceText("staging/web/all.yaml", InitRepository.app("web", 1)),
            new SourceText("staging/web.prom", ""));
    for (SourceText file : files) {
      repository.write(file.name(), file.text());
    }

    DraftReport uploaded =
        DraftJob.run(upload(files, Optional.empty(), Optional.empty()), InitRepository.BRIEF_RUN);
    DraftReport local = repository.read(repository.path("staging")).report();

    assertThat(uploaded.draft().graph()).isEqualTo(local.draft().graph());
    assertThat(InitProject.text(uploaded))
        .contains("2 manifest files (staging)", "Empty files were skipped")
        .isEqualTo(InitProject.text(local).replace(directory + "/", ""));
  }

  @Test
  void aStrictDraftRefusesOnlyNewCorrectionsWithoutEffect(@TempDir Path directory)
      throws Exception {
    Path compose = Files.writeString(directory.resolve("compose.yaml"), COMPOSE);
    Path out = directory.resolve("out");
    DraftRequest request =
        new DraftRequest(
            List.of(new Source.Local(compose)),
            Optional.empty(),
            List.of(),
            List.of("web:gone=none"),
            Optional.empty(),
            Optional.of(out));
    DraftJob.run(request, InitRepository.BRIEF_RUN);

    JobContext context =
        new JobContext(
            InitRepository.BRIEF_RUN,
            Workers.CALLER,
            MemoryLimit.ofHeap(),
            Instant.EPOCH,
            new TestCaller());
    DraftJob.runStrictly(request.with(List.of("mail=external")), context);
    assertThatThrownBy(
            () ->
                DraftJob.runStrictly(
                    request.with(List.of("zones=2", "web:Stok_API=optional")), context))
        .hasMessageContainingAll("fits nothing", "stock")
        .hasMessageNotContaining("gone");

    assertThat(out.resolve("corrections.txt")).hasContent("web:gone=none\nmail=external");
  }

  @Test
  void anInvalidManifestIsRefusedWithItsError() {
    SourceText file = new SourceText("web.yaml", "kind: Deployment\nmetadata:\n\tname: web");
    DraftRequest request = upload(List.of(file), Optional.empty(), Optional.empty());

    assertThatThrownBy(() -> DraftJob.run(request, InitRepository.BRIEF_RUN))
        .hasMessageContainingAll("web.yaml:3:1", "indent with spaces");
  }

  @Test
  void uploadsAreNeitherRenderedNorWritten(@TempDir Path directory) {
    List<SourceText> files = List.of(new SourceText("compose.yaml", COMPOSE));
    Rendering rendering = new Rendering("", List.of(), Optional.empty());

    assertThatThrownBy(() -> upload(files, Optional.of(rendering), Optional.empty()))
        .hasMessageContaining("neither rendered nor written");
    assertThatThrownBy(() -> upload(files, Optional.empty(), Optional.of(directory)))
        .hasMessageContaining("neither rendered nor written");
  }

  private static DraftRequest upload(
      List<SourceText> files, Optional<Rendering> rendering, Optional<Path> project) {
    return new DraftRequest(
        List.of(new Uploads(files)), Optional.empty(), List.of(), List.of(), rendering, project);
  }

  private static JsonNode json(DraftReport report) {
    return JsonText.tree(report::writeJson);
  }
}

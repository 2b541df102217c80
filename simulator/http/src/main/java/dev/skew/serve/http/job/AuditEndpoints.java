package dev.skew.serve.http.job;

import dev.skew.audit.Audit;
import dev.skew.audit.AuditRequest;
import dev.skew.audit.NothingToAuditException;
import dev.skew.audit.format.AuditJson;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.source.SourceCode;
import dev.skew.project.ProjectPagers;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.history.HistorySources;
import dev.skew.serve.http.routing.Bodies;
import dev.skew.serve.http.routing.Call;
import dev.skew.serve.http.routing.Endpoint;
import dev.skew.serve.http.routing.Endpoint.Access;
import dev.skew.serve.http.routing.HttpProblem;
import dev.skew.serve.http.routing.Quotas;
import dev.skew.serve.http.scenario.UploadedFiles;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.jspecify.annotations.Nullable;

/** Audits uploads, a configured Prometheus server, or both. Nothing is stored. */
public record AuditEndpoints(HistorySources sources, AuditGuard guard, Executor blocking) {

  /** The body of {@code POST /api/audits}. {@code source} is the name of a configured server. */
  record AuditBody(@Nullable List<@Nullable SourceText> files, @Nullable String source) {}

  /** An audit has the limits of a draft, which reads the same files. */
  public List<Endpoint> all() {
    return List.of(
        Quotas.Kind.REPLAYS.limit(
            Access.SERVER.post(
                "/api/audits",
                call -> call.recording().thenApplyAsync(text -> audit(call, text), blocking))));
  }

  private HttpResponse audit(Call call, String text) {
    AuditBody body = Bodies.read(text.getBytes(StandardCharsets.UTF_8), AuditBody.class);
    List<SourceText> files = body.files == null ? List.of() : UploadedFiles.validate(body.files);
    try {
      Optional<AuditRequest.Server> server =
          Optional.ofNullable(body.source)
              .map(
                  name ->
                      new AuditRequest.Server(
                          sources.client("source", name), Optional.empty(), Instant.now()));
      AuditRequest request =
          new AuditRequest(
              ProjectPagers.addToUploads(RepositoryFile.uploaded(files)),
              SourceCode.among(files),
              server);
      Audit audit = guard.run(call, request);
      return Bodies.json(json -> AuditJson.write(json, audit));
    } catch (BadInputException e) {
      HttpProblem problem =
          HttpProblem.badRequest("cannot audit these inputs").with("problems", e.problems());
      throw e instanceof NothingToAuditException
          ? problem.with("code", "nothing-to-audit")
          : problem;
    }
  }
}

package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.audit.Audit;
import dev.skew.audit.AuditJob;
import dev.skew.audit.AuditRequest;
import dev.skew.audit.format.AuditDocument;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.source.SourceCode;
import dev.skew.project.Project;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.serve.agent.Tool;
import dev.skew.setup.source.RenderedChart;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** The tool {@code audit}. */
record AuditTools(TeamSystem system) {

  private static final long CHECK_INTERVAL_MILLIS = 50;

  List<Tool> tools() {
    return List.of(Tool.of(AuditTools.class, "audit", this::audit));
  }

  private String audit(JsonNode arguments) {
    boolean isVerbose = arguments.path("verbose").asBoolean();
    return TerminalWriter.text(AuditDocument.of(runUnlessCanceled(), isVerbose));
  }

  /**
   * An audit stops when its thread is interrupted. It writes nothing, so a canceled one can end on
   * a thread of its own while the next call begins.
   */
  private Audit runUnlessCanceled() {
    FutureTask<Audit> audit = new FutureTask<>(this::run);
    Thread thread = new Thread(audit, "audit");
    thread.setDaemon(true);
    thread.start();
    try {
      while (thread.isAlive()) {
        system.jobs().observer().stopIfCanceled();
        thread.join(CHECK_INTERVAL_MILLIS);
      }
      return audit.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(e.getCause());
    } finally {
      audit.cancel(/* mayInterruptIfRunning= */ true);
    }
  }

  private Audit run() {
    return AuditJob.run(
        new AuditRequest(files(), SourceCode.below(system.paths()), Optional.empty()));
  }

  private List<RepositoryFile> files() {
    List<RepositoryFile> files =
        system.paths().stream().flatMap(path -> RepositoryFile.at(path).stream()).toList();
    List<RepositoryFile> rendered =
        system
            .inputs()
            .rendering()
            .map(rendering -> RenderedChart.substitute(RenderedChart.in(files, rendering), files))
            .orElse(files);
    return Project.find(system.project()).map(each -> each.withPagersIn(rendered)).orElse(rendered);
  }
}

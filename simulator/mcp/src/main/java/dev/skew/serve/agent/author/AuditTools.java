package dev.skew.serve.agent.author;

import com.fasterxml.jackson.databind.JsonNode;
import dev.skew.audit.AuditJob;
import dev.skew.audit.AuditRequest;
import dev.skew.audit.format.AuditDocument;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.source.SourceCode;
import dev.skew.project.Project;
import dev.skew.runs.document.TerminalWriter;
import dev.skew.setup.source.RenderedChart;
import java.util.List;
import java.util.Optional;

/** The tool {@code audit}. */
record AuditTools(TeamSystem system) implements ToolGroup {

  @Override
  public List<Tool> tools() {
    return List.of(Tool.of("AuditTools.json", "audit", this::audit));
  }

  private String audit(JsonNode arguments) {
    AuditRequest request =
        new AuditRequest(files(), SourceCode.below(system.paths()), Optional.empty());
    boolean isVerbose = arguments.path("verbose").asBoolean();
    return TerminalWriter.text(AuditDocument.of(AuditJob.run(request), isVerbose));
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

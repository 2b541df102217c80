package dev.skew.serve.cli.drill;

import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.http.sandbox.DebriefFormat;
import dev.skew.training.DrillReport;
import java.nio.file.Path;

/** The file of {@code --report}, whose extension selects the format. */
record DebriefFile(Path path, DebriefFormat format) {

  static DebriefFile of(Path path) {
    for (DebriefFormat format : DebriefFormat.values()) {
      if (path.toString().endsWith(format.extension())) {
        return new DebriefFile(path, format);
      }
    }
    throw new BadInputException("--report must end in .html, .md, .json or .jsonl, got " + path);
  }

  void write(DrillReport report, SimulationRunner runner) {
    OutputFile.replace(path, format.render(report.review(format.depth(), runner)));
  }

  void download(RemoteSandbox sandbox) {
    OutputFile.replace(path, sandbox.text("/drill/report", format.mediaType()));
  }
}

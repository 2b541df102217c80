package dev.skew.serve.cli.drill;

import dev.skew.kernel.text.Keyword;
import dev.skew.rehearse.simulation.SimulationRunner;
import dev.skew.runs.file.OutputFile;
import dev.skew.runs.input.BadInputException;
import dev.skew.serve.cli.server.RemoteSandbox;
import dev.skew.serve.http.sandbox.DebriefFormat;
import dev.skew.training.DrillReport;
import java.nio.file.Path;
import java.util.List;

/** The file of {@code --report} or {@code --postmortem}, whose extension selects the format. */
record DebriefFile(Path path, DebriefFormat format, Content content) {

  /** Each label is also the last segment of a route. */
  enum Content implements Keyword {
    REPORT,
    POSTMORTEM
  }

  static DebriefFile of(Path path) {
    for (DebriefFormat format : DebriefFormat.values()) {
      if (path.toString().endsWith(format.extension())) {
        return new DebriefFile(path, format, Content.REPORT);
      }
    }
    throw new BadInputException("--report must end in .html, .md, .json or .jsonl, got " + path);
  }

  static DebriefFile postmortem(Path path) {
    for (DebriefFormat format : List.of(DebriefFormat.MARKDOWN, DebriefFormat.JSON)) {
      if (path.toString().endsWith(format.extension())) {
        return new DebriefFile(path, format, Content.POSTMORTEM);
      }
    }
    throw new BadInputException("--postmortem must end in .md or .json, got " + path);
  }

  void write(DrillReport report, SimulationRunner runner) {
    String text =
        switch (content) {
          case REPORT -> format.render(report.review(format.depth(), runner));
          case POSTMORTEM -> format.render(report.postmortem(runner));
        };
    OutputFile.replace(path, text);
  }

  void download(RemoteSandbox sandbox) {
    OutputFile.replace(path, sandbox.text("/drill/" + content.label(), format.mediaType()));
  }
}

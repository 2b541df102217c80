package dev.skew.project;

import dev.skew.kernel.text.ControlCharacters;
import dev.skew.kernel.text.JsonObject;
import dev.skew.runs.document.Block;
import dev.skew.runs.document.Document;
import dev.skew.runs.document.Paragraph;
import dev.skew.runs.document.Tone;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The line in which a report says which files of a project it used, or left out.
 *
 * @param line empty outside a project
 */
public record FilesUsed(String line) {
  public static final FilesUsed NONE = new FilesUsed("");
  public static final FilesUsed ONLY_AUDIT =
      new FilesUsed("using the named files, with this project's audit");

  /** For an incident that is generated on a scenario of the user's choice. */
  public static final FilesUsed ONLY_BESIDE =
      new FilesUsed(
          "not using this project or its audit, but the named files and any beside the scenario");

  public FilesUsed {
    line = ControlCharacters.toSpaces(line);
  }

  public Optional<String> text() {
    return line.isEmpty() ? Optional.empty() : Optional.of(line);
  }

  /** The line as the end of a report. */
  public Optional<String> footer() {
    return text().map(each -> "Files: " + each);
  }

  public Document addTo(Document report) {
    List<Block> blocks = new ArrayList<>(report.blocks());
    footer().ifPresent(each -> blocks.add(Paragraph.of(Tone.FAINT, each)));
    return new Document(report.title(), report.opening(), blocks);
  }

  /** The fields of a report, and then {@code filesUsed}. */
  public JsonObject.Fields addTo(JsonObject.Fields report) {
    return json -> {
      report.writeTo(json);
      writeTo(json);
    };
  }

  public void writeTo(JsonObject json) {
    json.putUnlessEmpty("filesUsed", line);
  }
}

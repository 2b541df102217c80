package dev.skew.serve.http.scenario;

import dev.skew.kernel.text.YamlTree;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.InputFiles;
import dev.skew.serve.http.routing.HttpProblem;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Validates the field {@code files} of a request that sends a repository. */
public final class UploadedFiles {
  private static final int MAX_FILES = 5_000;

  public static final String EXPECTED =
      "files must be a list of 1 to %d files".formatted(MAX_FILES);

  private UploadedFiles() {}

  public static List<SourceText> validate(List<@Nullable SourceText> given) {
    if (given.size() > MAX_FILES) {
      throw HttpProblem.tooLarge(EXPECTED + "; send fewer");
    }
    List<SourceText> valid = new ArrayList<>();
    long characters = 0;
    for (SourceText file : given) {
      if (file == null
          || file.name() == null
          || file.text() == null
          || !file.name().matches("\\P{Cc}{1,500}")) {
        throw HttpProblem.badRequest(
            "files: each entry requires a text, and a name of 1 to 500 printable characters");
      }
      characters += file.text().length();
      if (file.text().length() > YamlTree.MAX_STREAM_CHARACTERS
          || characters > InputFiles.MAX_TOTAL_CHARACTERS) {
        throw HttpProblem.tooLarge(
            file.name() + ": a file can have 8 MiB, and all files 32 MiB; send fewer or split it");
      }
      valid.add(file);
    }
    return valid;
  }
}

package dev.skew.runs.result;

import dev.skew.rehearse.scenario.Model;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Identifies this program.
 *
 * @param commit the abbreviated Git commit, or "unknown" for a build without Git
 * @param model the default model version
 */
public record BuildInfo(String version, String commit, int model) {
  private static final int COMMIT_LENGTH = 8;

  public static BuildInfo of(String version) {
    try (InputStream in = BuildInfo.class.getResourceAsStream("/skew-commit.txt")) {
      String id = in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
      String commit = id.length() < COMMIT_LENGTH ? "unknown" : id.substring(0, COMMIT_LENGTH);
      return new BuildInfo(version, commit, Model.DEFAULT.number());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The output of {@code skew --version}. */
  public String line() {
    return "skew " + version + " (commit " + commit + ", model " + model + ")";
  }
}

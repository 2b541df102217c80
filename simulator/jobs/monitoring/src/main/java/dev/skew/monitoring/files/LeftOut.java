package dev.skew.monitoring.files;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a search of a directory passes over. Paths are below that directory, with forward slashes.
 */
public final class LeftOut {
  /** Dependencies, caches, the files of editors, and the copies in a mounted ConfigMap. */
  private static final Pattern OF_TOOL =
      Pattern.compile(
          "(?s)node_modules|site-packages|\\.[._#].*|\\.(git|hg|svn|venv|tox|terraform|gradle|m2|yarn|next|idea|vscode|devcontainer|history|skew.*|.*cache|.*worktrees)");

  private static final Pattern AUXILIARY_DIRECTORY =
      Pattern.compile(
          "(?i)(?<![^/])_*(tests?|testdata|testing|fixtures?|e2e|ci|examples?|samples?|docs?|hack"
              + "|vendor|third.party|(integration|e2e|load|smoke).tests?)_*(?=/)");

  private static final Pattern SPARE_COPY =
      Pattern.compile(
          "(?i)[._-](example|sample|bak|old|orig|disabled)(\\.ya?ml)?$|\\.ya?ml\\.(back\\w*|bak\\w*|save|dist|rpmnew|rpmsave|\\d+)$");

  private static final Pattern EXAMPLE_OVERRIDE =
      Pattern.compile("compose[._-]override(\\.ya?ml)?[._-](example|sample|dist)(\\.ya?ml)?$");

  private static final Pattern HIDDEN_SETTING =
      Pattern.compile(
          "(^|/)\\.([^/]*$|[^/]*/[^/]*\\.json$|\\w+/workflows/|(circleci|woodpecker|buildkite|ci)/)");

  private LeftOut() {}

  /** Whether a path is never searched. Other hidden directories, such as {@code .k8s}, are. */
  public static boolean belongsToTool(String path) {
    return Stream.of(path.split("/", -1)).anyMatch(OF_TOOL.asMatchPredicate());
  }

  /**
   * Whether a file is a test, an example, documentation or a backup. These count only if there is
   * nothing else.
   */
  public static boolean isAuxiliary(String path) {
    return AUXILIARY_DIRECTORY.matcher(path).find() || isSpareCopy(path);
  }

  public static boolean isSpareCopy(String path) {
    return SPARE_COPY.matcher(path).find();
  }

  /** Whether a file is the example of a Compose override, which each deployment copies. */
  public static boolean isExampleOverride(String path) {
    return EXAMPLE_OVERRIDE.matcher(path).find();
  }

  /** The paths of the directories that make a file auxiliary, the outermost first. */
  public static List<String> auxiliaryDirectories(String path) {
    return AUXILIARY_DIRECTORY
        .matcher(path)
        .results()
        .map(each -> path.substring(0, each.end()))
        .toList();
  }

  /**
   * Whether a path is that of a hidden file, the settings of a tool, or a CI pipeline, whose
   * services are no deployment.
   */
  public static boolean isHiddenSetting(String path) {
    return HIDDEN_SETTING.matcher(path).find();
  }

  /** Whether a path is no place for Skew's own files, such as drills and runbooks. */
  public static boolean isHidden(String path) {
    return ("/" + path).contains("/.") || belongsToTool(path);
  }
}

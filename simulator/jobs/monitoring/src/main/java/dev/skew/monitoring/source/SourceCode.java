package dev.skew.monitoring.source;

import dev.skew.monitoring.files.LeftOut;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.rehearse.scenario.SourceText;
import dev.skew.runs.input.BadInputException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The words of a team's source code that can be names of metrics. It reads the files at the first
 * question.
 */
public final class SourceCode {
  /** Code, and the files that list its dependencies or configure its metrics. */
  public static final Pattern FILES =
      Pattern.compile(
          CodeIndex.CODE
              + "|\\.(sh|gradle|csproj|properties|toml)$|(package\\.json|composer\\.json|pom\\.xml|requirements[\\w-]*\\.txt|Gemfile|go\\.mod)$|"
              + CodeIndex.SETTINGS);

  /** Client libraries add these to the name that the code gives. */
  private static final Pattern ADDED =
      Pattern.compile(
          "_(total|bucket|sum|count|max|info|created|seconds|milliseconds|bytes|ratio|percent)$");

  private final Supplier<List<RepositoryFile>> files;
  private @Nullable CodeIndex index;

  private SourceCode(Supplier<List<RepositoryFile>> files) {
    this.files = files;
  }

  public static SourceCode none() {
    return new SourceCode(List::of);
  }

  public static SourceCode below(List<Path> paths) {
    return new SourceCode(
        () ->
            paths.stream()
                .filter(Files::isDirectory)
                .flatMap(root -> RepositoryFile.below(root, FILES).stream())
                .toList());
  }

  public static SourceCode among(List<SourceText> uploads) {
    return new SourceCode(
        () ->
            uploads.stream()
                .filter(
                    each ->
                        FILES.matcher(each.name()).find() && !LeftOut.belongsToTool(each.name()))
                .map(each -> new RepositoryFile(each.name(), each.name(), each::text))
                .toList());
  }

  public boolean exists() {
    return index().hasCode();
  }

  /** Whether there is code, and none of it mentions a library for metrics. */
  public boolean lacksClient() {
    return index().hasCode() && !index().usesClient();
  }

  /** Whether it has the whole name of a metric. */
  public boolean names(String metric) {
    return forms(metric).stream().filter(form -> form.contains("_")).anyMatch(index()::hasWord);
  }

  /** Whether the code has the name of a metric, or puts it together from a prefix and the rest. */
  public boolean mayDefine(String metric) {
    return names(metric)
        || forms(metric).stream().anyMatch(this::isComposed)
        || isOfLibraryInNamespace(metric);
  }

  /** Many libraries put a namespace that the application chooses before their own names. */
  private boolean isOfLibraryInNamespace(String metric) {
    String name = metric.toLowerCase(Locale.ROOT);
    for (int cut = name.indexOf('_'); cut > 0; cut = name.indexOf('_', cut + 1)) {
      if (isPrefix(name.substring(0, cut))
          && MetricLibrary.of(name.substring(cut + 1)).filter(this::uses).isPresent()) {
        return true;
      }
    }
    return false;
  }

  private boolean isComposed(String name) {
    int first = name.indexOf('_');
    for (int cut = first; cut > 0; cut = name.indexOf('_', cut + 1)) {
      String prefix = name.substring(0, cut);
      String rest = name.substring(cut + 1);
      // A prefix of one word often comes from a setting.
      boolean hasPrefix = isPrefix(prefix) || (cut == first && rest.contains("_"));
      boolean hasRest = index().hasPart(rest) && !ADDED.matcher("_" + rest).matches();
      if ((hasPrefix && hasRest) || (cut > first && index().hasPart(prefix + "_"))) {
        return true;
      }
    }
    return index().hasPart(name);
  }

  /** Clients join a namespace and a subsystem. */
  private boolean isPrefix(String prefix) {
    for (int cut = prefix.indexOf('_'); cut > 0; cut = prefix.indexOf('_', cut + 1)) {
      if (index().hasWord(prefix.substring(0, cut)) && index().hasPart(prefix.substring(cut + 1))) {
        return true;
      }
    }
    return index().hasPart(prefix) || index().hasPart(prefix + "_");
  }

  /** Whether it has the start or the end of a name, and so could compute the whole. */
  public boolean hasFragmentOf(String metric) {
    for (String form : forms(metric)) {
      for (int cut = form.indexOf('_'); cut > 0; cut = form.indexOf('_', cut + 1)) {
        String rest = form.substring(cut + 1);
        if (index().hasPart(form.substring(0, cut + 1))
            || (rest.contains("_") && index().hasWord(rest))) {
          return true;
        }
      }
    }
    return false;
  }

  public boolean uses(MetricLibrary library) {
    return index().uses(library);
  }

  /** Whether the application in a directory gets a histogram with these buckets from a library. */
  public boolean keeps(DefaultBuckets buckets, String directory) {
    return index().keeps(buckets, directory) && !mayDefine(buckets.metric());
  }

  /** Whether there is code below this path. */
  public boolean existsIn(String directory) {
    return index().hasCodeIn(directory);
  }

  /** Whether a directory of this name holds code. */
  public boolean hasDirectory(String name) {
    return index().hasDirectory(name);
  }

  private static List<String> forms(String metric) {
    List<String> forms = new ArrayList<>();
    for (String form = metric.toLowerCase(Locale.ROOT);
        !forms.contains(form);
        form = ADDED.matcher(form).replaceFirst("")) {
      forms.add(form);
    }
    return forms;
  }

  private CodeIndex index() {
    if (index == null) {
      try {
        index = CodeIndex.of(files.get());
      } catch (BadInputException tooManyFiles) {
        index = new CodeIndex();
      }
    }
    return index;
  }
}

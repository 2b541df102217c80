package dev.skew.setup.read;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Problems;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.alert.RuleDocument;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.SourceLine;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses input files, each once, and collects the problems that readers find in them. */
public final class Documents {

  private static final YamlTree.Kind KIND = new YamlTree.Kind("an input file", "one document");

  /** What Helm and kubectl print before the manifests, and Helm's notes after them. */
  private static final Pattern MESSAGES =
      Pattern.compile(
          "(?sm)\\A\\uFEFF?(WARNING:|Warning:|Pulled:|NAME:|Release \"|level=|\\w+\\.go:\\d|Hang tight"
              + "|Getting updates|Saving \\d).*?(?=^---|^apiVersion:)|^NOTES:\\r?$.*");

  /** Finds workloads in templates too, which cannot be parsed. */
  private static final Pattern WORKLOAD =
      Pattern.compile("(?m)^kind: *[\"']?(Deployment|StatefulSet|Rollout|HelmRelease)\\b");

  private final Map<String, List<YamlValue>> parsed = new HashMap<>(); // never iterated
  private final Map<String, SourceFile> files = new HashMap<>(); // never iterated
  private final Map<String, RenderedLines> originals = new HashMap<>(); // never iterated
  private final Map<String, Problems> problems = new LinkedHashMap<>();

  /** The documents of a file; none if it is invalid. */
  public List<YamlValue> of(SourceFile file) {
    files.putIfAbsent(file.name(), file);
    return parsed.computeIfAbsent(
        file.name(),
        name -> YamlValue.readAll(yaml(file), KIND, problems.computeIfAbsent(name, Problems::new)));
  }

  /**
   * The text without the messages of the program that printed it, and with the default namespace in
   * place of a variable. Lines keep their numbers.
   */
  static String yaml(SourceFile file) {
    String text = NamespaceVariables.withDefaults(file.text());
    return MESSAGES.matcher(text).replaceAll(each -> each.group().replaceAll(".+", ""));
  }

  /**
   * A line under the path that its file has below the searched directory. For a built or rendered
   * line, that is the file from which it comes.
   */
  SourceLine relative(SourceLine line) {
    SourceFile file = files.get(line.file());
    if (file instanceof BuiltFile built) {
      return built.locate(line.line());
    }
    if (file instanceof SourceFile.Rendered rendered) {
      return originals
          .computeIfAbsent(rendered.name(), name -> new RenderedLines(rendered, of(rendered)))
          .locate(line.line());
    }
    return file == null ? line : new SourceLine(file.path(), line.line());
  }

  /** Whether a text has no such messages. */
  public static boolean isPlain(String text) {
    return !MESSAGES.matcher(text).find();
  }

  /** A top-level scalar of a file, or an empty string. */
  public String text(SourceFile file, String key) {
    return of(file).stream().map(each -> each.textAt(key)).findFirst().orElse("");
  }

  /** The dependencies of a chart, given its {@code Chart.yaml}. */
  public List<YamlValue> dependencies(SourceFile chart) {
    return of(chart.sibling("requirements.yaml").orElse(chart)).stream()
        .flatMap(each -> each.itemsAt("dependencies").stream())
        .toList();
  }

  boolean hasRules(SourceFile file) {
    return of(file).stream().anyMatch(each -> !RuleDocument.in(each).isEmpty());
  }

  List<YamlValue> objects(List<SourceFile> files) {
    return files.stream().flatMap(each -> of(each).stream()).flatMap(Manifests::in).toList();
  }

  List<String> applications(List<SourceFile> files) {
    return Manifests.applications(objects(files));
  }

  /** Whether a file has workloads, or tells Helmfile, Flux or Argo CD to deploy some. */
  boolean deploys(SourceFile file) {
    return Charts.isHelmfile(file)
        || WORKLOAD.matcher(file.text()).find()
        || objects(List.of(file)).stream().anyMatch(Manifests::deploys);
  }

  /** Whether a file deploys something that cannot be read, and that can be the application. */
  boolean mayHideApplication(SourceFile file) {
    List<YamlValue> objects = objects(List.of(file));
    return (deploys(file) && (objects.isEmpty() || Inputs.isTemplate(file)))
        || objects.stream().anyMatch(GitOpsTargets::mayDeployApplication);
  }

  /** A file that is named like a Compose file is one even if it is invalid or has no services. */
  boolean isCompose(SourceFile file) {
    boolean isInvalid =
        file.path().matches("(.*/)?(docker-)?compose[^/]*\\.ya?ml") && of(file).isEmpty();
    boolean hasOnlyHeadings =
        ComposeFiles.hasComposeInName(file)
            && file.text()
                .lines()
                .allMatch(line -> line.matches("\\s*(#.*)?|(services|version):.*"));
    return of(file).stream().anyMatch(ComposeProject::isCompose) || isInvalid || hasOnlyHeadings;
  }

  /** The first problem of a file that has been parsed. */
  Optional<Problem> firstProblem(SourceFile file) {
    return Optional.ofNullable(problems.get(file.name()))
        .flatMap(found -> found.inOrder().stream().findFirst());
  }

  /** Removes and returns the problems of a file. */
  public List<Problem> takeProblems(SourceFile file) {
    Problems found = problems.put(file.name(), new Problems(file.name()));
    if (found != null && found.count() == 0) {
      problems.put(file.name(), found);
    }
    return found == null ? List.of() : found.inOrder();
  }

  public void throwIfInvalid() {
    List<String> all =
        problems.values().stream()
            .flatMap(each -> each.inOrder().stream())
            .map(
                each ->
                    files.get(each.file()) instanceof BuiltFile built
                        ? built.describe(each)
                        : each.toString())
            .distinct()
            .toList();
    if (!all.isEmpty()) {
      throw new InitException(all);
    }
  }
}

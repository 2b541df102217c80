package dev.skew.serve.cli.scenario;

import dev.skew.kernel.text.YamlText;
import dev.skew.kernel.text.YamlTree;
import dev.skew.kernel.text.YamlValue;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Notes;
import dev.skew.runs.input.RuleDirectory;
import dev.skew.setup.read.Documents;
import dev.skew.setup.read.Renderer;
import dev.skew.setup.read.SourceFile;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the user's helm or kustomize, without plugins, downloads or access to a cluster. */
final class InitRenderer implements Renderer {

  private static final int MAX_SECONDS = 60;
  private static final int MAX_DEPTH = 5;

  private interface Job {
    String run(Path scratch) throws IOException, InterruptedException;
  }

  private final String searchPath;
  private final List<Path> values;
  private final Notes notes;
  private final Documents documents = new Documents();
  private String namespace;

  /** An empty namespace stands for the name of the first chart. */
  InitRenderer(String searchPath, List<Path> values, String namespace, Notes notes) {
    this.searchPath = searchPath;
    this.values = values;
    this.namespace = namespace;
    this.notes = notes;
  }

  @Override
  public String chart(SourceFile chart, List<SourceFile> found, Map<String, SourceFile> charts) {
    String name = documents.text(chart, "name").replaceAll("^\\W+", "");
    if (namespace.isEmpty()) {
      namespace = name;
      notes.assume("The namespace of the charts, unless you set --namespace", name);
    }
    List<String> command = new ArrayList<>(program(chart, "helm", "template"));
    // A schema can refer to others on the web.
    command.addAll(List.of("--skip-schema-validation", "--no-hooks", "--namespace=" + namespace));
    Stream.concat(found.stream().map(each -> Path.of(each.name())), values.stream())
        .forEach(each -> command.add("--values=" + each.toAbsolutePath()));
    return inScratch(
        scratch -> {
          copy(chart, scratch.resolve("chart"), charts, 0);
          command.addAll(List.of(name, scratch.resolve("chart").toString()));
          return run(command, scratch, chart, "; pass the values that it needs with --values FILE");
        });
  }

  @Override
  public String kustomization(SourceFile file) {
    boolean hasOwn = find("kustomize").isPresent() || find("kubectl").isEmpty();
    List<String> command =
        new ArrayList<>(
            hasOwn ? program(file, "kustomize", "build") : program(file, "kubectl", "kustomize"));
    command.add(directory(file).toAbsolutePath().toString());
    return inScratch(scratch -> run(command, scratch, file, ""));
  }

  /** Copies a chart, and adds the dependencies that it lacks, in whatever version was found. */
  private void copy(SourceFile chart, Path target, Map<String, SourceFile> charts, int depth)
      throws IOException {
    Path source = directory(chart);
    for (Path file : RuleDirectory.files(source, Pattern.compile(""))) {
      Path copy = target.resolve(source.relativize(file));
      Files.createDirectories(copy.resolveSibling(""));
      Files.copy(file, copy);
    }
    if (chart.sibling(".helmignore").isPresent()) {
      Files.copy(source.resolve(".helmignore"), target.resolve(".helmignore"));
    }
    List<Map<String, Object>> dependencies = new ArrayList<>();
    for (YamlValue each : documents.dependencies(chart)) {
      String name = each.textAt("name");
      Map<String, Object> entry = new LinkedHashMap<>(each.peekEntries());
      dependencies.add(entry);
      Path inner = Files.createDirectories(target.resolve("charts"));
      String own = Pattern.quote(name) + "(-v?\\d.*\\.tgz)?";
      try (Stream<Path> present = Files.list(inner)) {
        if (present.anyMatch(file -> String.valueOf(file.getFileName()).matches(own))) {
          continue;
        }
      }
      SourceFile library =
          chart
              .sibling(each.textAt("repository").replace("file://", "") + "/Chart.yaml")
              .filter(file -> each.textAt("repository").startsWith("file://"))
              .orElse(charts.get(name));
      if (library == null
          || library == chart
          || depth == MAX_DEPTH
          || !name.matches("\\w[\\w.-]*")) {
        throw new InitException(
            "%s: lacks the chart %s, which Skew does not download; run helm dependency build %s, add a directory that has it to --from, or name only the chart that you deploy"
                .formatted(chart.name(), name, source));
      }
      String version = documents.text(library, "version");
      if (!(version + ".").startsWith(each.textAt("version") + ".")) {
        notes.ask(
            60,
            "Rendered with %s %s from %s, where the chart asks for %s"
                .formatted(name, version, directory(library), each.textAt("version")),
            "helm dependency build " + source);
      }
      entry.put("version", version);
      copy(library, inner.resolve(name), charts, depth + 1);
    }
    if (!dependencies.isEmpty()) {
      // Helm reads this file after Chart.yaml.
      Files.writeString(
          target.resolve("requirements.yaml"), "dependencies: " + YamlText.flow(dependencies));
    }
  }

  private static String run(List<String> command, Path scratch, SourceFile file, String remedy)
      throws IOException, InterruptedException {
    File out = scratch.resolve("out").toFile();
    File err = scratch.resolve("err").toFile();
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(scratch.toFile())
            .redirectOutput(out)
            .redirectError(err);
    Map<String, String> variables = builder.environment();
    variables.keySet().removeIf(name -> name.matches("(HELM|KUBE|KUSTOMIZE).*"));
    Stream.of("KUBECONFIG", "HELM_PLUGINS", "HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME")
        .forEach(name -> variables.put(name, scratch.resolve("none").toString()));
    variables.put("GIT_ALLOW_PROTOCOL", "none");
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      boolean isDone = false;
      for (int tenths = 0; !isDone; tenths++) {
        isDone = process.waitFor(100, TimeUnit.MILLISECONDS);
        if (tenths > 10 * MAX_SECONDS
            || out.length() + err.length() > YamlTree.MAX_STREAM_CHARACTERS) {
          throw new InitException(
              "%s: rendering exceeds %d s or 8 MiB; render a part of it, and pass the result"
                  .formatted(file.name(), MAX_SECONDS));
        }
      }
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly().waitFor();
    }
    boolean isFailed = process.exitValue() != 0;
    String text =
        new String(Files.readAllBytes((isFailed ? err : out).toPath()), StandardCharsets.UTF_8);
    if (isFailed) {
      String error = text.substring(Math.max(0, text.indexOf("Error: "))).split("\n\n", 2)[0];
      throw new InitException(
          file.name()
              + ": cannot be rendered: "
              + YamlWriter.oneLine(error, 400).replaceFirst("[. ]+$", "")
              + remedy);
    }
    return text;
  }

  private static String inScratch(Job job) {
    try {
      Path scratch = Files.createTempDirectory("skew-render");
      try {
        return job.run(scratch);
      } finally {
        try (Stream<Path> files = Files.walk(scratch)) {
          files.sorted(Comparator.reverseOrder()).forEach(each -> each.toFile().delete());
        }
      }
    } catch (IOException | InterruptedException e) {
      throw new InitException("cannot render: " + e.getMessage());
    }
  }

  private List<String> program(SourceFile file, String name, String verb) {
    String missing = "%s: --render needs %s on the PATH; install it".formatted(file.name(), name);
    return List.of(find(name).orElseThrow(() -> new InitException(missing)).toString(), verb);
  }

  /** A relative entry of the path could lead to a program in the repository. */
  private Optional<Path> find(String name) {
    return Stream.of(searchPath.split(File.pathSeparator))
        .flatMap(each -> Stream.of(Path.of(each, name), Path.of(each, name + ".exe")))
        .filter(each -> each.isAbsolute() && Files.isRegularFile(each) && Files.isExecutable(each))
        .findFirst();
  }

  private static Path directory(SourceFile file) {
    return Optional.ofNullable(Path.of(file.name()).getParent()).orElse(Path.of("."));
  }
}

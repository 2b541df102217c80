package dev.skew.setup.read;

import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.init.SourceLine;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the nginx configuration that a Dockerfile copies into its image. Nothing is run. */
final class Dockerfile {
  private static final Pattern NAME =
      Pattern.compile("(?i)(?:(.+)\\.)?(?:docker|container)file(?:[.-](.+))?");
  private static final int MAX_COPIES = 200;

  /** The state of one stage of a build. */
  private static final class Stage {
    final Map<String, Setting> files = new LinkedHashMap<>();
    final Map<String, Setting> variables = new LinkedHashMap<>();
    String directory = "/";
  }

  private final SourceFile file;
  private final Function<String, Map<String, SourceFile>> context;
  private final Map<String, String> arguments;
  private final Variables variables = new Variables(new Notes());
  private final Map<String, Stage> stages = new HashMap<>(); // never iterated
  private Stage stage = new Stage();
  private int copies;

  /**
   * Prepares to read a Dockerfile once.
   *
   * @param context gives the files at a path of the build context, as {@link SourceFile#filesAt}
   * @param arguments the arguments of the build
   */
  Dockerfile(
      SourceFile file,
      Function<String, Map<String, SourceFile>> context,
      Map<String, String> arguments) {
    this.file = file;
    this.context = context;
    this.arguments = arguments;
  }

  static boolean is(SourceFile file) {
    return NAME.matcher(FileNames.last(file.path())).matches()
        && !file.path().matches(".*(ignore|\\.(ya?ml|json))");
  }

  /** The likely name of its image: the word beside {@code Dockerfile}, or else its directory. */
  static String imageName(SourceFile file) {
    String word = NAME.matcher(FileNames.last(file.path())).replaceFirst("$1$2");
    boolean isName = !word.isEmpty() && !Environments.without(word).isEmpty();
    return isName ? word : FileNames.last(FileNames.resolve(file.path(), "."));
  }

  /**
   * The files of the configuration and, if there are any, the variables of the image.
   *
   * @param target the stage to build; empty for the last
   */
  List<Setting> settings(String target) {
    StringBuilder instruction = new StringBuilder();
    List<String> lines = file.text().replace("\uFEFF", "").lines().map(String::strip).toList();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      if (line.endsWith("\\") && !line.startsWith("#")) {
        instruction.append(line, 0, line.length() - 1).append(' ');
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        apply(instruction + line, new SourceLine(file.path(), i + 1));
        instruction.setLength(0);
      }
    }
    Stage built = stages.getOrDefault(target.toLowerCase(Locale.ROOT), stage);
    return built.files.isEmpty()
        ? List.of()
        : Stream.concat(built.files.values().stream(), built.variables.values().stream()).toList();
  }

  private void apply(String instruction, SourceLine line) {
    String[] parts = instruction.split("\\s+", 2);
    String name = parts[0].toUpperCase(Locale.ROOT);
    if (parts.length < 2 || !name.matches("FROM|ARG|ENV|WORKDIR|COPY|ADD")) {
      return;
    }
    List<String> words =
        Stream.of(
                variables
                    .expand(parts[1])
                    .replaceAll("[\"']", "")
                    .split("(?:\\s|(?<=^| )\\[|]$|,(?= )|,(?=/))+"))
            .filter(each -> !each.isEmpty())
            .toList();
    List<String> operands = words.stream().filter(each -> !each.startsWith("--")).toList();
    if (operands.isEmpty()) {
      return;
    }
    switch (name) {
      case "FROM" -> begin(operands);
      case "ARG" ->
          pairs(operands)
              .forEach((key, value) -> variables.put(key, arguments.getOrDefault(key, value)));
      case "ENV" -> pairs(operands).forEach((key, value) -> define(key, value, line));
      case "WORKDIR" -> stage.directory = FileNames.resolve(stage.directory, operands.get(0)) + "/";
      default -> copy(operands, words.stream().anyMatch(each -> each.startsWith("--from=")));
    }
  }

  private void begin(List<String> operands) {
    Stage base = stages.getOrDefault(operands.get(0).toLowerCase(Locale.ROOT), new Stage());
    stage = new Stage();
    stage.files.putAll(base.files);
    stage.variables.putAll(base.variables);
    stage.directory = base.directory;
    if (operands.size() > 2) {
      stages.put(operands.get(2).toLowerCase(Locale.ROOT), stage);
    }
  }

  /** Of {@code A=1 B=2}, or of the older form {@code A 1}. */
  private Map<String, String> pairs(List<String> operands) {
    Map<String, String> pairs = new LinkedHashMap<>();
    String first = operands.get(0);
    if (!first.contains("=")) {
      pairs.put(first, operands.size() > 1 ? operands.get(1) : variables.get(first).orElse(""));
    } else {
      operands.stream()
          .map(each -> each.split("=", 2))
          .filter(each -> each.length == 2)
          .forEach(each -> pairs.put(each[0], each[1]));
    }
    return pairs;
  }

  private void define(String key, String value, SourceLine line) {
    variables.put(key, value);
    stage.variables.put(key, new Setting(key, value, Setting.Origin.VARIABLE).statedAt(line));
  }

  private void copy(List<String> operands, boolean isFromStage) {
    String target = operands.get(operands.size() - 1);
    String path = FileNames.resolve(stage.directory, target);
    boolean isDirectory =
        target.endsWith("/")
            || target.equals(".")
            || operands.size() > 2
            || path.matches(".*(/nginx|\\.d|/templates|/sites-\\w+)");
    for (String source : operands.subList(0, operands.size() - 1)) {
      if (NginxConfiguration.canBe(source, path) && copies++ < MAX_COPIES) {
        find(source, isFromStage)
            .forEach(
                (below, found) -> {
                  String name = below.isEmpty() && isDirectory ? FileNames.last(source) : below;
                  add(found, name.isEmpty() ? path : path + "/" + name);
                });
      }
    }
  }

  /** An earlier stage usually has a copy of the context below some directory. */
  private Map<String, SourceFile> find(String source, boolean isFromStage) {
    String path = source.replaceFirst("^/+", "");
    if (FileNames.last(path).matches(".*[*?].*")) {
      Map<String, SourceFile> all = new TreeMap<>(context.apply(FileNames.directory(path) + "."));
      all.keySet().removeIf(FileNames.glob(FileNames.last(path)).negate());
      return all;
    }
    Map<String, SourceFile> found = context.apply(path);
    return found.isEmpty() && isFromStage && path.matches("[^/]+/.+")
        ? find(path.substring(path.indexOf('/')), isFromStage)
        : found;
  }

  private void add(SourceFile found, String path) {
    if (NginxConfiguration.isIn(found.text())) {
      stage.files.put(path, found.asSetting(found.path(), path));
    }
  }
}

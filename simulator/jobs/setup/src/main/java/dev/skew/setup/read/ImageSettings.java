package dev.skew.setup.read;

import dev.skew.monitoring.container.Dockerfile;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.init.SourceLine;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the nginx configuration that a Dockerfile copies into its image. */
final class ImageSettings {
  private static final Pattern NAME =
      Pattern.compile("(?i)(?:(.+)\\.)?(?:docker|container)file(?:[.-](.+))?");
  private static final int MAX_COPIES = 200;

  private final SourceFile file;
  private final Function<String, Map<String, SourceFile>> context;
  private final Map<String, Setting> files = new LinkedHashMap<>();
  private final Map<String, Setting> variables = new LinkedHashMap<>();
  private String directory = "/";
  private int copies;

  /**
   * Prepares to read a Dockerfile once.
   *
   * @param context gives the files at a path of the build context, as {@link SourceFile#filesAt}
   */
  ImageSettings(SourceFile file, Function<String, Map<String, SourceFile>> context) {
    this.file = file;
    this.context = context;
  }

  static boolean isDockerfile(SourceFile file) {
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
  List<Setting> read(Map<String, String> arguments, String target) {
    Dockerfile.read(file.text().lines().toList(), arguments, target).instructions().stream()
        .filter(each -> !each.operands().isEmpty())
        .forEach(this::apply);
    return files.isEmpty()
        ? List.of()
        : Stream.concat(files.values().stream(), variables.values().stream()).toList();
  }

  private void apply(Dockerfile.Instruction instruction) {
    switch (instruction.name()) {
      case "ENV" ->
          instruction.pairs().forEach((key, value) -> define(key, value, instruction.line()));
      case "WORKDIR" ->
          directory = FileNames.resolve(directory, instruction.operands().get(0)) + "/";
      case "COPY", "ADD" -> copy(instruction.operands(), instruction.isFromStage());
      default -> {}
    }
  }

  private void define(String key, String value, int line) {
    variables.put(
        key,
        new Setting(key, value, Setting.Origin.VARIABLE)
            .statedAt(new SourceLine(file.path(), line)));
  }

  private void copy(List<String> operands, boolean isFromStage) {
    String target = operands.get(operands.size() - 1);
    String path = FileNames.resolve(directory, target);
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
      files.put(path, found.asSetting(found.path(), path));
    }
  }
}

package dev.skew.monitoring.repository;

import dev.skew.monitoring.container.Dockerfile;
import dev.skew.monitoring.container.Dockerfile.Instruction;
import dev.skew.monitoring.container.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The image of a Dockerfile that extends Prometheus or Alertmanager. */
final class BuiltImage {
  private static final Pattern SERVER = Pattern.compile("(.*/)?(prometheus|alertmanager)([:@].*)?");

  private final Repository repository;

  /** The directory of the build, as the start of a file's name. */
  private final String context;

  private final List<Mount> copies = new ArrayList<>();
  private final String base;
  private List<String> entryPoint = List.of();
  private List<String> command = List.of();
  private boolean hasOtherFiles;

  private BuiltImage(Repository repository, String context, String base) {
    this.repository = repository;
    this.context = context;
    this.base = base;
  }

  /** Reads the {@code build} of a Compose service; empty for any other image. */
  static Optional<BuiltImage> read(ConfigFile build, Repository repository) {
    String directory = FileNames.resolve(build.id(), build.text() + build.text("context"));
    String context = directory.isEmpty() ? "" : directory + "/";
    String file = FileNames.resolve(context, build.textOr("dockerfile", "Dockerfile"));
    Dockerfile.Image image =
        Dockerfile.read(repository.linesOf(file), argumentsOf(build), build.text("target"));
    if (!SERVER.matcher(image.base()).matches()) {
      return Optional.empty();
    }
    BuiltImage built = new BuiltImage(repository, context, image.base());
    image.instructions().forEach(built::apply);
    return Optional.of(built);
  }

  private static Map<String, String> argumentsOf(ConfigFile build) {
    Map<String, String> arguments = new TreeMap<>();
    build
        .part("args")
        .map(each -> ExtendedServices.asMap(ConfigTree.of(each)).entries())
        .orElse(Map.of())
        .forEach((name, value) -> arguments.put(name, Variables.withDefaults(value.textAt())));
    return arguments;
  }

  private void apply(Instruction instruction) {
    switch (instruction.name()) {
      case "COPY", "ADD" -> copy(instruction);
      case "ENTRYPOINT" -> entryPoint = instruction.words();
      case "CMD" -> command = instruction.words();
      case "RUN", "WORKDIR" -> hasOtherFiles = true;
      default -> {}
    }
  }

  private void copy(Instruction instruction) {
    List<String> paths = instruction.operands();
    String target = paths.isEmpty() ? "" : paths.get(paths.size() - 1);
    if (!target.startsWith("/") || instruction.isFromStage() || instruction.hasVariables()) {
      hasOtherFiles = true;
      return;
    }
    for (String path : paths.subList(0, paths.size() - 1)) {
      String source = FileNames.resolve(context, "./" + path);
      List<String> files =
          repository.files().keySet().stream().filter(FileNames.glob(source)).toList();
      // Docker copies into a directory that exists, even if its name lacks the last slash.
      boolean isDirectory = !FileNames.last(target).contains(".") || target.endsWith(".");
      files.forEach(
          file ->
              copies.add(
                  new Mount(
                      isDirectory ? target + "/" + FileNames.last(file) : target,
                      Optional.of(file))));
      if (files.isEmpty()) {
        copies.add(new Mount(target, Optional.of(source).filter(repository::exists)));
      }
      // A wildcard can also match directories, and files that are no configuration.
      hasOtherFiles |= path.endsWith("*");
    }
  }

  /** The mounts of a container, and the copied files that they do not hide. */
  List<Mount> filesWith(List<Mount> mounts) {
    Stream<Mount> visible =
        copies.stream()
            .filter(
                copy ->
                    mounts.stream()
                        .noneMatch(
                            mount -> FileNames.below(mount.target(), copy.target()).isPresent()));
    return Stream.concat(mounts.stream(), visible).toList();
  }

  String base() {
    return base;
  }

  List<String> entryPoint() {
    return entryPoint;
  }

  List<String> command() {
    return command;
  }

  /** Whether an instruction can put files in places that are not known. */
  boolean hasOtherFiles() {
    return hasOtherFiles;
  }
}

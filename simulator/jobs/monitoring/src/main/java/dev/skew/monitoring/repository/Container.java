package dev.skew.monitoring.repository;

import dev.skew.monitoring.container.Variables;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A service of a Compose file, a container that Ansible starts, or a container of a workload.
 *
 * @param image if it is built from the repository, the Prometheus or Alertmanager that it extends,
 *     or else empty
 * @param arguments the words of its entry point and command
 * @param hasOtherFiles whether a build, a script or another definition can add files
 * @param network empty in a pod
 * @param definitions its own, and then those of the other Compose files in its directory
 * @param workload empty in Compose
 */
public record Container(
    String name,
    Origin origin,
    String image,
    List<String> arguments,
    List<Mount> mounts,
    boolean hasOtherFiles,
    Optional<Network> network,
    List<ConfigFile> definitions,
    Optional<Manifest> workload) {

  /**
   * How other services of a Compose project reach a container.
   *
   * @param networks the networks that it joins
   * @param isIsolated whether it can resolve only the services of the repository by a short name
   * @param hasOwnLoopback false if it shares the network of the host or of another container
   * @param ports the container's port for each published port
   * @param mayChangePort whether its flags or variables can set the address on which it listens
   */
  public record Network(
      Set<String> hostNames,
      Set<String> networks,
      boolean isIsolated,
      boolean hasOwnLoopback,
      Map<String, String> ports,
      boolean mayChangePort) {}

  /**
   * The last part of the image's repository, such as {@code prometheus}. If that is a variable, the
   * name of the container stands in for it.
   */
  public String program() {
    String program = FileNames.last(image.replaceFirst("@.*", "")).replaceFirst(":.*", "");
    return Placeholders.areIn(program) ? name : program;
  }

  /** Whether it starts with a shell or a script, which can write files. */
  public boolean runsScript() {
    return runsScript(arguments);
  }

  /** The version in the tag of its image. A private image can have a numbering of its own. */
  public Optional<Version> version() {
    return isOfficial() || image.matches("(.*/)?(bitnami\\w*|ubuntu)/[^/]+")
        ? taggedVersion()
        : Optional.empty();
  }

  /** The version in the tag of its image, which in a private image need not be the program's. */
  public Optional<Version> taggedVersion() {
    String tag = FileNames.last(image.replaceFirst("@.*", "")).replaceFirst("[^:]*:?", "");
    return Version.parse(tag, origin);
  }

  /** The value of a flag such as {@code --config.file}, which some programs take with one dash. */
  public Optional<String> option(String flag) {
    return options(flag).stream().findFirst();
  }

  /** The values of a flag that can be repeated. */
  public List<String> options(String flag) {
    return Stream.of(flag, flag.replaceFirst("^--", "-"))
        .distinct()
        .flatMap(each -> Flags.valuesOf(each, arguments).stream())
        .toList();
  }

  /**
   * The absolute path of the file that a Prometheus or an Alertmanager reads. Any arguments replace
   * those of the image, and the program's own default is a file in the working directory.
   */
  public String configurationPath() {
    String file = program() + ".yml";
    Optional<String> stated = option("--config.file");
    if (stated.isPresent() || (isOfficial() && !arguments.isEmpty() && !runsScript(arguments))) {
      return FileNames.resolve(workingDirectory() + "/", stated.orElse(file));
    }
    return image.contains("bitnami")
        ? "/opt/bitnami/"
            + program()
            + "/conf/"
            + (program().equals("prometheus") ? file : "config.yml")
        : "/etc/" + program() + "/" + file;
  }

  /** Without a setting, the directory that the images of the Prometheus project use. */
  public String workingDirectory() {
    return statedWorkingDirectory().orElse("/" + program());
  }

  public Optional<String> statedWorkingDirectory() {
    return definitions.stream()
        .flatMap(each -> each.part("working_dir").or(() -> each.part("workingDir")).stream())
        .map(ConfigFile::text)
        .findFirst();
  }

  /** The paths at which it sees a file. A mount hides what an outer one has at its place. */
  public List<String> pathsOf(String id) {
    List<String> paths = new ArrayList<>();
    for (Mount mount : mounts) {
      mount.pathOf(id).filter(path -> mountsAt(path).contains(mount)).ifPresent(paths::add);
    }
    return paths;
  }

  /** Whether the repository has every file that a pattern can match in the container. */
  public boolean isKnownAt(String pattern) {
    Predicate<String> matches = FileNames.glob(pattern);
    // A private image of the same name can have rules built in.

    return !hasOtherFiles
        && (isOfficial() || !mountsAt(pattern).isEmpty())
        && mountsAt(pattern).stream().allMatch(mount -> mount.source().isPresent())
        && mounts.stream()
            .noneMatch(
                mount ->
                    mount.source().isEmpty()
                        && (matches.test(mount.target()) || Placeholders.areIn(mount.target())));
  }

  /** Whether its image is one of the Prometheus project. */
  public boolean isOfficial() {
    return image.matches("(.*/)?(prom|prometheus)/[^/]+");
  }

  /** Whether a task of Ansible starts it, or a unit of systemd that a task installs. */
  public boolean isOfAnsible() {
    return hasSetting(AnsibleContainers.MARK);
  }

  /** Whether a variable of Ansible stands for flags that the files do not decide. */
  public boolean hasUnknownFlags() {
    return isOfAnsible() && arguments.stream().anyMatch(word -> word.matches("(__|[$@]).*"));
  }

  public boolean hasSetting(String key) {
    return definitions.stream().anyMatch(each -> each.has(key));
  }

  /** The place of an {@code extends} that could not be followed. */
  public Optional<Origin> unreadBase() {
    return definitions.stream()
        .flatMap(each -> each.part("extends").stream())
        .findFirst()
        .map(ConfigFile::origin);
  }

  /** The directory from which Compose builds its image. It can lie outside the repository. */
  public Optional<String> buildContext() {
    return definitions.stream()
        .flatMap(each -> each.part("build").stream())
        .findFirst()
        .map(
            build ->
                FileNames.resolve(
                    build.id(), Variables.withDefaults(build.text() + build.text("context"))));
  }

  /** The innermost mounts that contain a path. A projected volume has several at one place. */
  public List<Mount> mountsAt(String path) {
    List<Mount> around =
        mounts.stream().filter(each -> FileNames.below(each.target(), path).isPresent()).toList();
    int longest = around.stream().mapToInt(each -> each.target().length()).max().orElse(0);
    return around.stream().filter(each -> each.target().length() == longest).toList();
  }

  /** The words of a command that is a list or a text. */
  static List<String> words(ConfigFile command) {
    String line = command.text() + " " + String.join(" ", command.texts());
    return Stream.of(line.replaceAll("[\"']", "").split("\\s+", -1))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  static boolean runsScript(List<String> arguments) {
    return arguments.stream().anyMatch(word -> word.matches("(.*[/.])?(ba|a)?sh|.*entrypoint.*"));
  }
}

package dev.skew.monitoring.repository;

import dev.skew.monitoring.container.ComposeMount;
import dev.skew.monitoring.evidence.Origin;
import dev.skew.monitoring.evidence.Placeholders;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the monitoring containers that Ansible starts as services of Compose. A task starts one
 * with {@code docker_container} or {@code podman_container}, or installs a unit of systemd.
 */
final class AnsibleContainers {
  /** The extension key that marks such a service. */
  static final String MARK = "x-started-by-ansible";

  private static final Pattern MODULE = Pattern.compile("([\\w.]+\\.)?(docker|podman)_container");
  private static final Pattern MONITORING =
      Pattern.compile("prometheus|alertmanager|cadvisor|.*exporter");
  private static final Pattern START = Pattern.compile("(?m)^ExecStart=((?:.*\\\\ *\\n)*+.*)");

  /** A condition or a loop of Jinja that has lines of its own. */
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?ms)(?<=\\\\\\n) *+\\{%-? *+(?:if|for) .*?\\{%-? *+end(?:if|for) *+-?%} *+$");

  private static final String UNKNOWN = "__OPTIONAL__";

  private static final List<Setting> SETTINGS =
      List.of(
          new Setting("container_name", List.of("name"), List.of("--name")),
          new Setting(
              "networks",
              List.of("network_mode", "network", "networks"),
              List.of("--network", "--net")),
          new Setting(
              "ports", List.of("ports", "published_ports", "publish"), List.of("-p", "--publish")),
          new Setting("volumes", List.of("volumes", "volume"), List.of("-v", "--volume")),
          new Setting(
              "volumes_from",
              List.of("volumes_from", "mounts", "mount"),
              List.of("--volumes-from", "--mount")),
          new Setting("entrypoint", List.of("entrypoint"), List.of("--entrypoint")),
          new Setting("environment", List.of("env"), List.of("-e", "--env")),
          new Setting("env_file", List.of("env_file"), List.of("--env-file")),
          new Setting("working_dir", List.of("working_dir", "workdir"), List.of("-w", "--workdir")),
          new Setting(
              "links",
              List.of("links", "etc_hosts", "pod"),
              List.of("--link", "--add-host", "--pod")));

  private final Repository repository;
  private final AnsibleTasks tasks;

  /** A key of Compose, with the parameters of a task and the options that correspond to it. */
  private record Setting(String key, List<String> parameters, List<String> options) {}

  AnsibleContainers(Repository repository, AnsibleTasks tasks) {
    this.repository = repository;
    this.tasks = tasks;
  }

  List<Container> all() {
    Stream<ConfigFile> ofTasks =
        tasks
            .inFilesWith("_container:")
            .flatMap(task -> task.entries().entrySet().stream())
            .filter(entry -> MODULE.matcher(entry.getKey()).matches())
            .map(Map.Entry::getValue)
            .filter(each -> each.has("image") && !each.text("state").matches("absent|stopped"))
            .map(this::ofTask);
    Stream<ConfigFile> ofUnits =
        tasks.sources().stream()
            .filter(name -> FileNames.rendered(name).endsWith(".service"))
            .flatMap(name -> ofUnit(name).stream());
    ComposeContainers compose = new ComposeContainers(repository);
    return Stream.concat(ofTasks, ofUnits)
        .filter(service -> tasks.plays().mayApply(service.id()))
        .map(service -> compose.alone(service.text("container_name"), service))
        .filter(container -> MONITORING.matcher(container.program()).matches())
        .map(this::withInstalledFiles)
        .toList();
  }

  private ConfigFile ofTask(ConfigFile arguments) {
    Map<String, List<String>> values = new LinkedHashMap<>();
    for (Setting setting : SETTINGS) {
      values.put(
          setting.key,
          setting.parameters.stream().flatMap(key -> textsOf(arguments, key)).toList());
    }
    values.put("command", textsOf(arguments, "command").toList());
    String image = tasks.render(arguments.text("image"), arguments.id());
    return service(arguments.origin(), image, arguments.text("image").contains(image), values);
  }

  /** Gives the keys of a map, and the name of an item that is a map. */
  private Stream<String> textsOf(ConfigFile arguments, String key) {
    return arguments.part(key).stream()
        .map(tasks.variables()::resolve)
        .flatMap(value -> value.root().isList() ? value.items().stream() : Stream.of(value))
        .flatMap(
            value ->
                value.root().isMap() && !value.has("name")
                    ? value.entries().keySet().stream()
                    : Stream.of(value.text() + value.text("name")))
        .map(text -> text.contains("{%") ? UNKNOWN : tasks.render(text, arguments.id()));
  }

  /** A unit with several commands has alternatives, of which the files do not choose one. */
  private Optional<ConfigFile> ofUnit(String file) {
    String text = String.join("\n", repository.linesOf(file));
    List<MatchResult> commands =
        START.matcher(BLOCK.matcher(text).replaceAll(UNKNOWN + " \\\\")).results().toList();
    if (commands.size() != 1) {
      return Optional.empty();
    }
    String line = commands.get(0).group(1).replaceAll("\\\\ *\\n", " ");
    long above = text.lines().takeWhile(each -> !each.startsWith("ExecStart=")).count();
    Origin origin = Origin.stated(file, (int) above + 1);
    return DockerRun.parse(tasks.render(line, file))
        .map(run -> service(origin, run.image(), line.contains(run.image()), valuesOf(run)));
  }

  private static Map<String, List<String>> valuesOf(DockerRun run) {
    Map<String, List<String>> values = new LinkedHashMap<>();
    SETTINGS.forEach(setting -> values.put(setting.key, run.values(setting.options)));
    values.put("command", run.command());
    return values;
  }

  /** An inventory often replaces the version that a variable has by default. */
  private static ConfigFile service(
      Origin origin, String image, boolean isLiteral, Map<String, List<String>> values) {
    ConfigTree.Mapping service =
        ConfigTree.emptyMap(origin)
            .with(MARK, true)
            .with("image", isLiteral ? image : image.replaceFirst(":[^/]*$", ":__VERSION__"));
    for (Map.Entry<String, List<String>> entry : values.entrySet()) {
      String key = entry.getKey();
      List<String> texts = entry.getValue();
      if (texts.isEmpty()) {
        continue;
      }
      if (key.equals("networks") && texts.stream().anyMatch(AnsibleContainers::mayBeMode)) {
        service = service.with("network_mode", String.join(",", texts));
      } else if (key.equals("container_name") || key.equals("working_dir")) {
        service = service.with(key, texts.get(0));
      } else {
        service = service.withTexts(key, texts);
      }
    }
    return service.toFile(origin.source(), Set.of(Subject.DEPLOYMENT), /* isTemplate= */ true);
  }

  private static boolean mayBeMode(String network) {
    return network.matches("host|none|container:.*") || Placeholders.areIn(network);
  }

  /** Other tasks can write into the same directories, so their content stays unknown. */
  private Container withInstalledFiles(Container container) {
    List<Mount> mounts = new ArrayList<>();
    boolean hasUnknownVolumes = false;
    for (ConfigFile volume : container.definitions().get(0).items("volumes")) {
      ComposeMount bind = ComposeMount.ofVolume(volume.root(), text -> text);
      List<Mount> files = installedIn(bind, container.origin().source());
      Mount whole = new Mount(bind.target(), Optional.empty());
      if (files.stream().noneMatch(file -> file.target().equals(whole.target()))) {
        mounts.add(whole);
      }
      mounts.addAll(files);
      hasUnknownVolumes |= !bind.target().startsWith("/");
    }
    return new Container(
        container.name().isEmpty() ? container.program() : container.name(),
        container.origin(),
        container.image(),
        container.arguments(),
        mounts,
        container.hasOtherFiles() || hasUnknownVolumes,
        container.network(),
        container.definitions(),
        container.workload());
  }

  /** An exporter that mounts the root of its host does not run the files there. */
  private List<Mount> installedIn(ComposeMount bind, String starter) {
    String directory = FileNames.resolve("", bind.source());
    List<Mount> files = new ArrayList<>();
    for (String source : tasks.sources()) {
      tasks.installing(source).stream()
          .flatMap(task -> task.path().flatMap(path -> FileNames.below(directory, path)).stream())
          .filter(any -> directory.length() > 1 && tasks.plays().shareHost(source, starter))
          .distinct()
          .forEach(rest -> files.add(new Mount(bind.target() + rest, Optional.of(source))));
    }
    return files;
  }
}

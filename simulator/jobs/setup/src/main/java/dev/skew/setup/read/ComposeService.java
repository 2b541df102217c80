package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.container.ComposeFile;
import dev.skew.monitoring.container.ComposeMount;
import dev.skew.monitoring.container.Variables;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.init.SourceLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the merged definitions of a Compose service say about a component. */
final class ComposeService {

  private static final int MAX_REPLICAS = 500;
  private static final Pattern PORT = Pattern.compile("(\\d{1,5})(?:-\\d+)?(?:/\\w+)?$");
  private static final Pattern ROUTER =
      Pattern.compile("traefik\\.(http\\.routers\\..+|frontend)\\.rule");
  private static final Pattern CONFIGURATION =
      Pattern.compile("\\./.*(Caddyfile|\\.(conf|cfg|cnf|ini|toml|ya?ml|properties|template))");

  /**
   * Where a definition is read.
   *
   * @param base the file to which its paths are relative
   */
  record Scope(SourceFile base, Variables variables) {}

  private record ProjectMount(String source, SourceFile base) {}

  private final String name;
  private final String spelling;
  private final Notes notes;

  // The mounted files by their paths, and where variables and start orders are stated. No map is
  // iterated.
  private final Map<String, Setting> mounted = new HashMap<>();
  private final Map<String, SourceLine> fileLines = new HashMap<>();
  private final Map<String, SourceLine> settingLines = new HashMap<>();
  private final Map<String, SourceLine> startOrders = new HashMap<>();

  /** The mounts of files inside the project, by their targets. */
  private final Map<String, ProjectMount> projectMounts = new LinkedHashMap<>();

  /** The merged entries of each attribute, whether it is a map, a list or a single value. */
  private final Map<String, Map<String, String>> attributes = new HashMap<>(); // never iterated

  /** The file to which the context of its build is relative. */
  private Optional<SourceFile> buildBase = Optional.empty();

  ComposeService(String name, List<ComposeFile.Definition<Scope>> definitions, Notes notes) {
    this.name = name.toLowerCase(Locale.ROOT);
    this.spelling = name;
    this.notes = notes;
    for (ComposeFile.Attribute<Scope> each : ComposeFile.merge(definitions)) {
      apply(each.key(), each.value(), each.file());
      locate(each.key(), each.value());
    }
  }

  private void apply(String key, YamlValue value, Scope scope) {
    Variables variables = scope.variables();
    Map<String, String> entries = attribute(key);
    switch (key) {
      case "image", "restart", "container_name", "hostname", "command", "entrypoint" ->
          entries.put("", String.join(" ", texts(value, variables)));
      case "environment", "labels" -> pairs(value, variables, entries);
      case "env_file" -> oneOrMore(value).forEach(each -> readFile(each, scope));
      case "profiles", "links", "expose" ->
          texts(value, variables).forEach(each -> entries.put(each, ""));
      case "ports" ->
          value.items().forEach(each -> entries.put(variables.expand(ComposeFile.port(each)), ""));
      case "depends_on" -> {
        value
            .peekEntries()
            .forEach(
                (to, each) ->
                    entries.put(to, each.textAt("condition") + " " + each.textAt("required")));
        value.itemsAt().forEach(each -> entries.putIfAbsent(variables.expand(each.text()), ""));
      }
      case "networks" ->
          ComposeFile.aliases(value).forEach(each -> entries.put(variables.expand(each), ""));
      case "volumes" ->
          value
              .items()
              .forEach(each -> mount(ComposeMount.ofVolume(each, variables::expand), scope.base()));
      case "configs" -> value.itemsAt().forEach(each -> mountConfig(each, scope));
      case "build" -> setBuild(value, scope);
      case "scale" -> setReplicas(value, variables);
      case "deploy" -> {
        Optional.ofNullable(value.at("replicas")).ifPresent(each -> setReplicas(each, variables));
        Optional.ofNullable(value.at("labels"))
            .ifPresent(each -> pairs(each, variables, attribute("labels")));
        Optional.ofNullable(value.at("resources")).ifPresent(each -> entries.put("resources", ""));
      }
      default -> entries.put("", "");
    }
  }

  private void locate(String key, YamlValue value) {
    Map<String, YamlValue> entries = new LinkedHashMap<>(value.peekEntries());
    value.itemsAt().forEach(each -> entries.put(each.textAt().split("[=:]", 2)[0], each));
    switch (key) {
      case "environment" ->
          entries.forEach((each, at) -> settingLines.put(each, SourceLine.of(at)));
      case "command", "entrypoint" -> settingLines.put("command", SourceLine.of(value));
      case "depends_on", "links" ->
          entries.forEach(
              (each, at) -> startOrders.put(each.toLowerCase(Locale.ROOT), SourceLine.of(at)));
      default -> {}
    }
  }

  private Map<String, String> attribute(String key) {
    return attributes.computeIfAbsent(key, absent -> new LinkedHashMap<>());
  }

  private String text(String key) {
    return attribute(key).getOrDefault("", "");
  }

  static List<YamlValue> oneOrMore(YamlValue value) {
    return value.isList() ? value.items() : List.of(value);
  }

  private static List<String> texts(YamlValue value, Variables variables) {
    return oneOrMore(value).stream().map(each -> variables.expand(each.text())).toList();
  }

  /** A name without a value takes that of the project's variable. */
  private static void pairs(YamlValue value, Variables variables, Map<String, String> into) {
    if (value.isList()) {
      for (String item : texts(value, variables)) {
        String[] pair = item.split("=", 2);
        into.put(pair[0], pair.length > 1 ? pair[1] : variables.get(pair[0]).orElse(""));
      }
      return;
    }
    value
        .entries()
        .forEach(
            (key, each) -> {
              if (each.hasTag("!reset")) {
                into.remove(key);
              } else if (each.isEmpty()) {
                into.put(key, variables.get(key).orElse(""));
              } else {
                into.put(key, variables.expand(each.text()));
              }
            });
  }

  private void readFile(YamlValue entry, Scope scope) {
    String path = scope.variables().expand(entry.isMap() ? entry.textAt("path") : entry.text());
    EnvironmentFiles.find(scope.base(), path, notes)
        .ifPresentOrElse(
            file -> {
              attribute("env_file").putAll(scope.variables().read(file.name(), file.text()));
              Variables.linesOf(file.text())
                  .forEach((key, line) -> fileLines.put(key, new SourceLine(file.path(), line)));
            },
            () -> notes.omit("Missing files, whose addresses are unknown", path));
  }

  /** Keeps the mounted configuration files that are inside the project. */
  private void mount(ComposeMount mount, SourceFile base) {
    String source = mount.source();
    String target = mount.target();
    if (mount.isRelative()) {
      projectMounts.put(target, new ProjectMount(source, base));
    }
    Map<String, SourceFile> files = Map.of();
    if (mount.isRelative() && NginxConfiguration.canBe(source, target)) {
      files = new TreeMap<>(base.filesAt(source));
      files.values().removeIf(each -> !NginxConfiguration.isIn(each.text()));
    }
    if (files.isEmpty() && CONFIGURATION.matcher(source).matches() && !source.contains("..")) {
      files = base.sibling(source).map(each -> Map.of("", each)).orElse(Map.of());
    }
    files.forEach(
        (below, file) -> keep(file.asSetting(source, FileNames.resolve(target + "/", below))));
  }

  private void keep(Setting file) {
    attribute("volumes").put(file.path(), file.value());
    mounted.put(file.path(), file);
  }

  /** An entry of {@code configs} names a file or a text in the top-level section of that name. */
  private void mountConfig(YamlValue entry, Scope scope) {
    ComposeMount mount = ComposeMount.ofConfig(entry);
    String config = mount.source();
    YamlValue service = entry.parent().parent();
    YamlValue section = service.parent();
    YamlValue root = section.path().isEmpty() ? section : section.parent();
    YamlValue content = root.at("configs", config, "content");
    String file = root.textAt("configs", config, "file");
    if (content != null) {
      String text = scope.variables().expand(content.textAt());
      keep(
          new Setting(config, text, Setting.Origin.FILE)
              .statedAt(SourceLine.ofText(content))
              .placedAt(mount.target()));
    } else {
      mount(new ComposeMount(ComposeMount.asPath(file), mount.target()), scope.base());
    }
  }

  private void setBuild(YamlValue build, Scope scope) {
    buildBase = Optional.of(scope.base());
    Map<String, YamlValue> keys = build.isMap() ? build.peekEntries() : Map.of("context", build);
    keys.forEach(
        (key, value) -> {
          if (key.equals("args") && (value.isMap() || value.isList())) {
            pairs(value, scope.variables(), attribute("build.args"));
          } else if (key.matches("context|dockerfile|target")) {
            attribute("build").put(key, scope.variables().expand(value.textAt()));
          }
        });
  }

  /** All that decides which image its build gives; empty without a build. */
  private String build() {
    Map<String, String> keys = attribute("build");
    return buildBase
        .filter(any -> !keys.isEmpty())
        .map(base -> FileNames.resolve(base.name(), keys.getOrDefault("context", ".")))
        .map(
            context ->
                List.of(
                        context,
                        keys.getOrDefault("dockerfile", "Dockerfile"),
                        keys.getOrDefault("target", ""),
                        new TreeMap<>(attribute("build.args")))
                    .toString())
        .orElse("");
  }

  /** The configuration that its Dockerfile copies. */
  private List<Setting> image() {
    if (buildBase.isEmpty() || attribute("build").isEmpty()) {
      return List.of();
    }
    String context = attribute("build").getOrDefault("context", ".") + "/";
    Function<String, Map<String, SourceFile>> files =
        path -> buildBase.orElseThrow().filesAt(context + path);
    SourceFile dockerfile =
        files.apply(attribute("build").getOrDefault("dockerfile", "Dockerfile")).get("");
    return dockerfile == null
        ? List.of()
        : new ImageSettings(dockerfile, files)
            .read(attribute("build.args"), attribute("build").getOrDefault("target", ""));
  }

  private void setReplicas(YamlValue value, Variables variables) {
    String count = variables.expand(value.text());
    if (count.matches("\\d{1,4}") && Integer.parseInt(count) <= MAX_REPLICAS) {
      attribute("scale").put("", count);
    } else if (!count.isEmpty()) {
      value.reject("must be a number of replicas from 0 to " + MAX_REPLICAS);
    }
  }

  boolean isIn(List<String> profiles) {
    return attribute("profiles").isEmpty()
        || profiles.contains("*")
        || keys("profiles").anyMatch(profiles::contains);
  }

  boolean requires(String other) {
    return !attribute("depends_on").getOrDefault(other, "false").endsWith("false");
  }

  /** The component with only the settings and dependencies that name one of some hosts. */
  Component callsTo(Set<String> hosts) {
    Component all = component();
    List<Setting> settings =
        all.settings().stream()
            .filter(each -> each.origin() != Setting.Origin.FILE)
            .filter(
                each -> Stream.of(each.value().split("\\w+://|[^\\w-]")).anyMatch(hosts::contains))
            .toList();
    List<String> dependsOn = all.dependsOn().stream().filter(hosts::contains).toList();
    return new Component(
        name, "", "", 1, all.listener(), settings, dependsOn, Optional.empty(), all.declaration());
  }

  /** Whether it waits until another service has exited. */
  boolean awaitsCompletionOf(String other) {
    return attribute("depends_on").getOrDefault(other, "").startsWith("service_completed");
  }

  /** The name of its only container; empty if Compose numbers them. */
  String containerName() {
    return text("container_name");
  }

  boolean restarts() {
    return text("restart").matches("always|unless-stopped|on-failure.*");
  }

  /** Whether anything but its restart policy suggests that it keeps running. */
  boolean isServerFor(Collection<ComposeService> others) {
    boolean isStore =
        Products.byImage(text("image")).filter(each -> each.kind().holdsData()).isPresent();
    Pattern host = Pattern.compile("(?<![\\w./-]/|[\\w.-])" + Pattern.quote(name) + "(?![\\w.-])");
    return keys("ports", "expose", "healthcheck", "labels").findAny().isPresent()
        || others.stream()
            .anyMatch(
                each ->
                    (each.requires(name) && (isStore || text("command").isEmpty()))
                        || Stream.of("environment", "env_file", "volumes")
                            .flatMap(key -> each.attribute(key).values().stream())
                            .anyMatch(host.asPredicate()));
  }

  boolean hasLimitsOrChecks() {
    return Stream.of("deploy", "mem_limit", "cpus", "healthcheck")
        .anyMatch(key -> !attribute(key).isEmpty());
  }

  Component component() {
    Map<String, String> environment = new LinkedHashMap<>(attribute("env_file"));
    environment.putAll(attribute("environment"));
    List<Setting> settings = new ArrayList<>();
    environment.forEach(
        (key, value) ->
            settings.add(
                new Setting(
                    key,
                    value,
                    value.isEmpty() ? Setting.Origin.MISSING : Setting.Origin.VARIABLE,
                    attribute("environment").containsKey(key) ? "" : "env_file",
                    Optional.ofNullable(settingLines.getOrDefault(key, fileLines.get(key))),
                    "")));
    String command = text("entrypoint") + " " + text("command");
    settings.add(
        new Setting(
            "command",
            command,
            Setting.Origin.ARGUMENTS,
            "",
            Optional.ofNullable(settingLines.get("command")),
            ""));
    keys("volumes").flatMap(path -> Stream.ofNullable(mounted.get(path))).forEach(settings::add);
    List<String> dependsOn =
        keys("depends_on", "links")
            .map(each -> each.split(":", -1)[0].toLowerCase(Locale.ROOT))
            .toList();
    int replicas = text("scale").isEmpty() ? 1 : Integer.parseInt(text("scale"));
    return new Component(
        name,
        "",
        text("image"),
        replicas,
        listener(),
        settings,
        dependsOn,
        Optional.empty(),
        new Component.Declaration(spelling, Map.copyOf(startOrders), image(), build(), List.of()));
  }

  private Component.Listener listener() {
    return new Component.Listener(
        Stream.concat(Stream.of(name, text("container_name"), text("hostname")), keys("networks"))
            .filter(host -> !host.isEmpty())
            .map(host -> host.toLowerCase(Locale.ROOT))
            .distinct()
            .toList(),
        keys("ports", "expose")
            .flatMap(port -> PORT.matcher(port).results())
            .map(port -> Integer.valueOf(port.group(1)))
            .toList(),
        keys("ports").anyMatch(port -> port.contains(":")));
  }

  private Stream<String> keys(String... names) {
    return Stream.of(names).flatMap(each -> attribute(each).keySet().stream());
  }

  /** The YAML files of the project that it mounts, alone or with their directory. */
  List<SourceFile> mountedYaml() {
    Predicate<String> isYaml = path -> path.matches(".*\\.ya?ml");
    return projectMounts.values().stream()
        .flatMap(each -> each.base().filesAt(each.source(), isYaml).values().stream())
        .filter(each -> isYaml.test(each.name()))
        .toList();
  }

  /** The routes that its labels ask Traefik for. */
  List<Inventory.Route> routes() {
    return attribute("labels").entrySet().stream()
        .filter(label -> ROUTER.matcher(label.getKey()).matches())
        .map(Map.Entry::getValue)
        .map(rule -> Inventory.Route.ofTraefik(rule, name, "", /* hasTls= */ false))
        .toList();
  }
}

package dev.skew.audit.trace;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.Manifest;
import dev.skew.monitoring.repository.RepositoryFile;
import dev.skew.monitoring.scrape.ExporterCatalog;
import dev.skew.monitoring.scrape.HostedPrograms;
import dev.skew.monitoring.scrape.KnownExporter;
import dev.skew.monitoring.scrape.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the containers and the variables of Ansible that run the exporter behind a target. */
final class Installations {
  private static final String ENABLED = "node_exporter_enabled_collectors";
  private static final String DISABLED = "node_exporter_disabled_collectors";

  /** What the role of the collection {@code prometheus.prometheus} enables by default. */
  private static final List<String> OF_ROLE = List.of("systemd", "textfile");

  private static final Pattern OF_SOME_HOSTS =
      Pattern.compile("(^|/)(host_vars/|group_vars/(?!all[./]|all$))");

  private final Wiring wiring;

  /** Null until it is needed. */
  private @Nullable List<Installation> ofRole;

  Installations(Wiring wiring) {
    this.wiring = wiring;
  }

  /** The objects of a cluster that discovery finds, or that an address names. */
  static List<Manifest> objectsAt(Target target, Wiring wiring) {
    if (target.workload().isPresent()) {
      return List.of(target.workload().get());
    }
    return target.address().stream()
        .flatMap(address -> wiring.cluster().namedLike(address.host()).stream())
        .filter(Manifest::isService)
        .toList();
  }

  /** Returns at least one. */
  List<Installation> at(Target target, ExporterCatalog catalog) {
    List<Container> containers = wiring.hosts().of(target);
    if (containers.isEmpty()) {
      containers =
          wiring.deployment().containersOf(objectsAt(target, wiring)).stream()
              .filter(each -> KnownExporter.in(each).equals(Optional.of(catalog.exporter())))
              .toList();
    }
    if (containers.isEmpty() && target.workload().isEmpty()) {
      containers = HostedPrograms.running(catalog.exporter(), wiring.deployment());
    }
    if (!containers.isEmpty()) {
      return containers.stream().map(each -> of(each, catalog)).toList();
    }
    boolean mayBeOfRole =
        target.workload().isEmpty()
            && KnownExporter.named("node").equals(Optional.of(catalog.exporter()));
    return mayBeOfRole && !ofRole().isEmpty()
        ? ofRole()
        : List.of(Installation.unseen(target.origin()));
  }

  private Installation of(Container container, ExporterCatalog catalog) {
    boolean isStock = catalog.isStock(container.image());
    boolean mayBePatched =
        container.workload().filter(each -> wiring.overlays().mayPatch(each, "image")).isPresent();
    return new Installation(
        container.origin(),
        !isStock,
        container.taggedVersion().filter(any -> isStock && !mayBePatched),
        Optional.of(settingsOf(container)).filter(any -> isStock && hasKnownSettings(container)),
        Optional.of(container));
  }

  private static List<String> settingsOf(Container container) {
    List<String> settings = new ArrayList<>(container.arguments());
    Stream.of("env_file", "envFrom").filter(container::hasSetting).forEach(settings::add);
    for (ConfigFile definition : container.definitions()) {
      settings.addAll(definition.entries("environment").keySet());
      definition.texts("environment").forEach(each -> settings.add(each.replaceFirst("=.*", "")));
      definition.items("env").forEach(each -> settings.add(each.text("name")));
    }
    return settings;
  }

  private boolean hasKnownSettings(Container container) {
    return !container.hasOtherFiles()
        && !container.runsScript()
        && container.arguments().stream()
            .noneMatch(each -> !each.startsWith("-") && Placeholders.areIn(each))
        && container.arguments().stream().noneMatch(each -> each.matches("[$@].*"))
        && container.workload().map(this::hasKnownArguments).orElse(true);
  }

  private boolean hasKnownArguments(Manifest workload) {
    return !wiring.overlays().mayPatch(workload, "args")
        && wiring.repository().releases().stream()
            .filter(each -> workload.isGenerated())
            .filter(each -> each.origin().equals(workload.file().origin()))
            .allMatch(
                each -> each.provenance().doubt().isEmpty() && !each.values().hasTemplatedKeys());
  }

  /** Hosts for which no file sets a variable get the default of the role. */
  private List<Installation> ofRole() {
    if (ofRole == null) {
      List<ConfigFile> scopes = scopesOfRole();
      List<Installation> found = new ArrayList<>(scopes.stream().map(this::ofScope).toList());
      if (!scopes.isEmpty()
          && scopes.stream().allMatch(each -> OF_SOME_HOSTS.matcher(each.id()).find())) {
        found.add(Installation.unseen(scopes.get(0).origin()));
      }
      ofRole = found;
    }
    return ofRole;
  }

  /** The defaults of a copied role count only if nothing else sets its variables. */
  private List<ConfigFile> scopesOfRole() {
    List<ConfigFile> all =
        wiring.repository().files().values().stream()
            .filter(file -> !file.isAuxiliary())
            .map(RepositoryFile::name)
            .filter(name -> wiring.repository().linesOf(name).stream().anyMatch(this::setsVariable))
            .flatMap(name -> wiring.repository().parse(name).stream())
            .flatMap(ConfigFile::descendants)
            .filter(
                each -> !Collections.disjoint(each.entries().keySet(), List.of(ENABLED, DISABLED)))
            .toList();
    List<ConfigFile> own = all.stream().filter(each -> !each.id().contains("defaults/")).toList();
    return own.isEmpty() ? all : own;
  }

  private boolean setsVariable(String line) {
    return line.contains(ENABLED + ":") || line.contains(DISABLED + ":");
  }

  private Installation ofScope(ConfigFile scope) {
    boolean enables = scope.entries().containsKey(ENABLED);
    List<String> flags =
        Stream.concat(
                (enables ? collectorsIn(scope, ENABLED) : OF_ROLE.stream())
                    .map(name -> "--collector." + name),
                collectorsIn(scope, DISABLED).map(name -> "--no-collector." + name))
            .toList();
    return new Installation(
        scope.originAt(enables ? ENABLED : DISABLED),
        /* isFork= */ false,
        Optional.empty(),
        Optional.of(flags).filter(all -> all.stream().allMatch(flag -> flag.matches("[a-z_.-]+"))),
        Optional.empty());
  }

  /** An item is a name, or a map from a name to its options. */
  private static Stream<String> collectorsIn(ConfigFile scope, String variable) {
    return scope.itemsOrPlaceholder(variable).stream()
        .flatMap(
            each ->
                each.root().isMap() ? each.entries().keySet().stream() : Stream.of(each.text()));
  }
}

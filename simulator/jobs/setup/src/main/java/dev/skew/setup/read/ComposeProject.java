package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.container.ComposeFile;
import dev.skew.monitoring.container.ComposeFile.Definition;
import dev.skew.monitoring.container.Variables;
import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.InitException;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.setup.question.Weights;
import dev.skew.setup.read.ComposeService.Scope;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Compose files, merged in order as {@code docker compose -f A -f B} does. */
public final class ComposeProject implements ComposeFile.Opener<Scope> {

  private static final int MAX_SERVICES = 1_000;
  private static final List<String> SERVICE_KEYS =
      List.of(
          "image",
          "build",
          "extends",
          "environment",
          "env_file",
          "depends_on",
          "ports",
          "command",
          "volumes",
          "deploy",
          "profiles",
          "networks",
          "restart");

  private final Documents documents;
  private final Notes notes;
  private final Map<String, List<Definition<Scope>>> definitions = new LinkedHashMap<>();
  private final Map<String, ComposeService> services = new LinkedHashMap<>();
  private final Set<String> loaded = new HashSet<>();
  private final List<Inventory.ComposeEntry> described = new ArrayList<>();

  private ComposeProject(Documents documents, Notes notes) {
    this.documents = documents;
    this.notes = notes;
  }

  /** Whether a document is a Compose file, or a part of one. */
  public static boolean isCompose(YamlValue document) {
    return ComposeFile.services(document).values().stream()
            .anyMatch(each -> SERVICE_KEYS.stream().anyMatch(key -> each.at(key) != null))
        || (!document.itemsAt("include").isEmpty()
            && document.peekEntries().keySet().stream()
                .allMatch(key -> key.matches("include|name|version|networks|volumes|x-.*")));
  }

  /**
   * Adds the services that the files start. The first file locates {@code .env}.
   *
   * @param onlyCompletes whether to add only the calls between the components of the inventory
   * @param isCorrected whether the user says what a service is, so that it is not taken for a task
   */
  static void describe(
      List<SourceFile> files,
      Documents documents,
      boolean onlyCompletes,
      Predicate<String> isCorrected,
      Inventory inventory,
      Notes notes) {
    ComposeProject project = new ComposeProject(documents, notes);
    Variables variables = EnvironmentFiles.beside(files.get(0), notes);
    project.load(files, variables, List.of());
    project.definitions.forEach(
        (name, all) -> project.services.put(name, new ComposeService(name, all, notes)));
    project.applyProfiles(variables.get("COMPOSE_PROFILES").orElse(""), files.get(0));
    Set<String> known = new HashSet<>();
    inventory.components().forEach(each -> known.add(each.name()));
    inventory.components().forEach(each -> known.addAll(each.listener().hosts()));
    project.services.forEach(
        (name, service) -> {
          boolean isMock = !known.isEmpty() && Manifests.isMock(service.component().image());
          if ((onlyCompletes || isMock) && !known.contains(name.replace('_', '-'))) {
            notes.omit("Services that only the Compose files have", name);
          } else if (onlyCompletes) {
            inventory.merge(service.callsTo(known));
          } else {
            project.describe(name, service, isCorrected.test(name), inventory);
          }
        });
    if (!project.described.isEmpty()) {
      inventory.setCompose(
          new Inventory.Compose(project.name(files, variables), project.described));
    }
  }

  /**
   * The name that Compose gives the project: {@code COMPOSE_PROJECT_NAME}, the last {@code name},
   * or else the name of the first file's directory. It is empty if none is known.
   */
  private String name(List<SourceFile> files, Variables variables) {
    List<String> candidates = new ArrayList<>(List.of(files.get(0).folder()));
    files.stream()
        .flatMap(file -> documents.of(file).stream())
        .forEach(document -> candidates.add(variables.expand(document.textAt("name"))));
    variables.get("COMPOSE_PROJECT_NAME").ifPresent(candidates::add);
    return candidates.stream()
        .map(each -> each.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9_-]", ""))
        .map(each -> each.replaceFirst("^[_-]+", ""))
        .filter(each -> each.matches(ComposeFacts.NAME_FORM))
        .reduce("", (earlier, later) -> later);
  }

  private void applyProfiles(String active, SourceFile file) {
    List<String> profiles = List.of(active.strip().split("\\s*,\\s*"));
    List<String> off =
        services.entrySet().stream()
            .filter(each -> !each.getValue().isIn(profiles))
            .map(Map.Entry::getKey)
            .toList();
    for (String name : off) {
      services.remove(name);
      notes.omit("Services that only a Compose profile starts", name);
    }
    for (String name : off) {
      if (services.values().stream().anyMatch(each -> each.requires(name))) {
        throw new InitException(
            "%s: a service depends on %s, whose profile is off; add that to COMPOSE_PROFILES in .env"
                .formatted(file.name(), name));
      }
    }
  }

  private void describe(
      String name, ComposeService service, boolean isCorrected, Inventory inventory) {
    if (!isCorrected
        && services.values().stream().anyMatch(each -> each.awaitsCompletionOf(name))) {
      notes.omit("Tasks that run once", name);
    } else if (!isCorrected && isTask(service)) {
      notes.ask(
          Weights.ASSUMED_TASK,
          "Taken for tasks that run once, because only they do not restart",
          "--set %s=none, =job or =application".formatted(name),
          name);
    } else {
      Component component = service.component();
      inventory.merge(component);
      described.add(new Inventory.ComposeEntry(component, service.containerName()));
      service.routes().forEach(inventory::add);
      TraefikFiles.routesOf(service, services.values()).forEach(inventory::add);
      if (service.restarts()) {
        inventory.addDockerRestart();
      }
      if (service.hasLimitsOrChecks()) {
        notes.omit("Resource limits and health checks in Compose files");
      }
    }
  }

  /** In a project whose services restart, one that does not and that nothing needs is a task. */
  private boolean isTask(ComposeService service) {
    return !service.restarts()
        && 4 * services.values().stream().filter(ComposeService::restarts).count()
            >= 3L * services.size()
        && !service.isServerFor(
            services.values().stream().filter(each -> !each.equals(service)).toList());
  }

  private void load(List<SourceFile> files, Variables outer, List<SourceFile> environment) {
    Variables variables = outer.over(EnvironmentFiles.textsOf(environment));
    for (SourceFile file : files) {
      if (!loaded.add(file.name())) {
        continue;
      }
      if (loaded.size() > MAX_SERVICES) {
        throw new InitException(file.name() + ": more than 1000 Compose files; name fewer");
      }
      for (YamlValue document : documents.of(file)) {
        document.itemsAt("include").forEach(each -> include(each, file, variables));
        ComposeFile.services(document)
            .forEach((name, value) -> define(name, value, new Scope(files.get(0), variables)));
      }
    }
  }

  private void include(YamlValue entry, SourceFile from, Variables variables) {
    List<SourceFile> files = files(entry.isMap() ? entry.at("path") : entry, from, variables);
    if (!files.isEmpty()) {
      List<SourceFile> environment =
          entry.at("env_file") == null
              ? files.get(0).sibling(".env").stream().toList()
              : files(entry.at("env_file"), from, variables);
      load(files, variables, environment);
    }
  }

  private List<SourceFile> files(@Nullable YamlValue paths, SourceFile from, Variables variables) {
    List<SourceFile> found = new ArrayList<>();
    for (YamlValue each : paths == null ? List.<YamlValue>of() : ComposeService.oneOrMore(paths)) {
      String path = variables.expand(each.text());
      if (path.contains("://") || path.contains("@")) {
        notes.omit("Remote Compose files, which are not downloaded");
      } else {
        from.sibling(path)
            .ifPresentOrElse(
                found::add, () -> notes.omit("Missing files, whose addresses are unknown", path));
      }
    }
    return found;
  }

  private void define(String name, YamlValue value, Scope scope) {
    if (value.isEmpty() && !value.hasTag("!reset") && !definitions.containsKey(name)) {
      value.reject("is empty; give it an image, or remove it");
    }
    if (ComposeFile.discardsEarlier(value)) {
      definitions.remove(name);
    }
    if (!value.hasTag("!reset") && !value.isEmpty()) {
      definitions
          .computeIfAbsent(name, key -> new ArrayList<>())
          .addAll(
              ComposeFile.withExtended(new Definition<>(value, scope), this, YamlValue::reject));
    }
    if (definitions.size() > MAX_SERVICES) {
      throw new InitException(
          scope.base().name() + ": more than " + MAX_SERVICES + " services; name fewer files");
    }
  }

  @Override
  public Optional<Scope> open(Scope from, YamlValue path) {
    return files(path, from.base(), from.variables()).stream()
        .findFirst()
        .map(file -> new Scope(file, from.variables()));
  }

  @Override
  public List<YamlValue> documentsOf(Scope scope) {
    return documents.of(scope.base());
  }
}

package dev.skew.audit.check.delivery;

import dev.skew.monitoring.Wiring;
import dev.skew.monitoring.evidence.Placeholders;
import dev.skew.monitoring.evidence.Version;
import dev.skew.monitoring.operator.OperatorSelection;
import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Mount;
import dev.skew.monitoring.repository.Repository;
import dev.skew.monitoring.routing.Router;
import dev.skew.observe.template.ReceiverTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the Alertmanagers of one routing get their template files.
 *
 * @param resources the resources of the operator that use the routing
 */
record TemplateSetup(
    Wiring wiring, ConfigFile file, List<Container> containers, List<OperatorSelection> resources) {
  private static final String OPERATOR_ROOT = "/etc/alertmanager/";

  static TemplateSetup of(Wiring wiring, Router router) {
    ConfigFile file = router.file();
    List<OperatorSelection> using =
        wiring.operator().alertmanagers().stream().filter(each -> mayUse(each, file)).toList();
    return new TemplateSetup(
        wiring,
        file,
        wiring.containers().stream().filter(router::isRunBy).toList(),
        FileNames.nearest(file.origin().source(), using, each -> each.spec().origin().source()));
  }

  private static boolean mayUse(OperatorSelection resource, ConfigFile file) {
    return isResource(file) || file.id().startsWith(Repository.entryId(secretOf(resource), ""));
  }

  private static boolean isResource(ConfigFile file) {
    return !file.root().path().isEmpty();
  }

  private static String secretOf(OperatorSelection resource) {
    String stated = resource.spec().text("configSecret");
    return stated.isEmpty() ? "alertmanager-" + resource.manifest().name() : stated;
  }

  /** The newest minor version that runs the routing. */
  int release() {
    Stream<Optional<Version>> versions =
        Stream.concat(
            containers.stream().map(Container::version),
            resources.stream().map(OperatorSelection::version));
    return versions
        .map(
            version ->
                version
                    .filter(each -> each.major() == 0)
                    .map(Version::minor)
                    .orElse(ReceiverTemplate.LATEST))
        .max(Integer::compare)
        .orElse(ReceiverTemplate.LATEST);
  }

  /** Whether no deployment tool can fill in double braces. */
  boolean isVerbatim() {
    return !containers.isEmpty()
        && !file.isTemplate()
        && containers.stream().allMatch(each -> each.workload().isEmpty() && !each.hasOtherFiles())
        && wiring.references().to(FileNames.last(file.id())).isEmpty();
  }

  /** Whether the repository shows every template file that is loaded. */
  boolean isComplete() {
    if (isResource(file) || !file.text("templates").isEmpty()) {
      return false;
    }
    if (containers.isEmpty()) {
      // The operator of VictoriaMetrics adds patterns.
      return patterns().isEmpty() && wiring.repository().ofKind("VMAlertmanager").isEmpty();
    }
    return containers.stream()
        .allMatch(each -> patterns().stream().allMatch(pattern -> isKnown(each, pattern)));
  }

  /** Skew does not read files with other extensions, such as {@code .html}. */
  private static boolean isKnown(Container container, String pattern) {
    String path = FileNames.resolve(container.configurationPath(), pattern);
    return path.endsWith(".tmpl")
        && !Placeholders.areIn(path)
        && container.isKnownAt(path)
        && container.mounts().stream()
            .flatMap(each -> each.source().stream())
            .noneMatch(Mount::isEmbedded);
  }

  /** The files that are shown to be loaded, in the order of loading. */
  List<TemplateText> loaded(TemplateCatalog catalog) {
    List<TemplateText> found = new ArrayList<>();
    for (String pattern : patterns()) {
      catalog.texts().stream().filter(each -> matches(pattern, each.id())).forEach(found::add);
    }
    List<String> listed = resources.stream().flatMap(TemplateSetup::listedEntries).toList();
    for (String id : listed) {
      catalog.texts().stream().filter(each -> each.id().equals(id)).forEach(found::add);
    }
    return nearestOfEach(found);
  }

  /** The files nearby whose names fit a pattern, if the repository does not show their mounts. */
  List<TemplateText> presumed(TemplateCatalog catalog) {
    String source = file.origin().source();
    List<TemplateText> fitting =
        catalog.texts().stream()
            .filter(each -> patterns().stream().anyMatch(pattern -> fitsByName(pattern, each)))
            .filter(
                each ->
                    TemplateCatalog.hasDefinitions(each)
                        && each.text().matches("(?s).*\\.(Common|Group)?(Labels|Annotations).*"))
            .filter(each -> each.origin().source().startsWith(FileNames.directory(source)))
            .toList();
    return FileNames.nearest(source, fitting, each -> each.origin().source());
  }

  private static boolean fitsByName(String pattern, TemplateText text) {
    String name = FileNames.last(text.id());
    return !name.matches(".*\\.(ya?ml|json)|_.*")
        && FileNames.glob(FileNames.last(pattern)).test(name);
  }

  private List<String> patterns() {
    return file.texts("templates");
  }

  private boolean matches(String pattern, String id) {
    return containers.stream()
            .anyMatch(
                each ->
                    each.pathsOf(id).stream()
                        .anyMatch(
                            FileNames.glob(FileNames.resolve(each.configurationPath(), pattern))))
        || resources.stream()
            .flatMap(TemplateSetup::mountsOf)
            .flatMap(each -> each.pathOf(id).stream())
            .anyMatch(FileNames.glob(pattern));
  }

  /** What the operator mounts ({@code pkg/alertmanager/statefulset.go}). */
  private static Stream<Mount> mountsOf(OperatorSelection resource) {
    ConfigFile spec = resource.spec();
    return Stream.of(
            Stream.of(mount("config", secretOf(resource))),
            spec.texts("configMaps").stream().map(name -> mount("configmaps/" + name, name)),
            spec.texts("secrets").stream().map(name -> mount("secrets/" + name, name)))
        .flatMap(each -> each);
  }

  private static Mount mount(String directory, String object) {
    return new Mount(OPERATOR_ROOT + directory, Optional.of(Mount.volume(object)));
  }

  private static Stream<String> listedEntries(OperatorSelection resource) {
    return resource.spec().items("alertmanagerConfiguration", "templates").stream()
        .flatMap(each -> each.entries().values().stream())
        .map(each -> Repository.entryId(each.text("name"), each.text("key")));
  }

  /** The ConfigMaps of several environments can have the same name. */
  private List<TemplateText> nearestOfEach(List<TemplateText> texts) {
    return texts.stream()
        .map(TemplateText::id)
        .distinct()
        .flatMap(
            id ->
                FileNames.nearest(
                        file.origin().source(),
                        texts.stream().filter(each -> each.id().equals(id)).toList(),
                        each -> each.origin().source())
                    .stream()
                    .limit(1))
        .toList();
  }
}

package dev.skew.system.kubernetes.cluster;

import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlNodes;
import dev.skew.rehearse.scenario.DataShape;
import dev.skew.rehearse.scenario.Field;
import dev.skew.rehearse.scenario.Names;
import dev.skew.rehearse.scenario.ObjectShape;
import dev.skew.rehearse.scenario.ParsedShape;
import dev.skew.rehearse.scenario.Scalars;
import dev.skew.rehearse.scenario.Section;
import dev.skew.rehearse.scenario.Shape;
import dev.skew.rehearse.scenario.Shapes;
import dev.skew.rehearse.scenario.Values;
import dev.skew.system.kubernetes.api.Autoscaler;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Quantity;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.cluster.KubernetesSettings.Image;
import dev.skew.system.kubernetes.node.ImageSpec;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The fields of {@code kubernetes}. */
public final class KubernetesTable {
  private static final int MAX_OBJECTS = 1_000;
  private static final int MAX_PODS = 2_000;
  private static final Duration MAX_TIME = Duration.ofDays(31);

  private static final ObjectShape<ImageSpec> PROGRAM =
      ObjectShape.of("program", ImageSpec.DEFAULT, "")
          .field(
              "startup",
              Scalars.duration(Duration.ZERO, MAX_TIME),
              ImageSpec::startup,
              "Time until it listens.")
          .field(
              "cpu",
              new ParsedShape<>("a quantity", Quantity::parseMillis, Quantity::cpu),
              ImageSpec::milliCpu,
              "CPU usage without requests, such as 250m.")
          .field("memory", bytes(), ImageSpec::memoryBytes, "Memory usage without requests.")
          .field("leaks", bytes(), ImageSpec::leakedBytes, "Memory that it leaks per second.")
          .field(
              "runs",
              Shapes.optional(Scalars.duration(Duration.ofSeconds(1), MAX_TIME)),
              ImageSpec::runs,
              "Time until it exits (default: 10s in a job, otherwise never).")
          .field(
              "exitCode",
              Scalars.count(0, 255),
              ImageSpec::exitCode,
              "Code with which it then exits.")
          .fixed(ImageSpec::error)
          .field("stores", bytes(), ImageSpec::storedBytes, "Data in its volume at the start.")
          .field("writes", bytes(), ImageSpec::writtenBytes, "Growth of its volume per second.")
          .field(
              "creates",
              Scalars.number(0, 1_000_000),
              ImageSpec::createdFiles,
              "Files that it adds to its volume per second.")
          .field(
              "shutdown",
              Shapes.choice(ImageSpec.Shutdown.values()),
              ImageSpec::shutdown,
              "On SIGTERM: finish its requests, exit at once, or continue until it is killed.")
          .makeRecord();

  private static final ObjectShape<Image> IMAGE =
      ObjectShape.of(
              "image",
              new Image("", List.of(), ImageSpec.DEFAULT),
              "How the program of a container image behaves.")
          .required(
              "name",
              new ParsedShape<>(
                  "a name",
                  text -> matching(text, "[a-z0-9][a-z0-9._-]{0,127}", "a name such as web"),
                  text -> text),
              Image::name,
              "Last part of the repository: `web` for `registry.example/web:v2.1.0`.")
          .field(
              "tags",
              Shapes.list(
                  new ParsedShape<>(
                      "a tag",
                      text -> matching(text, "\\w[\\w.-]{0,127}", "a tag such as v2.2.0"),
                      text -> text),
                  0,
                  100),
              Image::tags,
              "Tags that can be pulled, besides those in the manifests.")
          .include(PROGRAM, Image::spec)
          .makeRecord();

  private static final Field<KubernetesSettings, String> NAMESPACE =
      Field.of(
          "namespace",
          Scalars.name("a name"),
          KubernetesSettings::namespace,
          "Namespace of the objects that name none, and of kubectl.");
  private static final Field<KubernetesSettings, Integer> PODS_PER_NODE =
      Field.of(
          "maxPods", Scalars.count(1, 250), KubernetesSettings::maxPods, "Maximum pods per node.");
  private static final Field<KubernetesSettings, List<Image>> IMAGES =
      Field.of(
          "images",
          Shapes.list(IMAGE, 0, MAX_OBJECTS),
          KubernetesSettings::images,
          "Programs that differ from the defaults.");
  private static final Field<KubernetesSettings, List<Manifest>> OBJECTS =
      Field.of(
          "objects",
          Shapes.list(
              new DataShape<>("a manifest", data -> Manifest.read(Shorthand.expand(data), "")),
              0,
              MAX_OBJECTS),
          KubernetesSettings::objects,
          "Kubernetes manifests. A workload's selector, labels, container name and image default to its name.");

  public static final Section<KubernetesSettings> SECTION =
      new Section<>(
          KubernetesSettings.ROLE,
          ObjectShape.of(
                  "kubernetes",
                  KubernetesSettings.DEFAULT,
                  "Workloads on the nodes of role kubernetes.")
              .with(NAMESPACE, PODS_PER_NODE, IMAGES, OBJECTS)
              .unique(IMAGES, Image::name, "duplicate image \"%s\"; remove one")
              .check(KubernetesTable::checkObjects, NAMESPACE, OBJECTS)
              .make(
                  values ->
                      new KubernetesSettings(
                          values.get(NAMESPACE),
                          values.get(PODS_PER_NODE),
                          values.get(IMAGES),
                          objects(values))),
          KubernetesSettings.DEFAULT,
          "Kubernetes objects and images.");

  private KubernetesTable() {}

  private static Shape<Long> bytes() {
    return new ParsedShape<>("a quantity", Quantity::parseUnits, Quantity::bytes);
  }

  private static String matching(String text, String pattern, String expected) {
    if (!text.matches(pattern)) {
      throw new IllegalArgumentException(
          "must be " + expected + ", got " + YamlNodes.shorten(text));
    }
    return text;
  }

  private static List<Manifest> objects(Values values) {
    return Shorthand.complete(values.get(OBJECTS), values.get(NAMESPACE));
  }

  private static void checkObjects(Values values) {
    List<Manifest> objects = objects(values);
    Set<ObjectKey> keys = new HashSet<>();
    int pods = 0;
    for (Manifest each : objects) {
      pods += each.preview() instanceof Scalable workload ? workload.replicas() : 0;
      if (!keys.add(each.key())) {
        values.reject(OBJECTS, "has %s twice; remove one".formatted(each.key()));
      }
    }
    if (pods > MAX_PODS) {
      values.reject(OBJECTS, "has %d replicas in total; the limit is %d".formatted(pods, MAX_PODS));
    }
    for (Manifest each : objects) {
      if (each.preview() instanceof Autoscaler scaler && !keys.contains(scaler.target())) {
        values.reject(
            OBJECTS,
            "has no %s, which %s scales; add it, or correct scaleTargetRef"
                .formatted(scaler.target(), each.key()));
      }
    }
    values.place().later(names -> checkNodes(values, objects, names));
  }

  private static void checkNodes(Values values, List<Manifest> objects, Names names) {
    List<String> nodes =
        names.withRole(KubernetesSettings.ROLE).stream().map(each -> each.id().name()).toList();
    if (!names.certain()) {
      return;
    }
    if (nodes.isEmpty()) {
      values.reject(OBJECTS, "requires nodes of role kubernetes; add them to topology.nodes");
      return;
    }
    for (Manifest each : objects) {
      if (each.key().kind() == ObjectKind.NODE && !nodes.contains(each.key().name())) {
        values.reject(
            OBJECTS,
            "has the unknown node \"%s\"%s"
                .formatted(each.key().name(), Suggestions.hint(each.key().name(), nodes)));
      }
    }
  }
}

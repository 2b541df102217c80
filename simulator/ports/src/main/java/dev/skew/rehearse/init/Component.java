package dev.skew.rehearse.init;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program that the inputs deploy.
 *
 * @param namespace empty if the inputs name none
 * @param image empty if it is built from source
 * @param dependsOn the components that start before it
 * @param container empty unless a {@link Platform} runs it
 */
public record Component(
    String name,
    String namespace,
    String image,
    int replicas,
    Listener listener,
    List<Setting> settings,
    List<String> dependsOn,
    Optional<Container> container,
    Declaration declaration) {

  public Component(
      String name,
      String namespace,
      String image,
      int replicas,
      Listener listener,
      List<Setting> settings,
      List<String> dependsOn,
      Optional<Container> container) {
    this(
        name,
        namespace,
        image,
        replicas,
        listener,
        settings,
        dependsOn,
        container,
        new Declaration(name, Map.of(), List.of(), "", List.of()));
  }

  /**
   * How the inputs write it.
   *
   * @param spelling its name with any capitals
   * @param startOrders where each of {@code dependsOn} is stated; for lookups only
   * @param image the configuration that a stated build puts into its image
   * @param build a key that is equal for all components that are built from the same files; empty
   *     without a stated build
   * @param members the names of the components that it replaces, if the inputs declare each replica
   *     by itself
   */
  public record Declaration(
      String spelling,
      Map<String, SourceLine> startOrders,
      List<Setting> image,
      String build,
      List<String> members) {}

  /**
   * How it is reached.
   *
   * @param hosts its names in its namespace, in lower case
   * @param isExposed whether it can be reached from outside
   */
  public record Listener(List<String> hosts, List<Integer> ports, boolean isExposed) {}

  /**
   * What its platform expects of an instance.
   *
   * @param cores the CPUs that it can use before it is throttled or scaled
   * @param probePaths the paths of its health checks, starting with that of its readiness
   * @param mostReplicas the most replicas, with those that an autoscaler and a rollout can add; 0
   *     if it is unknown
   */
  public record Container(double cores, List<String> probePaths, int mostReplicas) {
    public Container(double cores, List<String> probePaths) {
      this(cores, probePaths, 0);
    }
  }

  /** A component of which only the name is known. */
  public static Component named(String name, int replicas) {
    return plain(name, "", replicas);
  }

  /** The servers of a product, whose title stands for their image. */
  public static Component running(Product product, int replicas) {
    String name = product.title().toLowerCase(Locale.ROOT);
    return plain(name, name, replicas);
  }

  private static Component plain(String name, String image, int replicas) {
    Listener listener = new Listener(List.of(name), List.of(), /* isExposed= */ false);
    return new Component(
        name, "", image, replicas, listener, List.of(), List.of(), Optional.empty());
  }

  /** Adds the host names and dependencies from another description of the same program. */
  Component with(Component other) {
    return new Component(
        name,
        namespace,
        image,
        replicas,
        new Listener(
            both(listener.hosts, other.listener.hosts), listener.ports, listener.isExposed),
        both(settings, other.settings),
        both(dependsOn, other.dependsOn),
        container,
        new Declaration(
            declaration.spelling,
            other.declaration.startOrders,
            other.declaration.image,
            declaration.build,
            declaration.members));
  }

  /** Its image without a tag or a digest. */
  public String imageRepository() {
    return image.replaceFirst("@.*", "").replaceFirst(":[^/]*$", "");
  }

  public Component withReplicas(int count) {
    return new Component(
        name, namespace, image, count, listener, settings, dependsOn, container, declaration);
  }

  public Component withSettings(List<Setting> all) {
    return new Component(
        name, namespace, image, replicas, listener, all, dependsOn, container, declaration);
  }

  private static <T> List<T> both(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).distinct().toList();
  }
}

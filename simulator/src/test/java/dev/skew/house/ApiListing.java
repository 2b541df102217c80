package dev.skew.house;

import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.Member;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Writes the public API signatures of a release. Run it with the release, not the current build, on
 * the class path:
 *
 * <pre>
 * java -cp "RELEASE/classes:RELEASE/lib/*:target/test-classes:JUNIT_API_JARS" \
 *     dev.skew.house.ApiListing RELEASE/classes src/test/resources/releases/COMMIT/api/signatures.txt
 * </pre>
 *
 * <p>Each type is one {@link ApiEntry}, followed by indented entries for its supertypes and
 * members.
 */
final class ApiListing {

  private static final String ROOT = "dev.skew.";

  private static final List<String> PACKAGES =
      List.of(
          "kernel", "kernel.pekko", "world.raft", "world.quorum", "world.replica", "world.service");

  private static final List<String> TYPES =
      List.of(
          "serve.cli.Main",
          "observe.promql.PromqlEngine",
          "rehearse.scenario.Scenario",
          "rehearse.scenario.ScenarioReader",
          "rehearse.simulation.Report",
          "rehearse.simulation.RunListener",
          "rehearse.simulation.RunRequest",
          "rehearse.simulation.Simulation",
          "rehearse.simulation.SimulationRunner");

  /** The types that docs/extending.md names or its example imports. */
  private static final List<String> EXTENSION_TYPES =
      List.of(
          "kernel.SimTime",
          "kernel.TraceEvent",
          "kernel.TraceFields",
          "observe.exporter.MachineClock",
          "observe.telemetry.Exporter",
          "observe.telemetry.Labels",
          "observe.telemetry.Metric",
          "rehearse.meter.HealthCheck",
          "rehearse.meter.Meter",
          "rehearse.meter.MeterContext",
          "rehearse.scenario.Measure",
          "rehearse.scenario.MeasureType",
          "rehearse.scenario.ObjectShape",
          "rehearse.scenario.Scalars",
          "rehearse.scenario.Section",
          "rehearse.scenario.Shape",
          "rehearse.scenario.Topology",
          "rehearse.scenario.WorkloadTarget",
          "rehearse.scene.SceneSource",
          "rehearse.shell.Acts",
          "rehearse.shell.Call",
          "rehearse.shell.FileSource",
          "rehearse.shell.Hosts",
          "rehearse.shell.Options",
          "rehearse.shell.ToolSpec",
          "rehearse.shell.Turn",
          "rehearse.shell.kubectl.WorkloadProvider",
          "rehearse.simulation.Cluster",
          "rehearse.simulation.Deployment",
          "rehearse.system.SimulatedSystem",
          "world.fault.Fault",
          "world.fault.spi.ActiveFault",
          "world.fault.spi.FaultClass",
          "world.fault.spi.FaultProvider",
          "world.fault.spi.FaultType",
          "world.fault.spi.SearchEntry",
          "world.kv.ClientRequest",
          "world.kv.ClientResponse",
          "world.kv.Outcome",
          "world.network.Channel",
          "world.network.WireMessage",
          "world.node.NodeContext",
          "world.node.NodeProcess",
          "world.node.ServerSoftware",
          "world.node.WalDisk",
          "world.topology.NodeId");

  /** The types that docs/upgrading.md excepts, as class names or in descriptors. */
  private static final Pattern INTERNAL =
      Pattern.compile("dev.skew.world.(application.|meter.(Signal|Durations))");

  private static final Set<String> OBJECT_MEMBERS = new ApiType(Object.class).members().keySet();

  private ApiListing() {}

  public static void main(String[] args) throws IOException, ClassNotFoundException {
    List<Class<?>> roots = new ArrayList<>();
    for (String name : rootNames(Path.of(args[0]))) {
      roots.add(load(ROOT + name));
    }
    Files.write(Path.of(args[1]), lines(roots));
  }

  static Class<?> load(String name) throws ClassNotFoundException {
    return Class.forName(name, false, ApiListing.class.getClassLoader());
  }

  /** Lists the visible roots and every type of Skew that a program can reach from them. */
  static List<String> lines(List<Class<?>> roots) {
    List<String> lines = new ArrayList<>();
    for (Class<?> each : reachable(roots)) {
      ApiType type = new ApiType(each);
      lines.add(type.entry().line());
      Stream.concat(
              type.supertypes().stream()
                  .filter(supertype -> !isImplied(each, supertype))
                  .sorted(Comparator.comparing(Class::getName))
                  .map(type::entry),
              apiMembers(type).stream().map(type::entry))
          .forEach(entry -> lines.add("  " + entry.line()));
    }
    lines.removeIf(line -> INTERNAL.matcher(line).find());
    return lines;
  }

  private static List<String> rootNames(Path classes) throws IOException {
    List<String> names = new ArrayList<>(TYPES);
    names.addAll(EXTENSION_TYPES);
    for (String name : PACKAGES) {
      try (Stream<Path> files = Files.list(classes.resolve((ROOT + name).replace('.', '/')))) {
        files
            .map(file -> String.valueOf(file.getFileName()))
            .filter(file -> file.endsWith(".class"))
            .forEach(file -> names.add(name + "." + file.replace(".class", "")));
      }
    }
    return names;
  }

  /** Whether the kind of the type already implies the supertype. */
  private static boolean isImplied(Class<?> type, Class<?> supertype) {
    Class<?> base = type.isEnum() ? Enum.class : Record.class;
    return supertype == Object.class
        || (base.isAssignableFrom(type) && supertype.isAssignableFrom(base));
  }

  /** The members that Skew declares, and all that a subclass must implement. */
  private static List<Member> apiMembers(ApiType type) {
    List<Member> apiMembers = new ArrayList<>();
    type.members()
        .forEach(
            (name, member) -> {
              boolean own =
                  member.getDeclaringClass().getName().startsWith(ROOT)
                      && !member.isSynthetic()
                      && (name.startsWith("<init>") || !OBJECT_MEMBERS.contains(name));
              if (own || (type.entry().isOpen() && type.entry(member).is("abstract"))) {
                apiMembers.add(member);
              }
            });
    return apiMembers;
  }

  private static List<Class<?>> reachable(List<Class<?>> roots) {
    List<Class<?>> found = new ArrayList<>();
    Set<Type> seen = new HashSet<>();
    Deque<Type> pending = new ArrayDeque<>(roots);
    while (!pending.isEmpty()) {
      Type next = pending.remove();
      if (!seen.add(next)) {
        continue;
      }
      if (!(next instanceof Class<?> type)) {
        parts(next).forEach(pending::add);
      } else if (type.isArray()) {
        pending.add(type.getComponentType());
      } else if (type.getName().startsWith(ROOT)
          && ApiType.isVisible(type)
          && !INTERNAL.matcher(type.getName()).find()) {
        found.add(type);
        pending.addAll(referencedBy(type));
      }
    }
    found.sort(Comparator.comparing(Class::getName));
    return found;
  }

  private static List<Type> referencedBy(Class<?> type) {
    ApiType api = new ApiType(type);
    List<Type> types = new ArrayList<>(api.supertypes());
    Stream.ofNullable(type.getGenericSuperclass()).forEach(types::add);
    types.addAll(List.of(type.getGenericInterfaces()));
    types.addAll(List.of(type.getTypeParameters()));
    types.addAll(List.of(type.getDeclaredClasses()));
    if (type.isSealed()) {
      types.addAll(List.of(type.getPermittedSubclasses()));
    }
    for (Member member : apiMembers(api)) {
      types.addAll(ApiType.signature(member));
      if (member instanceof Executable code) {
        types.addAll(List.of(code.getGenericExceptionTypes()));
      }
    }
    return types;
  }

  private static Stream<Type> parts(Type type) {
    if (type instanceof ParameterizedType generic) {
      return Stream.concat(
          Stream.of(generic.getRawType()), Stream.of(generic.getActualTypeArguments()));
    }
    if (type instanceof WildcardType wildcard) {
      return Stream.concat(
          Stream.of(wildcard.getUpperBounds()), Stream.of(wildcard.getLowerBounds()));
    }
    if (type instanceof GenericArrayType array) {
      return Stream.of(array.getGenericComponentType());
    }
    return Stream.of(((TypeVariable<?>) type).getBounds());
  }
}

package dev.skew.system.kubernetes.node;

import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.Probe;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The images that can be pulled, and what is known about their programs. The manifests of a
 * scenario describe a system that works, so their images exist and serve their ports and paths.
 */
public final class Registry {
  private static final Set<String> USUAL_PATHS =
      Set.of("/", "/health", "/healthz", "/livez", "/ready", "/readyz");

  private final Map<String, Program> programs = new HashMap<>(); // never iterated
  private final Map<String, Integer> servedPorts = new HashMap<>(); // never iterated

  /** None of its collections is iterated. */
  private static final class Program {
    final Map<String, ImageSpec> tags = new HashMap<>();
    final Set<String> repositories = new HashSet<>();
    final Set<String> ports = new HashSet<>();
    final Set<String> paths = new HashSet<>();
  }

  private Program program(String name) {
    return programs.computeIfAbsent(name, absent -> new Program());
  }

  /** Adds or replaces an image. Running containers keep the one that they started with. */
  public void publish(String program, String tag, ImageSpec spec) {
    program(program).tags.put(tag, spec);
  }

  /** Adds the image of a container that works, with the ports and paths that it uses. */
  public void learn(Container container, ImageSpec spec) {
    Program program = program(container.program());
    program.tags.put(container.tag(), spec);
    program.repositories.add(container.imageWithTag(""));
    program.ports.addAll(container.ports().values());
    for (Probe probe : container.probes()) {
      program.paths.add(probe.path());
      learnPort(container, probe.port());
    }
  }

  /** Adds a port, by number or by name, on which a container listens. */
  public void learnPort(Container container, String port) {
    if (container.portNumber(port).matches("[0-9]+")) {
      program(container.program()).ports.add(container.portNumber(port));
    }
  }

  /** Sets the port on which a program receives its requests. */
  public void serve(String program, int port) {
    servedPorts.put(program, port);
  }

  int servedPort(Container container) {
    return servedPorts.getOrDefault(container.program(), container.mainPort());
  }

  /** The image of a container, if it can be pulled. */
  public Optional<ImageSpec> find(Container container) {
    return Optional.ofNullable(programs.get(container.program()))
        .filter(
            each ->
                each.repositories.isEmpty()
                    || each.repositories.contains(container.imageWithTag("")))
        .map(each -> each.tags.get(container.tag()));
  }

  public boolean has(String program, String tag) {
    return programs.containsKey(program) && program(program).tags.containsKey(tag);
  }

  /** Whether a container listens on a port. Any number will do if none of its ports is known. */
  public boolean listens(Container container, String port) {
    Program program = programs.get(container.program());
    String number = container.portNumber(port);
    boolean isUnknown = program == null || program.ports.isEmpty();
    return isUnknown
        ? number.matches("[0-9]+")
        : program(container.program()).ports.contains(number);
  }

  /** Whether a container answers a health check at a path. */
  boolean answers(Container container, String path) {
    Program program = program(container.program());
    return USUAL_PATHS.contains(path)
        || program.repositories.isEmpty()
        || program.paths.contains(path);
  }
}

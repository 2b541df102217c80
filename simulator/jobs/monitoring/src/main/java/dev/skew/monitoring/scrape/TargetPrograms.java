package dev.skew.monitoring.scrape;

import dev.skew.monitoring.repository.ConfigFile;
import dev.skew.monitoring.repository.Container;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.monitoring.repository.Manifest;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Judges which program answers at a target. */
public final class TargetPrograms {
  /** These programs pass on the metrics of others, including {@code up}. */
  private static final Predicate<String> COLLECTOR =
      hasWord(
              "otel(col|collector|contribcol)?|opentelemetry|alloy|(grafana|vm).?agent|telegraf|netdata")
          // These are also ordinary words, so they count only as a whole name.
          .or(
              Pattern.compile("(?i)collector|federat(e|ion)|vector|fluent.?bit")
                  .asMatchPredicate());

  /** These serve the metrics that applications send them. */
  private static final Predicate<String> GATEWAY = hasWord("push.?gateway|statsd(exporter)?");

  /** These forward a scrape to any other program. */
  private static final Predicate<String> FORWARDER =
      hasWord("socat|s?tunnel|(exporter|metrics).?proxy|pushprox");

  /** Any exporter can answer at {@code /probe}, so its name counts for more than that path. */
  private static final Predicate<String> NAMED_EXPORTER =
      Pattern.compile("(?i)[a-z0-9][_-]exporter").asPredicate();

  private static final String BLACKBOX = "blackbox";

  private final Hosts hosts;
  private final IdentityHashMap<Target, Program> programs =
      new IdentityHashMap<>(); // never iterated

  /**
   * What the inputs say about a target.
   *
   * @param names the names of its job, host, path, images and workload
   * @param isOtherService whether it is a Compose service that is no exporter
   */
  public record Program(
      Role role, Optional<KnownExporter> exporter, List<String> names, boolean isOtherService) {
    public boolean isNamedAfter(MetricFamily family) {
      return names.stream().anyMatch(family::isNamedBy);
    }

    public boolean isRelay() {
      return role == Role.COLLECTOR || role == Role.RELAY;
    }
  }

  /** Whose metrics a target serves. */
  public enum Role {
    /** The metrics of a known exporter, or of another widely used program. */
    COMMON_PROGRAM,
    /** The metrics of other targets, with their {@code up}. */
    COLLECTOR,
    /** The metrics that others send to it, or that it fetches from them. */
    RELAY,
    /** The metrics of the kubelet itself. It serves those of containers at another path. */
    KUBELET,
    APPLICATION,
    /** The metrics of whatever else runs in the cluster. */
    UNSEEN
  }

  public TargetPrograms(Hosts hosts) {
    this.hosts = hosts;
  }

  public Optional<KnownExporter> identify(ScrapeConfig job, Target target) {
    return programAt(job, target).exporter;
  }

  public Program programAt(ScrapeConfig job, Target target) {
    return programs.computeIfAbsent(target, key -> describe(job, target));
  }

  private Program describe(ScrapeConfig job, Target target) {
    List<Container> containers = hosts.of(target);
    List<String> names = namesOf(job, target, containers);
    List<String> withJob = Stream.concat(names.stream(), Stream.of(job.name())).distinct().toList();
    if (federates(job)) {
      return new Program(Role.COLLECTOR, Optional.empty(), withJob, /* isOtherService= */ false);
    }
    if (isKubeletItself(job, target, names)) {
      return new Program(Role.KUBELET, Optional.empty(), List.of("kubelet"), false);
    }

    Optional<KnownExporter> exporter =
        names.stream().flatMap(name -> KnownExporter.named(name).stream()).findFirst();
    boolean isOtherService =
        !containers.isEmpty()
            && exporter.isEmpty()
            && containers.stream()
                .noneMatch(each -> each.hasOtherFiles() && each.name().contains("exporter"));
    Role role = exporter.isPresent() ? Role.COMMON_PROGRAM : roleOf(job, target, names);
    return new Program(role, exporter, withJob, isOtherService);
  }

  /**
   * The names that suggest a target's program, from the most reliable to the least. The name of a
   * job counts only without a container.
   */
  private static List<String> namesOf(ScrapeConfig job, Target target, List<Container> containers) {
    List<String> names = new ArrayList<>();
    // The image node is Node.js, although a job of that name is node_exporter's.
    containers.stream()
        .map(Container::program)
        .filter(name -> !name.equals("node"))
        .forEach(names::add);
    target.address().ifPresent(address -> names.add(address.host().split("\\.", -1)[0]));
    if (job.path().equals("/probe")) {
      if (names.stream().noneMatch(NAMED_EXPORTER) || isSetUpForBlackbox(job, target)) {
        names.add(BLACKBOX);
      }
    } else if (!job.path().endsWith("/prometheus")) {
      // The path of Spring Boot ends in the name of Prometheus.
      names.add(FileNames.last(job.path()));
    }
    if (containers.isEmpty()) {
      names.addAll(namesInCluster(job, target));
    }
    return names;
  }

  /**
   * Whether a target has the port of the blackbox exporter, or its job one of the usual modules.
   */
  public static boolean isSetUpForBlackbox(ScrapeConfig job, Target target) {
    return target.hasPortOf(KnownExporter.named(BLACKBOX).orElseThrow())
        || job.settings().stream()
            .flatMap(each -> each.texts("params", "module").stream())
            .anyMatch(module -> module.matches("(https?|tcp|icmp|dns|grpc)(_.*)?"));
  }

  private static boolean isKubeletItself(ScrapeConfig job, Target target, List<String> names) {
    boolean isKubelet =
        names.contains("kubelet")
            || (target.address().filter(each -> !each.host().startsWith("kubernetes")).isEmpty()
                && job.settings().filter(TargetPrograms::asksNodes).isPresent());
    return isKubelet
        && job.settings()
            .filter(each -> !each.mentions("cadvisor") && !each.mentions("/resource"))
            .isPresent();
  }

  private static boolean asksNodes(ConfigFile job) {
    return job.text("scheme").equals("https")
        && job.items("kubernetes_sd_configs").stream()
            .anyMatch(each -> each.text("role").equals("node"));
  }

  private static List<String> namesInCluster(ScrapeConfig job, Target target) {
    List<String> names = new ArrayList<>();
    names.add(FileNames.last(target.labels().value("job").orElse("")));
    names.add(job.name());
    target.workload().ifPresent(object -> names.add(object.name()));
    names.addAll(target.presumedNames());
    return names;
  }

  private static Role roleOf(ScrapeConfig job, Target target, List<String> names) {
    if (names.stream().anyMatch(COLLECTOR)) {
      return Role.COLLECTOR;
    }
    if (names.stream().anyMatch(GATEWAY.or(FORWARDER))) {
      return Role.RELAY;
    }
    if (target.workload().filter(Manifest::isGenerated).isPresent()
        || names.stream().anyMatch(MetricFamily::isCommonProgram)) {
      return Role.COMMON_PROGRAM;
    }
    boolean searchesCluster =
        job.settings().filter(each -> each.has("kubernetes_sd_configs")).isPresent();
    return isDiscovered(job, target) && searchesCluster ? Role.UNSEEN : Role.APPLICATION;
  }

  /** At this path, a Prometheus serves the series that it has stored. */
  private static boolean federates(ScrapeConfig job) {
    return job.path().matches("(.*/)?federate/?");
  }

  /** Finds {@code otel} in {@code shop-otel-1}, but not in {@code hotel}. */
  private static Predicate<String> hasWord(String alternatives) {
    return Pattern.compile("(?i)(?<![a-z])(" + alternatives + ")(?![a-z])").asPredicate();
  }

  /** Whether a target stands for all that a service discovery finds outside the files. */
  public static boolean isDiscovered(ScrapeConfig job, Target target) {
    return target.address().isEmpty()
        && target.workload().isEmpty()
        && target.presumedNames().isEmpty()
        && job.settings().filter(each -> each.has("static_configs")).isEmpty();
  }
}

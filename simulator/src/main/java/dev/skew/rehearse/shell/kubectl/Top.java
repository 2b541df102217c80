package dev.skew.rehearse.shell.kubectl;

import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.host.HostSpec;
import dev.skew.world.host.OperatingSystem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** {@code kubectl top}: the usage during the last second. */
record Top(Request request) {

  static final Options OPTIONS =
      Request.GLOBAL
          .values("--sort-by")
          .flags("--no-headers", "--containers")
          .unsupported("--sum --show-capacity");

  private static final String UNKNOWN = "<unknown>";

  private record Usage(Resource resource, long millicores, long bytes) {}

  Turn run(List<String> words) {
    Kind kind = words.isEmpty() ? null : Kind.named(words.get(0));
    String order = request.args().value("--sort-by", "");
    if ((kind != Kind.POD && kind != Kind.NODE) || !order.matches("|cpu|memory")) {
      throw KubectlException.error("expected kubectl top pod|node [NAME] [--sort-by=cpu|memory]");
    }
    List<Resource> found =
        request.find(words).all().stream()
            .filter(each -> request.hosts().named(each.name()).isPresent())
            .toList();
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        kind == Kind.POD
            ? podRow("POD", "NAME", "NAME", "CPU(cores)", "MEMORY(bytes)")
            : List.of("NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"));
    found.stream()
        .filter(this::isMeasured)
        .map(this::usage)
        .sorted(
            Comparator.comparingLong(
                each ->
                    order.isEmpty() ? 0 : order.equals("cpu") ? -each.millicores() : -each.bytes()))
        .forEach(each -> rows.add(row(each)));
    if (kind == Kind.NODE) {
      found.stream()
          .filter(each -> !isMeasured(each))
          .forEach(each -> rows.add(List.of(each.name(), UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN)));
    }
    if (rows.size() == 1) {
      throw KubectlException.error(
          found.isEmpty()
              ? "no matching resources found"
              : "Metrics not available for pod default/" + found.get(0).name());
    }
    return Turn.print(Get.table(rows, !request.args().has("--no-headers")));
  }

  private boolean isMeasured(Resource resource) {
    return resource.kind() == Kind.POD
        ? request.host(resource).server().isUp()
        : request.isPowered(resource);
  }

  private Usage usage(Resource resource) {
    OperatingSystem host = request.host(resource);
    boolean isPod = resource.kind() == Kind.POD;
    double cores =
        isPod
            ? host.activity().serverCpu()
            : Math.min(host.spec().cores(), host.activity().running());
    return new Usage(
        resource,
        (long) Math.ceil(cores * 1000),
        isPod
            ? host.server().usage().residentBytes()
            : host.spec().memoryBytes() - host.memory().availableBytes());
  }

  private List<String> row(Usage usage) {
    Resource resource = usage.resource();
    HostSpec spec = request.host(resource).spec();
    String cpu = usage.millicores() + "m";
    String memory = (usage.bytes() >> 20) + "Mi";
    return resource.kind() == Kind.POD
        ? podRow(resource.name(), request.machine(resource).role(), resource.name(), cpu, memory)
        : List.of(
            resource.name(),
            cpu,
            usage.millicores() / (10L * spec.cores()) + "%",
            memory,
            usage.bytes() * 100 / spec.memoryBytes() + "%");
  }

  /** With {@code --containers}, the pod and its container take the place of the name. */
  private List<String> podRow(
      String pod, String container, String name, String cpu, String memory) {
    return request.args().has("--containers")
        ? List.of(pod, container, cpu, memory)
        : List.of(name, cpu, memory);
  }
}

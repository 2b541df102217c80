package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.Rows.UNKNOWN;

import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.world.host.HostSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code kubectl top}: the recent usage of pods and nodes. */
record Top(Request request) {

  static final Options OPTIONS =
      Request.GLOBAL
          .values("--sort-by")
          .flags("--no-headers", "--containers")
          .unsupported("--sum --show-capacity");

  /**
   * @param container empty for a whole pod or node
   */
  private record Usage(Resource resource, String container, Resources used) {}

  Turn run(List<String> words) {
    Kind kind = words.isEmpty() ? null : request.kind(words.get(0));
    String order = request.args().value("--sort-by", "");
    if ((kind != Kind.POD && kind != Kind.NODE) || !order.matches("|cpu|memory")) {
      throw KubectlException.error("expected kubectl top pod|node [NAME] [--sort-by=cpu|memory]");
    }
    List<Resource> found =
        request.find(words).all().stream()
            .filter(each -> kind == Kind.NODE || !each.text("spec.nodeName").isEmpty())
            .toList();
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        kind == Kind.POD
            ? podRow(
                "NAMESPACE",
                request.args().has("--containers") ? "POD" : "NAME",
                "NAME",
                "CPU(cores)",
                "MEMORY(bytes)")
            : List.of("NAME", "CPU(cores)", "CPU(%)", "MEMORY(bytes)", "MEMORY(%)"));
    found.stream()
        .flatMap(each -> kind == Kind.POD ? ofPod(each) : ofNode(each).stream())
        .sorted(Comparator.comparingLong(each -> sortKey(order, each)))
        .forEach(each -> rows.add(row(each)));
    if (kind == Kind.NODE) {
      found.stream()
          .filter(each -> ofNode(each).isEmpty())
          .forEach(each -> rows.add(List.of(each.name(), UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN)));
    }
    if (rows.size() == 1) {
      throw KubectlException.error(
          found.isEmpty()
              ? "no matching resources found"
              : "Metrics not available for pod "
                  + found.get(0).namespace()
                  + "/"
                  + found.get(0).name());
    }
    return Turn.print(Get.table(rows, !request.args().has("--no-headers")));
  }

  private static long sortKey(String order, Usage entry) {
    if (order.isEmpty()) {
      return 0;
    }
    return order.equals("cpu") ? -entry.used().milliCpu() : -entry.used().memoryBytes();
  }

  private Stream<Usage> ofPod(Resource pod) {
    Map<String, Resources> used = request.view().usage(pod);
    return request.args().has("--containers")
        ? used.entrySet().stream().map(each -> new Usage(pod, each.getKey(), each.getValue()))
        : used.values().stream()
            .reduce(Resources::plus)
            .map(sum -> new Usage(pod, "", sum))
            .stream();
  }

  private Optional<Usage> ofNode(Resource node) {
    return request.view().nodeUsage(node).map(used -> new Usage(node, "", used));
  }

  private List<String> row(Usage usage) {
    Resource resource = usage.resource();
    Resources used = usage.used();
    String cpu = used.milliCpu() + "m";
    String memory = (used.memoryBytes() >> 20) + "Mi";
    if (resource.kind() == Kind.POD) {
      return podRow(resource.namespace(), resource.name(), usage.container(), cpu, memory);
    }
    HostSpec spec = request.view().host(resource).spec();
    return List.of(
        resource.name(),
        cpu,
        used.milliCpu() / (10L * spec.cores()) + "%",
        memory,
        used.memoryBytes() * 100 / spec.memoryBytes() + "%");
  }

  private List<String> podRow(
      String namespace, String pod, String container, String cpu, String memory) {
    List<String> row = new ArrayList<>(List.of(pod, cpu, memory));
    if (request.args().has("--containers")) {
      row.add(1, container);
    }
    if (request.args().has("-A")) {
      row.add(0, namespace);
    }
    return row;
  }
}

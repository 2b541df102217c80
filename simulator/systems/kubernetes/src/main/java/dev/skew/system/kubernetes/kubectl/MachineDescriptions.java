package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.monitor.KubernetesApi;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** The text of {@code kubectl describe} for machines that appear as pods. */
record MachineDescriptions(Request request) {

  String text(Resource resource) {
    String body =
        switch (resource.kind()) {
          case POD -> pod(resource);
          case NODE -> node(resource);
          case DEPLOYMENT, STATEFUL_SET -> workload(resource);
          case JOB,
              CRON_JOB,
              DAEMON_SET,
              AUTOSCALER,
              DISRUPTION_BUDGET,
              QUOTA,
              INGRESS,
              CONFIG_MAP,
              SECRET ->
              "";
          case SERVICE ->
              line("Selector", resource.cells().get(6))
                  + line("Type", resource.text("spec.type"))
                  + line("IP", resource.text("spec.clusterIP"))
                  + line("Endpoints", endpoints(resource).cells().get(1));
          case ENDPOINTS ->
              line("Addresses", resource.text("subsets[*].addresses[*].ip"))
                  + line("NotReadyAddresses", resource.text("subsets[*].notReadyAddresses[*].ip"));
          case REPLICA_SET ->
              line(
                      "Replicas",
                      resource.render("{.status.replicas} current / {.spec.replicas} desired"))
                  + line("Image", resource.cells().get(5));
          case VOLUME ->
              line("Status", resource.text("status.phase"))
                  + line("Claim", resource.cells().get(4))
                  + line("Capacity", resource.text("spec.capacity.storage"))
                  + line("Path", resource.text("spec.local.path"));
          case CLAIM, NAMESPACE -> line("Status", resource.cells().get(1));
          case EVENT ->
              line("Reason", resource.text("reason")) + line("Message", resource.text("message"));
        };
    return line("Name", resource.name())
        + (resource.kind().isNamespaced() ? line("Namespace", KubernetesApi.NAMESPACE) : "")
        + line("Labels", resource.labelText("\n" + " ".repeat(20)))
        + line("CreationTimestamp", resource.text("metadata.creationTimestamp"))
        + body
        + events(resource);
  }

  private Resource endpoints(Resource service) {
    return request.find(List.of("endpoints", service.name())).all().get(0);
  }

  private static String line(String name, String value) {
    return "%-19s %s\n".formatted(name + ":", value.isEmpty() ? "<none>" : value);
  }

  private static String pod(Resource pod) {
    String status = ".status.containerStatuses[0]";
    String container =
        line("Image", pod.text(status + ".image"))
            + state("State", pod, status + ".state")
            + state("Last State", pod, status + ".lastState")
            + line("Ready", pod.text(".status.conditions[0].status"))
            + line("Restart Count", pod.text(status + ".restartCount"))
            + environment(pod, ".spec");
    return line("Node", pod.name() + "/" + pod.text("status.hostIP"))
        + line(
            "Status",
            pod.text("metadata.deletionTimestamp").isEmpty()
                ? pod.text("status.phase")
                : "Terminating")
        + line("IP", pod.text("status.podIP"))
        + "Containers:\n  "
        + pod.text(status + ".name")
        + ":\n"
        + container.indent(4)
        + conditions(pod, "Type", "Status");
  }

  private static String state(String title, Resource pod, String path) {
    for (String state : List.of("Running", "Waiting", "Terminated")) {
      String at = path + "." + state.toLowerCase(Locale.ROOT);
      if (!pod.text(at).isEmpty()) {
        return line(title, state)
            + optional("  Started", pod.text(at + ".startedAt"))
            + optional("  Reason", pod.text(at + ".reason"))
            + optional("  Exit Code", pod.text(at + ".exitCode"));
      }
    }
    return "";
  }

  private static String optional(String name, String value) {
    return value.isEmpty() ? "" : line(name, value);
  }

  private static String environment(Resource resource, String spec) {
    String variables =
        resource.render("{range " + spec + ".containers[0].env[*]}  {.name}:  {.value}\n{end}");
    return variables.isEmpty() ? line("Environment", "") : "Environment:\n" + variables;
  }

  private static String node(Resource node) {
    String taints = node.render("{range .spec.taints[*]}{.key}:{.effect}\n{end}");
    return line("Roles", node.cells().get(2))
        + line("Taints", taints.strip().replace("\n", "\n" + " ".repeat(20)))
        + line("Unschedulable", String.valueOf(!node.text("spec.unschedulable").isEmpty()))
        + conditions(node, "Type", "Status", "Reason")
        + node.render("Addresses:\n{range .status.addresses[*]}  {.type}:  {.address}\n{end}")
        + amounts("Capacity", node)
        + amounts("Allocatable", node);
  }

  private static String amounts(String title, Resource node) {
    return node.render(
        title
            + ":\n{range .status."
            + title.toLowerCase(Locale.ROOT)
            + "}  cpu:     {.cpu}\n  memory:  {.memory}\n  pods:    {.pods}\n{end}");
  }

  private static String workload(Resource workload) {
    String spec = ".spec.template.spec";
    String replicas =
        workload.render(
            "{.spec.replicas} desired | {.status.updatedReplicas} updated | {.status.replicas} total | {.status.availableReplicas} available");
    return line("Selector", "app.kubernetes.io/name=" + workload.name())
        + line("Replicas", replicas)
        + "Pod Template:\n  Containers:\n   "
        + workload.text(spec + ".containers[0].name")
        + ":\n"
        + (line("Image", workload.text(spec + ".containers[0].image"))
                + environment(workload, spec))
            .indent(4)
        + conditions(workload, "Type", "Status");
  }

  private static String conditions(Resource resource, String... fields) {
    List<String> paths =
        Stream.of(fields).map(field -> "{." + field.toLowerCase(Locale.ROOT) + "}").toList();
    List<List<String>> rows =
        JsonPath.select(".status.conditions[*]", resource.body()).stream()
            .map(each -> paths.stream().map(path -> JsonPath.render(path, each)).toList())
            .toList();
    return rows.isEmpty() ? "" : section("Conditions", List.of(fields), rows);
  }

  private String events(Resource resource) {
    String object = resource.kind().singular() + "/" + resource.name();
    List<List<String>> rows =
        request.list(Kind.EVENT).stream()
            .map(Resource::cells)
            .filter(each -> each.contains(object))
            .map(each -> List.of(each.get(1), each.get(2), each.get(0), each.get(4)))
            .toList();
    return rows.isEmpty()
        ? line("Events", "")
        : section("Events", List.of("Type", "Reason", "Age", "Message"), rows);
  }

  private static String section(String title, List<String> header, List<List<String>> rows) {
    List<List<String>> all =
        new ArrayList<>(
            List.of(header, header.stream().map(each -> "-".repeat(each.length())).toList()));
    all.addAll(rows);
    return title + ":\n" + Get.table(all, true).indent(2);
  }
}

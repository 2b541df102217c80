package dev.skew.system.kubernetes.kubectl;

import static dev.skew.system.kubernetes.kubectl.Resource.NONE;

import dev.skew.kernel.SimTime;
import dev.skew.system.kubernetes.api.Condition;
import dev.skew.system.kubernetes.api.Constraints;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.ContainerStatus;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.PodSpec;
import dev.skew.system.kubernetes.api.Probe;
import dev.skew.system.kubernetes.api.Quantity;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Template;
import dev.skew.system.kubernetes.api.Trees;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes pods and pod templates. */
record PodDescription(Sheet sheet, Times times) {

  void pod(Pod pod, Resource resource) {
    Pod.Status status = pod.status();
    sheet.field(
        "Node", pod.node().isEmpty() ? NONE : pod.node() + "/" + resource.text("status.hostIP"));
    status
        .sandbox()
        .ifPresent(each -> sheet.field("Start Time", times.longTime(each.startNanos())));
    Descriptions.metadata(sheet, pod);
    if (pod.isTerminating() && !pod.hasEnded()) {
      long overdueNanos = times.premises().nowNanos() - pod.deletionNanos().getAsLong();
      sheet.field(
          "Status",
          "Terminating (lasts "
              + (overdueNanos < 0 ? "<invalid>" : Times.duration(overdueNanos))
              + ")");
    } else {
      sheet.field("Status", status.phase().label());
    }
    sheet
        .optional("Reason", status.reason())
        .optional("Message", status.message())
        .field("IP", Rows.ip(pod));
    Descriptions.owner(sheet, pod);
    Object spec = pod.manifest().get("spec");
    containers("", spec, pod.spec(), name -> status(pod, name));
    if (!pod.conditions().isEmpty()) {
      sheet.row("Conditions:").row("  Type", "Status");
      pod.conditions().forEach(each -> sheet.row("  " + each.type() + " ", each.status().label()));
    }
    volumes("", spec);
    sheet.field("QoS Class", pod.spec().qosClass().label());
    placement("", pod.spec(), pod.spec().constraints().tolerations());
  }

  void template(Template template) {
    Object spec = template.tree().get("spec");
    sheet.row("Pod Template:").list("  Labels", template.labels().entrySet());
    if (!template.annotations().isEmpty()) {
      sheet.list("  Annotations", Descriptions.annotations(template.annotations()));
    }
    containers("  ", spec, template.spec(), name -> {});
    volumes("  ", spec);
    placement(
        "  ",
        template.spec(),
        template.spec().constraints().tolerations().subList(0, items(spec, "tolerations").size()));
  }

  private static List<?> items(@Nullable Object tree, String key) {
    return Trees.get(tree, key) instanceof List<?> list ? list : List.of();
  }

  /**
   * @param status describes the state of the container of a name
   */
  private void containers(
      String margin, @Nullable Object tree, PodSpec spec, Consumer<String> status) {
    sheet.row(margin + "Containers:");
    for (int i = 0; i < spec.containers().size(); i++) {
      Container container = spec.containers().get(i);
      Object fields = items(tree, "containers").get(i);
      sheet
          .row((margin.isEmpty() ? "  " : "   ") + container.name() + ":")
          .field("    Image", container.image());
      ports(items(fields, "ports"));
      words("Command", items(fields, "command"));
      words("Args", items(fields, "args"));
      status.accept(container.name());
      amounts("Limits", container.limits());
      amounts(
          "Requests",
          margin.isEmpty() || Trees.get(fields, "resources", "requests") != null
              ? container.requests()
              : Resources.NONE);
      container
          .livenessProbe()
          .ifPresent(each -> probe("Liveness", each, Trees.get(fields, "livenessProbe")));
      container
          .readinessProbe()
          .ifPresent(each -> probe("Readiness", each, Trees.get(fields, "readinessProbe")));
      container
          .startupProbe()
          .ifPresent(each -> probe("Startup", each, Trees.get(fields, "startupProbe")));
      environment(container.variables());
      sheet.section("    Mounts", items(fields, "volumeMounts").isEmpty());
      for (Object mount : items(fields, "volumeMounts")) {
        String mode = Boolean.TRUE.equals(Trees.get(mount, "readOnly")) ? "ro" : "rw";
        sheet.row(JsonPath.render("      {.mountPath} from {.name} (" + mode + ")", mount));
      }
    }
  }

  private void ports(List<?> ports) {
    String name = ports.size() > 1 ? "Ports" : "Port";
    for (String template : List.of("{.containerPort}/{.protocol}", "0/{.protocol}")) {
      String text =
          ports.stream()
              .map(
                  port ->
                      JsonPath.render(
                          template + (Trees.get(port, "name") == null ? "" : " ({.name})"), port))
              .collect(Collectors.joining(", "));
      sheet.field((template.startsWith("0") ? "    Host " : "    ") + name, Rows.orNone(text));
    }
  }

  private void words(String name, List<?> words) {
    if (!words.isEmpty()) {
      sheet.row("    " + name + ":");
      words.stream()
          .flatMap(word -> word.toString().lines())
          .forEach(line -> sheet.row("      " + line));
    }
  }

  private void status(Pod pod, String container) {
    for (ContainerStatus status : pod.status().containers()) {
      if (status.name().equals(container)) {
        state("State", status.state());
        status.lastTermination().ifPresent(each -> state("Last State", each));
        sheet
            .field("    Ready", Condition.Status.of(status.isReady() && !Rows.isLost(pod)).label())
            .field("    Restart Count", status.restarts());
      }
    }
  }

  private void state(String name, ContainerStatus.State state) {
    sheet.field("    " + name, state.getClass().getSimpleName());
    if (state instanceof ContainerStatus.Waiting waiting) {
      sheet.field("      Reason", waiting.reason());
    } else if (state instanceof ContainerStatus.Running running) {
      sheet.field("      Started", times.longTime(running.startedNanos()));
    } else if (state instanceof ContainerStatus.Terminated end) {
      sheet.field("      Reason", end.reason()).field("      Exit Code", end.exitCode());
      sheet
          .field("      Started", times.longTime(end.startedNanos()))
          .field("      Finished", times.longTime(end.finishedNanos()));
    }
  }

  private void amounts(String name, Resources amounts) {
    if (!amounts.equals(Resources.NONE)) {
      sheet
          .row("    " + name + ":")
          .optional("      cpu", amounts.milliCpu() == 0 ? "" : Quantity.cpu(amounts.milliCpu()))
          .optional(
              "      memory",
              amounts.memoryBytes() == 0 ? "" : Quantity.bytes(amounts.memoryBytes()));
    }
  }

  private void probe(String name, Probe probe, @Nullable Object fields) {
    String handler;
    if (probe.port().isEmpty()) {
      handler =
          "exec ["
              + items(Trees.get(fields, "exec"), "command").stream()
                  .map(Object::toString)
                  .collect(Collectors.joining(" "))
              + "]";
    } else if (probe.path().isEmpty()) {
      handler = (Trees.get(fields, "grpc") == null ? "tcp-socket :" : "grpc <pod>:") + probe.port();
    } else {
      String scheme =
          String.valueOf(Trees.get(fields, "httpGet", "scheme")).toLowerCase(Locale.ROOT);
      handler = "http-get " + scheme + "://:" + probe.port() + probe.path();
    }
    sheet.field(
        "    " + name,
        "%s delay=%ds timeout=%ds period=%ds #success=%d #failure=%d"
            .formatted(
                handler,
                probe.initialDelayNanos() / SimTime.SECOND,
                probe.timeoutNanos() / SimTime.SECOND,
                probe.periodNanos() / SimTime.SECOND,
                probe.successThreshold(),
                probe.failureThreshold()));
  }

  private void environment(List<Container.Variable> variables) {
    Map<Boolean, List<Container.Variable>> byWhole =
        variables.stream()
            .collect(
                Collectors.partitioningBy(
                    each -> each.source().isPresent() && each.value().isEmpty()));
    List<Container.Variable> whole = byWhole.getOrDefault(true, List.of());
    List<Container.Variable> single = byWhole.getOrDefault(false, List.of());
    if (!whole.isEmpty()) {
      sheet.row("    Environment Variables from:");
    }
    for (Container.Variable each : whole) {
      Container.Reference source = each.source().orElseThrow();
      String prefix = each.name().isEmpty() ? "" : " with prefix '" + each.name() + "'";
      sheet.row(
          "      " + source.name(),
          source.kind().title() + prefix,
          "Optional: " + source.isOptional());
    }
    sheet.section("    Environment", single.isEmpty());
    for (Container.Variable each : single) {
      sheet.field(
          "      " + each.name(),
          each.source()
              .map(
                  source ->
                      "<set to the key '%s' %s '%s'>\tOptional: %s"
                          .formatted(
                              each.value(),
                              source.kind() == ObjectKind.SECRET ? "in secret" : "of config map",
                              source.name(),
                              source.isOptional()))
              .orElse(each.value().replace("\n", "\n\t")));
    }
  }

  private void volumes(String margin, @Nullable Object spec) {
    sheet.section(margin + "Volumes", items(spec, "volumes").isEmpty());
    for (Object volume : items(spec, "volumes")) {
      Map<String, Object> fields = Trees.copy(volume);
      sheet.row((margin.isEmpty() ? "  " : "   ") + fields.remove("name") + ":");
      fields.forEach(
          (type, source) -> {
            sheet.field("    Type", capitalized(type));
            Trees.copy(source)
                .forEach(
                    (key, value) ->
                        sheet.field("    " + capitalized(key), Documents.inline(value)));
          });
    }
  }

  private static String capitalized(String word) {
    return word.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }

  private void placement(String margin, PodSpec spec, List<Constraints.Toleration> tolerations) {
    sheet.list(margin + "Node-Selectors", spec.constraints().nodeSelector().requirements());
    sheet.list(
        margin + "Tolerations", tolerations.stream().map(PodDescription::toleration).toList());
  }

  private static String toleration(Constraints.Toleration each) {
    String value = each.value().map(text -> text.isEmpty() ? "" : "=" + text).orElse("");
    String effect = each.effect().isEmpty() ? "" : ":" + each.effect();
    String time =
        each.nanos().isPresent() ? " for " + each.nanos().getAsLong() / SimTime.SECOND + "s" : "";
    return (each.key() + value + effect + (each.value().isEmpty() ? " op=Exists" : "") + time)
        .strip();
  }
}

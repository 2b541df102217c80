package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.compose.Entries;
import dev.skew.rehearse.init.Notes;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.Shorthand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Drafts the pod template of a workload from a fixed list of fields. Commands, images, labels and
 * annotations are not copied, because they can contain secrets.
 */
final class PodDraft {

  static final List<String> PROBES = List.of("startupProbe", "readinessProbe", "livenessProbe");

  private static final String[] TIMING = {
    "initialDelaySeconds", "periodSeconds", "timeoutSeconds", "successThreshold", "failureThreshold"
  };
  private static final List<String> LEFT_OUT =
      List.of(
          "initContainers",
          "affinity",
          "nodeSelector",
          "tolerations",
          "topologySpreadConstraints",
          "priorityClassName");
  private static final Pattern SLEEP = Pattern.compile("\\bsleep ([0-9]{1,5})\\b");

  private final Source workload;
  private final ReferencedObjects referenced;
  private final Notes notes;

  /** What each program uses, in the order of the containers. */
  private final Map<String, Amounts> programs = new LinkedHashMap<>();

  PodDraft(Source workload, ReferencedObjects referenced, Notes notes) {
    this.workload = workload;
    this.referenced = referenced;
    this.notes = notes;
  }

  Map<String, Amounts> programs() {
    return programs;
  }

  /**
   * The template.
   *
   * @param program what the first container runs
   * @param addresses the variables of that container whose values can be copied
   * @param zones the zones of the cluster; empty for a single one
   */
  Map<String, Object> template(String program, Map<String, String> addresses, List<String> zones) {
    Map<String, Object> placement = new ZoneRules(workload).fields(zones);
    YamlValue pod = workload.template();
    for (String field : LEFT_OUT) {
      YamlValue value = pod.at("spec", field);
      if (value != null
          && !(value.textAt().isEmpty()
              && value.itemsAt().isEmpty()
              && value.peekEntries().isEmpty())) {
        notes.omit(
            placement.isEmpty()
                ? "These fields of pods"
                : "These fields of pods, except for their own zones",
            field);
      }
    }
    List<Object> containers = new ArrayList<>();
    for (YamlValue each : workload.containers()) {
      containers.add(
          containers.isEmpty()
              ? container(each, program, addresses)
              : container(each, program + "." + containers.size(), Map.of()));
    }
    List<Object> volumes = new ArrayList<>();
    for (YamlValue volume : pod.itemsAt("spec", "volumes")) {
      String claim = volume.textAt("persistentVolumeClaim", "claimName");
      if (!claim.isEmpty()) {
        referenced.claim(workload, claim);
        volumes.add(
            Entries.of(
                "name", volume.textAt("name"),
                "persistentVolumeClaim", Entries.of("claimName", claim)));
      }
    }
    Map<String, Object> spec = copy(pod.at("spec"), "terminationGracePeriodSeconds");
    if (workload.kind().equals("CronJob")) {
      spec.putAll(copy(pod.at("spec"), "restartPolicy"));
    }
    spec.putAll(placement);
    spec.putAll(Entries.of("containers", containers, "volumes", volumes));
    return Entries.of("spec", spec);
  }

  private Map<String, Object> container(
      YamlValue given, String program, Map<String, String> addresses) {
    programs.put(program, Amounts.of(given));
    String name = given.textAt("name");
    Map<String, Object> container =
        Entries.of(
            "name", name,
            "image", name.equals(program) ? null : Shorthand.imageOf(program),
            "ports",
                given.itemsAt("ports").stream()
                    .map(each -> copy(each, "name", "containerPort"))
                    .toList(),
            "env", referenced.variables(workload, given, addresses),
            "resources",
                Entries.ifAny(
                    "requests", amounts(given, "requests"), "limits", amounts(given, "limits")),
            "lifecycle", lifecycle(given));
    for (String key : PROBES) {
      YamlValue probe = given.at(key);
      if (probe != null && !probe.peekEntries().isEmpty()) {
        container.put(key, probe(probe));
      }
    }
    return container;
  }

  private static @Nullable Object amounts(YamlValue container, String bound) {
    Map<String, Object> amounts = copy(container.at("resources", bound), "cpu", "memory");
    return amounts.isEmpty() ? null : amounts;
  }

  /** Only the pause of a hook is simulated. */
  private static @Nullable Object lifecycle(YamlValue container) {
    String command =
        container.itemsAt("lifecycle", "preStop", "exec", "command").stream()
            .map(YamlValue::textAt)
            .collect(Collectors.joining(" "));
    Matcher sleep =
        SLEEP.matcher(
            command + " sleep " + container.textAt("lifecycle", "preStop", "sleep", "seconds"));
    return sleep.find()
        ? Trees.nest(List.of("preStop", "sleep", "seconds"), Long.valueOf(sleep.group(1)))
        : null;
  }

  private static Map<String, Object> probe(YamlValue given) {
    Map<String, Object> probe = Entries.of();
    if (given.at("httpGet") != null) {
      Map<String, Object> request =
          Entries.of("path", given.textAt("httpGet", "path").replaceFirst("(?s)[?#;].*", ""));
      request.putAll(copy(given.at("httpGet"), "port"));
      probe.put("httpGet", request);
    } else if (given.at("tcpSocket") != null || given.at("grpc") != null) {
      String handler = given.at("grpc") == null ? "tcpSocket" : "grpc";
      probe.put(handler, copy(given.at(handler), "port"));
    } else {
      probe.put("exec", Entries.of("command", List.of("healthcheck")));
    }
    probe.putAll(copy(given, TIMING));
    probe.values().removeIf(Long.valueOf(0)::equals); // which stands for the default
    return probe;
  }

  /** The single values that a map has under these keys. */
  static Map<String, Object> copy(@Nullable YamlValue map, String... keys) {
    Map<String, Object> copy = Entries.of();
    for (String key : keys) {
      String text = map == null ? "" : map.textAt(key);
      if (text.matches("0|[1-9]\\d{0,17}")) {
        copy.put(key, Long.valueOf(text));
      } else if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
        copy.put(key, Boolean.valueOf(text));
      } else if (!text.isEmpty()) {
        copy.put(key, text);
      }
    }
    return copy;
  }
}

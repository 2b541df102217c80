package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.syntax.Glob;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ConfigData;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.PodSpec;
import dev.skew.system.kubernetes.api.Service;
import dev.skew.system.kubernetes.api.Templated;
import dev.skew.system.kubernetes.api.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code kubectl set} on a simulated cluster. */
record SetCommands(ApiClient client) {

  static final Options OPTIONS =
      ApiClient.OPTIONS
          .values(
              "-c --containers",
              "-e --env",
              "--from",
              "--keys",
              "--prefix",
              "--limits",
              "--requests")
          .flags("--list", "--overwrite")
          .unsupported("--resolve");

  private static final List<String> COMMANDS = List.of("image", "env", "resources", "selector");

  Turn run(List<String> words) {
    String command = Request.subcommand("set", words, COMMANDS, "serviceaccount|sa|subject");
    List<String> changes =
        Stream.concat(
                words.stream().filter(Request::isAssignment),
                request().args().values("-e").stream())
            .toList();
    List<Resource> targets =
        request()
            .targets(words.stream().skip(1).filter(word -> !Request.isAssignment(word)).toList());
    return Request.each(
        targets,
        target ->
            switch (command) {
              case "image" -> image(client.object(target), changes);
              case "env" -> environment(client.object(target), changes);
              case "resources" -> resources(client.object(target));
              default -> selector(client.object(target), changes);
            });
  }

  private static List<Container> containers(ApiObject<?> object, String glob) {
    if (!(object instanceof Templated) && !(object instanceof Pod)) {
      throw KubectlException.error("expected a workload, got " + ApiClient.reference(object.key()));
    }
    PodSpec spec =
        object instanceof Templated workload ? workload.template().spec() : ((Pod) object).spec();
    Glob names = new Glob(Glob.escape(glob).replace("\\*", "*")); // its only wildcard
    List<Container> found =
        spec.containers().stream().filter(each -> names.matches(each.name())).toList();
    if (found.isEmpty()) {
      throw KubectlException.error("unable to find container named \"" + glob + "\"");
    }
    return found;
  }

  private List<Container> selected(ApiObject<?> object) {
    return containers(object, request().args().value("-c", "*"));
  }

  private Turn change(ApiObject<?> object, List<Map<String, Object>> containers, String verb) {
    Map<String, Object> patch = Trees.nest(List.of("spec", "containers"), containers);
    List<String> path = object.key().kind().templatePath();
    return client.patch(object, path.isEmpty() ? patch : Trees.nest(path, patch), verb, "");
  }

  private Turn changeSelected(ApiObject<?> object, String field, Object value, String verb) {
    return change(
        object,
        selected(object).stream()
            .map(each -> Trees.map("name", each.name(), field, value))
            .toList(),
        verb);
  }

  private Turn image(ApiObject<?> object, List<String> changes) {
    if (changes.isEmpty() || !changes.stream().allMatch(each -> each.contains("="))) {
      throw KubectlException.error("at least one image update is required, as CONTAINER=IMAGE");
    }
    List<Map<String, Object>> items = new ArrayList<>();
    for (String change : changes) {
      String[] parts = change.split("=", 2);
      containers(object, parts[0])
          .forEach(each -> items.add(Trees.map("name", each.name(), "image", parts[1])));
    }
    return change(object, items, "image updated");
  }

  private Turn environment(ApiObject<?> object, List<String> changes) {
    List<Map<String, Object>> items = new ArrayList<>();
    request().args().value("--from").ifPresent(source -> items.addAll(references(source)));
    changes.forEach(change -> items.add(variable(change)));
    if (request().args().has("--list") != items.isEmpty()) {
      throw KubectlException.error(
          "either --list or at least one environment variable must be provided");
    }
    if (items.isEmpty()) {
      return Turn.print(
          selected(object).stream().map(each -> list(object, each)).collect(Collectors.joining()));
    }
    for (Container.Variable old :
        selected(object).stream().flatMap(each -> each.variables().stream()).toList()) {
      if (request().args().isOff("--overwrite")
          && items.stream()
              .anyMatch(
                  item ->
                      old.name().equals(item.get("name"))
                          && item.containsKey("value")
                          && !old.value().equals(item.get("value")))) {
        throw KubectlException.error(
            "'%s' already has a value (%s), and --overwrite is false"
                .formatted(old.name(), old.value()));
      }
    }
    return changeSelected(object, "env", items, "env updated");
  }

  private Map<String, Object> variable(String change) {
    String[] parts = change.split("=", 2);
    if (!change.matches("(?s)[\\w.-]+(-|=.*)")) {
      throw KubectlException.error(
          "invalid environment variable \"" + change + "\"; expected NAME=VALUE or NAME-");
    }
    return parts.length == 1
        ? Trees.map("name", change.substring(0, change.length() - 1), "$patch", "delete")
        : Trees.map(
            "name",
            request().args().value("--prefix", "") + parts[0],
            "value",
            parts[1],
            "valueFrom",
            YamlData.Null.VALUE);
  }

  /** A variable for each key of a config map or a secret. */
  private List<Map<String, Object>> references(String source) {
    if (!(client.object(request().targets(List.of(source)).get(0)) instanceof ConfigData data)) {
      throw KubectlException.error("--from must be configmap/NAME or secret/NAME");
    }
    List<String> keys =
        request().args().values("--keys").stream()
            .flatMap(each -> Stream.of(each.split(",", -1)))
            .toList();
    String field = data.key().kind() == ObjectKind.SECRET ? "secretKeyRef" : "configMapKeyRef";
    return data.spec().keySet().stream()
        .filter(key -> keys.isEmpty() || keys.contains(key))
        .map(
            key ->
                Trees.map(
                    "name",
                    request().args().value("--prefix", "")
                        + key.toUpperCase(Locale.ROOT).replaceAll("\\W", "_"),
                    "value",
                    YamlData.Null.VALUE,
                    "valueFrom",
                    Trees.map(
                        "$patch", "replace", field, Trees.map("name", data.name(), "key", key))))
        .toList();
  }

  private static String list(ApiObject<?> object, Container container) {
    StringBuilder text =
        new StringBuilder(
            "# %s %s, container %s\n"
                .formatted(object.key().kind().title(), object.name(), container.name()));
    for (Container.Variable each : container.variables()) {
      if (each.source().isEmpty()) {
        text.append(each.name() + "=" + each.value() + "\n");
      } else if (!each.value().isEmpty()) {
        Container.Reference source = each.source().get();
        text.append(
            "# %s from %s %s, key %s\n"
                .formatted(each.name(), source.kind().singular(), source.name(), each.value()));
      }
    }
    return text.toString();
  }

  private Turn resources(ApiObject<?> object) {
    Map<String, Object> amounts = new TreeMap<>();
    for (String field : List.of("limits", "requests")) {
      request()
          .args()
          .value("--" + field)
          .ifPresent(text -> amounts.put(field, pairs(List.of(text))));
    }
    if (amounts.isEmpty()) {
      throw KubectlException.error(
          "you must specify an update to requests or limits (in the form of --requests/--limits)");
    }
    return changeSelected(object, "resources", amounts, "resource requirements updated");
  }

  private Turn selector(ApiObject<?> object, List<String> changes) {
    if (!(object instanceof Service) || changes.isEmpty()) {
      throw KubectlException.error(
          "expected kubectl set selector service NAME KEY=VALUE[,KEY=VALUE]");
    }
    Map<String, Object> labels = pairs(changes);
    labels.put("$patch", "replace");
    return client.patch(
        object,
        Trees.nest(List.of("spec", "selector"), labels),
        "selector updated",
        "selector updated");
  }

  private static Map<String, Object> pairs(List<String> lists) {
    Map<String, Object> pairs = new TreeMap<>();
    for (String pair : String.join(",", lists).split(",", -1)) {
      String[] parts = pair.split("=", -1);
      if (parts.length != 2 || parts[0].isEmpty()) {
        throw KubectlException.error("invalid argument \"" + pair + "\"; expected NAME=VALUE");
      }
      pairs.put(parts[0], parts[1]);
    }
    return pairs;
  }

  private Request request() {
    return client.request();
  }
}

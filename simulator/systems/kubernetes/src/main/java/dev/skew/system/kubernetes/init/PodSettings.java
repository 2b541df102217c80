package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.init.SourceLine;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the configuration of a workload's containers, in which its dependencies are named. */
final class PodSettings {

  private static final int MAX_EXPANSIONS = 20;
  private static final int MAX_EXPANDED_LENGTH = 1_000;
  private static final Pattern REFERENCE = Pattern.compile("\\$[({](\\w++)[)}]");

  private final Source workload;
  private final Sources sources;
  private final Notes notes;
  private final List<Setting> settings = new ArrayList<>();

  private PodSettings(Source workload, Sources sources, Notes notes) {
    this.workload = workload;
    this.sources = sources;
    this.notes = notes;
  }

  /** Init containers count too, because they often wait for a dependency. */
  static List<Setting> of(Source workload, Sources sources, Notes notes) {
    PodSettings pod = new PodSettings(workload, sources, notes);
    workload.containers().forEach(pod::addContainer);
    workload.template().itemsAt("spec", "initContainers").forEach(pod::addContainer);
    for (YamlValue volume : workload.template().itemsAt("spec", "volumes")) {
      String name = volume.textAt("name");
      pod.addFiles(name, volume);
      volume.itemsAt("projected", "sources").forEach(each -> pod.addFiles(name, each));
    }
    return pod.settings;
  }

  private void addContainer(YamlValue container) {
    Map<String, Setting> variables = new LinkedHashMap<>();
    for (YamlValue from : container.itemsAt("envFrom")) {
      boolean isSecret = from.at("secretRef") != null;
      String name = from.textAt(isSecret ? "secretRef" : "configMapRef", "name");
      Optional<Source> source = sources.find(kind(isSecret), name, workload);
      if (source.isEmpty()) {
        notes.omit("Missing objects, whose addresses are unknown", kind(isSecret) + " " + name);
        settings.add(new Setting("", name, Setting.Origin.MISSING).statedAt(SourceLine.of(from)));
      }
      source
          .map(Source::data)
          .orElse(Map.of())
          .forEach(
              (key, value) -> {
                String variable = from.textAt("prefix") + key;
                variables.put(
                    variable,
                    new Setting(variable, value, origin(isSecret), name)
                        .statedAt(SourceLine.of(source.orElseThrow().entry(key))));
              });
    }
    for (YamlValue variable : container.itemsAt("env")) {
      variables.put(
          variable.textAt("name"), variable(variable, variables).statedAt(SourceLine.of(variable)));
    }
    settings.addAll(variables.values());
    String arguments =
        Stream.of("command", "args")
            .flatMap(key -> container.itemsAt(key).stream())
            .map(YamlValue::textAt)
            .collect(Collectors.joining(" "));
    YamlValue place =
        Stream.of("args", "command")
            .flatMap(key -> Stream.ofNullable(container.at(key)))
            .findFirst()
            .orElse(container);
    settings.add(
        expand("args", arguments, Setting.Origin.ARGUMENTS, variables)
            .statedAt(SourceLine.of(place)));
  }

  private Setting variable(YamlValue variable, Map<String, Setting> earlier) {
    String name = variable.textAt("name");
    boolean isSecret = variable.at("valueFrom", "secretKeyRef") != null;
    YamlValue from = variable.at("valueFrom", isSecret ? "secretKeyRef" : "configMapKeyRef");
    if (from == null) {
      return expand(name, variable.textAt("value"), Setting.Origin.VARIABLE, earlier);
    }
    return sources
        .find(kind(isSecret), from.textAt("name"), workload)
        .map(source -> source.data().get(from.textAt("key")))
        .map(value -> new Setting(name, value, origin(isSecret)))
        .orElse(
            new Setting(
                name, from.textAt("name") + " " + from.textAt("key"), Setting.Origin.MISSING));
  }

  /** A text that includes a secret is one. */
  private static Setting expand(
      String key, String text, Setting.Origin origin, Map<String, Setting> variables) {
    StringBuilder value = new StringBuilder();
    boolean isSecret = false;
    Matcher reference = REFERENCE.matcher(text);
    for (int i = 0; i < MAX_EXPANSIONS && reference.find(); i++) {
      Setting known = variables.get(reference.group(1));
      if (known != null
          && known.origin() != Setting.Origin.MISSING
          && known.value().length() <= MAX_EXPANDED_LENGTH) {
        isSecret |= known.origin() == Setting.Origin.SECRET;
        reference.appendReplacement(value, Matcher.quoteReplacement(known.value()));
      }
    }
    return new Setting(
        key, reference.appendTail(value).toString(), isSecret ? Setting.Origin.SECRET : origin);
  }

  private void addFiles(String volumeName, YamlValue volume) {
    String secret = volume.textAt("secret", "secretName") + volume.textAt("secret", "name");
    Map<String, String> paths = new LinkedHashMap<>();
    Stream.of("configMap", "secret")
        .flatMap(kind -> volume.itemsAt(kind, "items").stream())
        .forEach(each -> paths.put(each.textAt("key"), each.textAt("path")));
    for (Source source :
        Stream.of(
                sources.find(kind(false), volume.textAt("configMap", "name"), workload),
                sources.find(kind(/* isSecret= */ true), secret, workload))
            .flatMap(Optional::stream)
            .toList()) {
      source.data().entrySet().stream()
          .filter(each -> paths.isEmpty() || paths.containsKey(each.getKey()))
          .forEach(
              each ->
                  settings.add(
                      new Setting(source.toString(), each.getValue(), Setting.Origin.FILE)
                          .statedAt(SourceLine.ofText(source.entry(each.getKey())))
                          .placedAt(
                              mountPath(
                                  volumeName, paths.getOrDefault(each.getKey(), each.getKey())))));
    }
  }

  /** Where the first container that mounts a file of a volume has it; otherwise empty. */
  private String mountPath(String volume, String file) {
    return workload.containers().stream()
        .flatMap(each -> each.itemsAt("volumeMounts").stream())
        .filter(each -> each.textAt("name").equals(volume))
        .filter(each -> each.textAt("subPath").isEmpty() || each.textAt("subPath").equals(file))
        .map(
            each ->
                each.textAt("subPath").isEmpty()
                    ? each.textAt("mountPath").replaceFirst("/$", "") + "/" + file
                    : each.textAt("mountPath"))
        .findFirst()
        .orElse("");
  }

  static String kind(boolean isSecret) {
    return isSecret ? "Secret" : "ConfigMap";
  }

  private static Setting.Origin origin(boolean isSecret) {
    return isSecret ? Setting.Origin.SECRET : Setting.Origin.VARIABLE;
  }
}

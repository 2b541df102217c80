package dev.skew.observe.pager;

import dev.skew.kernel.text.Problem;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlFields;
import dev.skew.kernel.text.YamlValue;
import dev.skew.observe.pager.Receiver.Integration;
import dev.skew.observe.telemetry.Labels;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads receivers. A missing address or credential is a note and not an error, because teams often
 * add those at deployment and routing does not depend on them.
 */
record ReceiverReader(Map<String, YamlValue> global, List<Problem> notes) {

  private static final String SEND_RESOLVED = "send_resolved";
  private static final String[] KEYS =
      Stream.concat(
              Stream.of("name", "labels"),
              Stream.of(IntegrationType.values()).map(IntegrationType::key))
          .toArray(String[]::new);

  Map<String, Receiver> read(List<YamlValue> items) {
    Map<String, Receiver> receivers = new LinkedHashMap<>();
    for (YamlValue item : items) {
      Map<String, YamlValue> fields = GoYaml.fields(item, KEYS);
      List<Integration> integrations = new ArrayList<>();
      for (IntegrationType type : IntegrationType.values()) {
        YamlFields.items(fields, type.key())
            .forEach(each -> integrations.add(integration(type, each)));
      }
      String name = GoYaml.text(fields.get("name"));
      if (name.isEmpty()) {
        item.reject("name is required; routes refer to receivers by name");
      } else if (receivers.putIfAbsent(
              name, new Receiver(name, integrations, labels(fields.get("labels"))))
          != null) {
        fields.getOrDefault("name", item).reject("duplicate receiver name; names must be unique");
      }
    }
    return receivers;
  }

  /** Only the API reads them, so values that are not texts are left to amtool to report. */
  private static Labels labels(@Nullable YamlValue value) {
    Map<String, String> labels = new TreeMap<>();
    if (value != null) {
      value.peekEntries().keySet().forEach(name -> labels.put(name, value.textAt(name)));
    }
    return Labels.of(labels);
  }

  private Integration integration(IntegrationType type, YamlValue value) {
    Map<String, YamlValue> settings = GoYaml.entries(value);
    for (List<String> alternatives : type.required()) {
      boolean isSet =
          alternatives.stream()
              .flatMap(key -> Stream.of(key, key + "_file"))
              .anyMatch(key -> isSet(settings.get(key)) || isSet(global.get(type.globalKey(key))));
      if (!isSet && notes.size() < RoutingReader.MAX_NOTES) {
        notes.add(
            value.problem(
                0,
                "Alertmanager requires %s; assuming it is added at deployment"
                    .formatted(String.join(" or ", alternatives))));
      }
    }
    settings.forEach(
        (key, setting) -> {
          if (!key.equals(SEND_RESOLVED)
              && Suggestions.closest(key, List.of(SEND_RESOLVED)).isPresent()) {
            setting.rejectKey("unknown key; did you mean send_resolved?");
          }
        });
    return new Integration(
        type, GoYaml.bool(settings.get(SEND_RESOLVED), type.sendsResolvedByDefault()));
  }

  private static boolean isSet(@Nullable YamlValue value) {
    return value != null && (value.isMap() || !GoYaml.text(value).isEmpty());
  }
}

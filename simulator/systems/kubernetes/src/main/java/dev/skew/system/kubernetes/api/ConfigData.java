package dev.skew.system.kubernetes.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A config map or a secret. Its specification is its decoded data. */
public final class ConfigData extends ApiObject<Map<String, String>> {
  ConfigData(Manifest manifest) {
    super(
        manifest,
        manifest.key().kind() == ObjectKind.SECRET
            ? ConfigData::decode
            : fields -> fields.at("data").texts());
  }

  /** Moves the {@code stringData} of a secret to its {@code data}. */
  static Map<String, Object> encode(Map<String, Object> secret) {
    Fields fields = new Fields(secret, List.of());
    Map<String, Object> data = Trees.copy(fields.at("data").map());
    fields
        .at("stringData")
        .texts()
        .forEach(
            (key, text) -> data.put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
    return Trees.with(
        Trees.with(secret, List.of("stringData"), null),
        List.of("data"),
        data.isEmpty() ? null : data);
  }

  private static Map<String, String> decode(Fields secret) {
    Map<String, String> decoded = new TreeMap<>();
    for (Map.Entry<String, String> each : secret.at("data").texts().entrySet()) {
      try {
        decoded.put(
            each.getKey(),
            new String(Base64.getDecoder().decode(each.getValue().replaceAll("\\s", "")), UTF_8));
      } catch (IllegalArgumentException e) {
        throw secret
            .at("data", each.getKey())
            .invalid("must be base64; put plain text in stringData");
      }
    }
    return Collections.unmodifiableMap(decoded);
  }
}

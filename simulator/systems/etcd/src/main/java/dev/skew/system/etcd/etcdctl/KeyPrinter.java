package dev.skew.system.etcd.etcdctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.skew.system.etcd.server.KeyValue;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Keys and values in each output format. */
record KeyPrinter(boolean isHex, boolean omitsValues, boolean omitsKeys) {

  String lines(List<Map.Entry<String, KeyValue>> entries) {
    return entries.stream().map(each -> lines(each.getKey(), value(each))).collect(joining());
  }

  /** A value that is omitted leaves an empty line. */
  String lines(String key, String value) {
    return (omitsKeys ? "" : shown(key) + "\n") + shown(value) + "\n";
  }

  List<Json> json(List<Map.Entry<String, KeyValue>> entries) {
    return entries.stream().map(this::json).toList();
  }

  private Json json(Map.Entry<String, KeyValue> entry) {
    KeyValue found = entry.getValue();
    return new Json()
        .add("key", base64(entry.getKey()))
        .add("create_revision", found.createRevision())
        .add("mod_revision", found.modRevision())
        .add("version", found.version())
        .optional("value", base64(value(entry)))
        .optional("lease", found.lease());
  }

  Fields fields(Fields fields, String prefix, List<Map.Entry<String, KeyValue>> entries) {
    for (Map.Entry<String, KeyValue> entry : entries) {
      KeyValue found = entry.getValue();
      fields
          .text(prefix + "Key", entry.getKey())
          .add(prefix + "CreateRevision", found.createRevision())
          .add(prefix + "ModRevision", found.modRevision())
          .add(prefix + "Version", found.version())
          .text(prefix + "Value", value(entry))
          .add(prefix + "Lease", found.lease());
    }
    return fields;
  }

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  private String value(Map.Entry<String, KeyValue> entry) {
    return omitsValues ? "" : entry.getValue().value();
  }

  private String shown(String text) {
    return isHex ? HexFormat.of().withPrefix("\\x").formatHex(text.getBytes(UTF_8)) : text;
  }
}

package dev.skew.system.kubernetes.api;

import dev.skew.kernel.text.JsonText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The pods that a controller creates.
 *
 * @param tree its part of the manifest
 */
public record Template(
    Map<String, Object> tree,
    Map<String, String> labels,
    Map<String, String> annotations,
    PodSpec spec) {
  /** Generated names avoid vowels and characters that look alike. */
  static final String ALPHABET = "bcdfghjklmnpqrstvwxz2456789";

  /**
   * @param restartPolicies the restart policies that its controller allows
   */
  static Template read(Fields template, PodRestartPolicy... restartPolicies) {
    PodSpec spec = PodSpec.read(template.required().at("spec"));
    PodRestartPolicy.read(template.at("spec", "restartPolicy"), restartPolicies);
    return new Template(
        template.map(),
        template.at("metadata", "labels").texts(),
        template.at("metadata", "annotations").texts(),
        spec);
  }

  /** Reads the template of a deployment or a stateful set. */
  public static Template of(Map<String, Object> tree) {
    return read(new Fields(tree, List.of()), PodRestartPolicy.ALWAYS);
  }

  /** The selector next to a template, which must match it. */
  static Selector selector(Fields spec, Template template) {
    Selector selector = Selector.read(spec.at("selector").required());
    if (selector.requirements().isEmpty() || !selector.matches(template.labels())) {
      throw spec.at("template", "metadata", "labels")
          .invalid("`selector` does not match template `labels`");
    }
    return selector;
  }

  /** A short name that differs between templates. */
  public String hash() {
    StringBuilder name = new StringBuilder();
    String digits = Integer.toUnsignedString(JsonText.of(tree).hashCode() * 0x9E3779B1);
    digits.chars().forEach(digit -> name.append(ALPHABET.charAt(digit % ALPHABET.length())));
    return name.toString();
  }

  /** The manifest of a pod, with more labels. */
  public Manifest pod(ObjectKey key, Map<String, String> more) {
    Map<String, String> all = new TreeMap<>(labels);
    all.putAll(more);
    return Manifest.of(key, all, annotations, Objects.requireNonNull(tree.get("spec")));
  }
}

package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.Keyword;
import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Scalable;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.fault.KubeAction;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The commands that change fields of any object: scale, patch, label and annotate. */
record Updates(ApiClient client) {

  static final Options SCALE =
      ApiClient.OPTIONS.values("--replicas", "--current-replicas", "--timeout");
  static final Options PATCH = ApiClient.OPTIONS.values("-p --patch", "--patch-file", "--type");
  static final Options LABEL =
      ApiClient.OPTIONS.flags("--overwrite").unsupported("--list --resource-version");

  static final String KEY = "(?:[a-z0-9.-]{1,253}/)?[A-Za-z0-9](?:[\\w.-]{0,61}[A-Za-z0-9])?";
  static final String VALUE = "(?:[A-Za-z0-9](?:[\\w.-]{0,61}[A-Za-z0-9])?)?";

  Turn scale(List<String> words) {
    String count =
        request()
            .args()
            .value("--replicas")
            .orElseThrow(() -> KubectlException.error("required flag(s) \"replicas\" not set"));
    if (!count.matches("\\d{1,9}")) {
      throw KubectlException.error(
          "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0");
    }
    return Request.each(
        request().targets(words), target -> scale(client.object(target), Integer.parseInt(count)));
  }

  private Turn scale(ApiObject<?> object, int count) {
    KubeAction.Scale scale =
        ApiClient.action(() -> new KubeAction.Scale(client.address(object.key()), count));
    String current = Integer.toString(((Scalable) object).replicas());
    String expected = request().args().value("--current-replicas", current);
    if (!expected.equals(current) && !expected.equals("-1")) {
      throw KubectlException.error("Expected replicas to be " + expected + ", was " + current);
    }
    return client.write(scale, "scaled", "scaled");
  }

  Turn patch(List<String> words) {
    Arguments args = request().args();
    String typed = args.value("--type", "strategic");
    KubeAction.PatchType type =
        Keyword.find(KubeAction.PatchType.values(), typed)
            .orElseThrow(
                () ->
                    KubectlException.error(
                        "--type must be one of [json merge strategic], not \"" + typed + "\""));
    if (args.has("-p") == args.has("--patch-file")) {
      throw KubectlException.error(
          "must specify either --patch or --patch-file containing the contents of the patch");
    }
    String text = args.value("-p").orElseGet(() -> request().read(args.value("--patch-file", "")));
    return Request.each(
        request().targets(words),
        target ->
            client.write(
                ApiClient.action(
                    () -> new KubeAction.Patch(client.address(target), type, YamlData.parse(text))),
                "patched",
                "patched (no change)"));
  }

  /**
   * @param field {@code labels} or {@code annotations}
   */
  Turn mark(String field, List<String> words) {
    boolean isLabel = field.equals("labels");
    Map<String, Object> changes = new TreeMap<>();
    for (String word : words.stream().filter(Request::isAssignment).toList()) {
      if (!word.matches("(?s)" + KEY + "(-|=" + (isLabel ? VALUE : ".*") + ")")) {
        throw KubectlException.error(
            "invalid change of " + field + ": \"" + word + "\"; expected KEY=VALUE or KEY-");
      }
      String[] parts = word.split("=", 2);
      changes.put(
          parts[0].replaceFirst("-$", ""), parts.length > 1 ? parts[1] : YamlData.Null.VALUE);
    }
    if (changes.isEmpty()) {
      throw KubectlException.error(
          "at least one " + (isLabel ? "label" : "annotation") + " update is required");
    }
    boolean onlyRemoves = changes.values().stream().allMatch(YamlData.Null.class::isInstance);
    return Request.each(
        request().targets(words.stream().filter(word -> !Request.isAssignment(word)).toList()),
        target -> {
          ApiObject<?> object = client.object(target);
          checkOverwrite(isLabel ? object.labels() : object.annotations(), changes);
          String labelVerb = onlyRemoves ? "unlabeled" : "labeled";
          String verb = isLabel ? labelVerb : "annotated";
          return client.patch(
              object,
              Trees.nest(List.of("metadata", field), changes),
              verb,
              isLabel ? "not labeled" : verb);
        });
  }

  private void checkOverwrite(Map<String, String> existing, Map<String, Object> changes) {
    changes.forEach(
        (key, value) -> {
          String old = existing.get(key);
          if (old != null
              && value instanceof String
              && !old.equals(value)
              && !request().args().has("--overwrite")) {
            throw KubectlException.error(
                "'%s' already has a value (%s), and --overwrite is false".formatted(key, old));
          }
        });
  }

  private Request request() {
    return client.request();
  }
}

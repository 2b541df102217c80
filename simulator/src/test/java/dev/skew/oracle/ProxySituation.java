package dev.skew.oracle;

import dev.skew.observe.binding.Binding;
import dev.skew.rehearse.scenario.MetricPresets;
import dev.skew.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A situation of an ingress with two servers. A prober requests its URL twice, then the fault
 * begins, and then it requests the URL four more times.
 */
enum ProxySituation {
  HEALTHY(true, ""),
  ERRORS(true, "chaos service fail --service web"),
  TIMEOUTS(false, "chaos service slow --service web --factor 1000"),
  ONE_REFUSES(false, "chaos node crash --kind kill --nodes web-0"),
  ALL_REFUSE(false, "chaos node crash --kind kill --nodes web-0,web-1"),
  ONE_DOWN(true, "chaos node crash --kind kill --nodes web-0"),
  ALL_DOWN(true, "chaos node crash --kind kill --nodes web-0,web-1"),
  RECOVERED(true, "chaos node crash --kind kill --nodes web-0 --duration 5s"),
  EXPIRED_CERTIFICATE(true, "");

  /** What the real programs exported: all series when healthy, and elsewhere those that differ. */
  static final Path RECORDED = Checkout.testResource("dev/skew/oracle/proxy-facts.txt");

  /** Whether health checks are frequent enough to notice the fault. */
  final boolean isChecked;

  final String fault;

  ProxySituation(boolean isChecked, String fault) {
    this.isChecked = isChecked;
    this.fault = fault;
  }

  /** The types and series of the two presets on metrics pages. Times only have to be present. */
  static Map<String, String> facts(String pages) {
    Map<String, Boolean> isTime = new HashMap<>();
    Stream.of("haproxy", "blackbox")
        .flatMap(preset -> MetricPresets.bindingsOf(preset).stream())
        .forEach(
            each ->
                isTime.put(
                    each.name(), each.signal().isTime() && each.form() == Binding.Form.GAUGE));
    Map<String, String> facts = new TreeMap<>();
    for (String line : pages.replace("# TYPE ", "").lines().toList()) {
      List<String> parts = List.of(line.split("[{},]+ ?| ", -1));
      String name = parts.get(0);
      String value = parts.get(parts.size() - 1);
      if (isTime.containsKey(name) && !line.contains("proxy=\"metrics\"")) {
        boolean isType = value.matches("counter|gauge|untyped");
        String labels =
            parts.subList(1, parts.size() - 1).stream()
                .sorted()
                .collect(Collectors.joining(",", "{", "}"));
        facts.put(
            isType ? name + ":type" : name + labels,
            !isType && isTime.get(name) ? "present" : value);
      }
    }
    return facts;
  }

  /** The recorded facts of this situation. */
  Map<String, String> recorded() throws IOException {
    Map<String, String> facts = new TreeMap<>();
    String section = "";
    for (String line : Files.readAllLines(RECORDED)) {
      String[] words = line.split(" ", -1);
      if (line.startsWith("[")) {
        section = line;
      } else if (words.length == 2
          && (section.equals(HEALTHY.heading()) || section.equals(heading()))) {
        facts.put(words[0], words[1]);
      }
    }
    facts.values().removeIf("absent"::equals);
    return facts;
  }

  String heading() {
    return "[" + this + "]";
  }

  /** One line for each fact that differs from a base. */
  static List<String> changes(Map<String, String> base, Map<String, String> facts) {
    return Stream.concat(base.keySet().stream(), facts.keySet().stream())
        .distinct()
        .sorted()
        .filter(key -> !Objects.equals(base.get(key), facts.get(key)))
        .map(key -> key + " " + facts.getOrDefault(key, "absent"))
        .toList();
  }
}

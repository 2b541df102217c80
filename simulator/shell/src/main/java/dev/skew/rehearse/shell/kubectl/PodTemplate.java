package dev.skew.rehearse.shell.kubectl;

import dev.skew.world.version.Version;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a rollout gives the pods of a workload.
 *
 * @param variables the environment variables that rollouts have set
 */
public record PodTemplate(Version version, Map<String, String> variables) {
  public PodTemplate {
    variables = Collections.unmodifiableMap(new TreeMap<>(variables));
  }

  /** The sorted names of the variables that were added, changed or removed. */
  public static List<String> differences(Map<String, String> before, Map<String, String> after) {
    return Stream.concat(before.keySet().stream(), after.keySet().stream())
        .filter(name -> !Objects.equals(before.get(name), after.get(name)))
        .distinct()
        .sorted()
        .toList();
  }
}

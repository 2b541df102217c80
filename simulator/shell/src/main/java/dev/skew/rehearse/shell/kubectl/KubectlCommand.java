package dev.skew.rehearse.shell.kubectl;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

/**
 * A kubectl command in a timeline. Unknown options and missing parts are accepted, so that an error
 * message can still suggest an equivalent.
 *
 * @param verb the verb, with its subcommand, such as {@code set env}
 * @param kind the kind of the object, as typed; empty if it is missing or the verb implies it
 * @param name the name of the object; empty if it is missing
 * @param arguments the operands after the object
 * @param options the options, by name, with dashes; the value of a flag is empty
 */
public record KubectlCommand(
    String verb, String kind, String name, List<String> arguments, Map<String, String> options) {

  private static final Set<String> HAS_SUBCOMMANDS = Set.of("rollout", "set");
  private static final Set<String> IMPLIES_KIND = Set.of("drain", "cordon", "uncordon");
  private static final Map<String, String> ALIASES = Map.of("-n", "--namespace", "-p", "--patch");
  private static final Set<String> TAKES_VALUE =
      Set.of(
          "-l -f -c --namespace --patch --type --replicas --to-revision --grace-period --from --timeout --limits --requests"
              .split(" "));

  /** Returns empty if the words call another program. */
  public static Optional<KubectlCommand> parse(List<String> words) {
    Iterator<String> rest = words.iterator();
    if (!rest.hasNext() || !rest.next().equals("kubectl")) {
      return Optional.empty();
    }
    Queue<String> operands = new ArrayDeque<>();
    Map<String, String> options = new TreeMap<>();
    while (rest.hasNext()) {
      String word = rest.next();
      if (word.startsWith("-")) {
        String[] parts = word.split("=", 2);
        String option = ALIASES.getOrDefault(parts[0], parts[0]);
        boolean takesNext = TAKES_VALUE.contains(option) && rest.hasNext();
        if (parts.length > 1) {
          options.put(option, parts[1]);
        } else {
          options.put(option, takesNext ? rest.next() : "");
        }
      } else {
        operands.add(word);
      }
    }
    return Optional.of(of(operands, Collections.unmodifiableMap(options)));
  }

  private static KubectlCommand of(Queue<String> operands, Map<String, String> options) {
    String first = next(operands);
    String verb = HAS_SUBCOMMANDS.contains(first) ? first + " " + next(operands) : first;
    String[] object = (IMPLIES_KIND.contains(verb) ? "" : next(operands)).split("/", 2);
    String name = object.length > 1 ? object[1] : next(operands);
    return new KubectlCommand(verb, object[0], name, List.copyOf(operands), options);
  }

  private static String next(Queue<String> operands) {
    return Objects.requireNonNullElse(operands.poll(), "");
  }

  public String option(String option, String fallback) {
    return options.getOrDefault(option, fallback);
  }
}

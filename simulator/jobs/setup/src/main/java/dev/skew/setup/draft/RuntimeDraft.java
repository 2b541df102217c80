package dev.skew.setup.draft;

import dev.skew.rehearse.init.Component;
import dev.skew.rehearse.init.Notes;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.monitor.Stack;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The runtime of an application.
 *
 * @param evidence names a metric or a variable, but never quotes an image or a command
 * @param settings its commands and its variables as {@code NAME=value}, without secrets
 * @param spring empty for another stack
 */
record RuntimeDraft(
    Stack stack, String evidence, List<String> settings, Optional<SpringSettings> spring) {

  /** The patterns backtrack, and the start of a text names the program and its options. */
  private static final int MAX_TEXT_LENGTH = 2_000;

  static final int MAX_SIZE = 100_000;

  /**
   * Returns empty unless one stack has a stronger sign than the others, and that is more than a
   * hint.
   */
  static Optional<RuntimeDraft> of(Node node, Collection<String> metrics, Notes notes) {
    SpringSettings spring = SpringSettings.of(node);
    Optional<RuntimeDraft> runtime = recognize(node, metrics, notes);
    if (runtime.filter(each -> each.stack.runtime().equals(SpringSettings.RUNTIME)).isEmpty()) {
      spring.explainUnused(node.name, notes);
      return runtime;
    }
    spring.explain(node.name, metrics, notes);
    return runtime.map(
        each -> new RuntimeDraft(each.stack, each.evidence, each.settings, Optional.of(spring)));
  }

  private static Optional<RuntimeDraft> recognize(
      Node node, Collection<String> metrics, Notes notes) {
    Component component = node.component;
    List<String> commands =
        settings(component, Setting.Origin.ARGUMENTS)
            .map(Setting::value)
            .map(RuntimeDraft::start)
            .toList();
    List<String> variables =
        settings(component, Setting.Origin.VARIABLE, Setting.Origin.SECRET, Setting.Origin.MISSING)
            .map(Setting::key)
            .toList();
    List<String> settings =
        Stream.concat(
                commands.stream(),
                settings(component, Setting.Origin.VARIABLE)
                    .map(each -> start(each.key() + "=" + each.value())))
            .toList();
    List<String> options =
        settings.stream()
            .filter(each -> each.matches("(?s)\\w+_(ARGS|OPTS|OPTIONS|CLASS)=.*"))
            .toList();
    Map<Stack.Place, Collection<String>> texts =
        Map.of(
            Stack.Place.METRIC,
            metrics,
            Stack.Place.COMMAND,
            Stream.concat(commands.stream(), options.stream()).toList(),
            Stack.Place.VARIABLE,
            variables,
            Stack.Place.IMAGE,
            List.of(start(component.image())));
    List<Stack.Match> matches =
        Stack.ALL.stream()
            .flatMap(each -> each.match(texts).stream())
            .filter(each -> each.strength() != Stack.Strength.EXCLUDES)
            .sorted(Comparator.comparing(Stack.Match::strength))
            .toList();
    if (matches.isEmpty()) {
      return Optional.empty();
    }
    Stack.Match best = matches.get(0);
    List<Stack.Match> equals =
        matches.stream().filter(each -> each.strength() == best.strength()).toList();
    if (!best.isEnough() || equals.size() > 1) {
      String names =
          equals.stream().map(each -> each.stack().runtime()).collect(Collectors.joining(" or "));
      notes.omit(
          "Runtimes that the inputs only hint at; add runtime if one fits",
          "%s (%s)".formatted(node.name, names));
      return Optional.empty();
    }
    if (best.strength() == Stack.Strength.SUGGESTS) {
      notes.assume(
          "Runtimes whose evidence also fits other stacks",
          "%s (%s)".formatted(node.name, best.stack().runtime()));
    }
    return Optional.of(new RuntimeDraft(best.stack(), describe(best), settings, Optional.empty()));
  }

  private static Stream<Setting> settings(Component component, Setting.Origin... origins) {
    return component.settings().stream().filter(each -> List.of(origins).contains(each.origin()));
  }

  private static String start(String text) {
    return text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH));
  }

  private static String describe(Stack.Match match) {
    return switch (match.place()) {
      case METRIC -> "the metric " + match.text();
      case VARIABLE -> "the variable " + match.text();
      case COMMAND -> "its command";
      case IMAGE -> "its image";
    };
  }

  Optional<Integer> workers() {
    return spring.flatMap(SpringSettings::workers).or(() -> stated(stack.sizes().workers()));
  }

  /** The threads of each worker. */
  Optional<Integer> threads() {
    return stated(stack.sizes().threads());
  }

  Optional<Integer> pool() {
    return spring.flatMap(SpringSettings::pool).or(() -> stated(stack.sizes().pool()));
  }

  /**
   * The keys of the service, besides its workers, in which its settings differ from the runtime.
   */
  Map<String, Object> serviceKeys() {
    return spring.map(each -> each.serviceKeys(stack)).orElse(Map.of());
  }

  /** The first number that one of some patterns finds in its settings. */
  private Optional<Integer> stated(List<Pattern> patterns) {
    return patterns.stream()
        .flatMap(pattern -> settings.stream().flatMap(each -> pattern.matcher(each).results()))
        .map(each -> each.group(1))
        .filter(digits -> digits.matches("[1-9]\\d{0,5}"))
        .map(digits -> Math.min(MAX_SIZE, Integer.parseInt(digits)))
        .findFirst();
  }

  /** Whether the runtime has defaults for calls to Redis. */
  boolean impliesRedisClient() {
    return stack.runtime().equals("nodejs");
  }

  /** Whether each worker is a process, of which hardly anyone runs only the default of one. */
  boolean hasProcesses() {
    return stack.workers() == 1;
  }
}

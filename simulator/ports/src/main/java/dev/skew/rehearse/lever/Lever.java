package dev.skew.rehearse.lever;

import dev.skew.world.fault.Fault;
import dev.skew.world.fault.Quantities;
import dev.skew.world.fault.spi.FaultTypes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Settings whose effect on a fault is simulated. If changing them does nothing in a replay, that
 * says something about the real system.
 *
 * @param keys scenario keys, each with everything below it, such as {@code services.edges[a:b]}
 * @param verbs the operator commands with a simulated effect, such as {@code chaos service retries}
 * @param choices the values that are worth trying, the most promising first
 */
public record Lever(List<String> keys, List<String> verbs, List<Choice> choices) {

  /**
   * One change to try.
   *
   * @param meaning what it does, as a sentence
   * @param price what it costs outside the incident, as a sentence
   */
  public record Choice(List<Assignment> settings, String meaning, String price) {
    public Choice {
      settings = List.copyOf(settings);
    }

    /** A change of one key to a duration, a number, a boolean or YAML text. */
    public static Choice of(String key, Object value, String meaning, String price) {
      return new Choice(List.of(), meaning, price).and(key, value);
    }

    /** A copy that changes a further key. */
    public Choice and(String key, Object value) {
      String yaml = value instanceof Duration time ? Quantities.duration(time) : value.toString();
      return new Choice(
          Stream.concat(settings.stream(), Stream.of(new Assignment(key, yaml))).toList(),
          meaning,
          price);
    }
  }

  /** A scenario key and its new value in YAML. */
  public record Assignment(String key, String value) {}

  public Lever {
    keys = List.copyOf(keys);
    verbs = List.copyOf(verbs);
    choices = List.copyOf(choices);
  }

  /** Links scenario keys. */
  public static Lever of(String... keys) {
    return new Lever(List.of(keys), List.of(), List.of());
  }

  /** Links keys that have the same parent. */
  public static Lever below(String parent, String... names) {
    return of(Stream.of(names).map(name -> parent + "." + name).toArray(String[]::new));
  }

  /** Links operator commands. */
  @SafeVarargs
  public static Lever ofVerbs(Class<? extends Fault>... actions) {
    List<String> verbs = new ArrayList<>();
    for (Class<? extends Fault> action : actions) {
      verbs.add(FaultTypes.of(action).verb().call());
    }
    return new Lever(List.of(), verbs, List.of());
  }

  /** A copy with a further choice. */
  public Lever offer(Choice choice) {
    return new Lever(keys, verbs, Stream.concat(choices.stream(), Stream.of(choice)).toList());
  }

  /** A copy that also offers a value of its first key. */
  public Lever offer(Object value, String meaning, String price) {
    return offer(Choice.of(keys.get(0), value, meaning, price));
  }

  /** Keeps the links, but the choices only if they are worth a run. */
  public Lever offeredIf(boolean isPromising) {
    return isPromising ? this : new Lever(keys, verbs, List.of());
  }

  /** Itself, or else a lever without links and choices. */
  public Lever linkedIf(boolean isSimulated) {
    return isSimulated ? this : of();
  }
}

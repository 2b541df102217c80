package dev.skew.rehearse.tune;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.fault.grammar.ChaosLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The facts about a system's harmless conditions, from a YAML list. The system's code adds the
 * {@link Action} that causes each of them. An item has these keys:
 *
 * <ul>
 *   <li>{@code name}, which users write in the rates of routine events
 *   <li>{@code on}, the kinds of {@linkplain Targets target}, and {@code at}, the target in the
 *       built-in system
 *   <li>{@code perWeek}, {@code blame} and {@code spares}, as in {@link CatalogEvent}
 *   <li>{@code lasts}, which a condition that never ends omits
 *   <li>{@code aims} and {@code buildUp}, as in {@link FaultUse}
 * </ul>
 */
public final class RoutineCatalog {

  private static final String[] KEYS = {
    "name", "on", "at", "perWeek", "lasts", "blame", "buildUp", "aims", "spares"
  };

  /**
   * How a run causes an event.
   *
   * @param description completes the sentence "the alert fires when ..."
   * @param commands run in order, and must end by themselves. They can use {@code ${duration}} and
   *     the variables of the target.
   * @param needs variables that the target must have, besides those in the commands
   */
  public record Action(String description, ChaosLine commands, List<String> needs) {

    public static Action of(String description, ChaosLine commands) {
      return new Action(description, commands, List.of());
    }

    /** The same action after some commands that prepare the system. */
    public Action after(ChaosLine preparation) {
      return new Action(description, preparation.then(commands), needs);
    }

    /** The same action, only for targets that have all of some variables. */
    public Action needing(String... variables) {
      return new Action(
          description, commands, Stream.concat(needs.stream(), Stream.of(variables)).toList());
    }
  }

  private record Facts(
      String name,
      List<String> kinds,
      Optional<String> builtInTarget,
      double perWeek,
      Optional<Duration> duration,
      CatalogEvent.Blame blame,
      FaultUse use,
      List<Aim> spares) {

    static Facts of(CatalogItem item) {
      return new Facts(
          item.text("name"),
          item.words("on"),
          item.optional("at"),
          Double.parseDouble(item.text("perWeek")),
          item.millis("lasts").map(Duration::ofMillis),
          CatalogItem.constant(CatalogEvent.Blame.class, item.text("blame")),
          FaultUse.of(item.aims("aims"), item.millis("buildUp").orElse(0L)),
          item.aims("spares"));
    }
  }

  private final String plan;
  private final Map<String, Facts> factsByName = new TreeMap<>();
  private final List<CatalogEvent> events = new ArrayList<>();

  /**
   * Reads a resource beside a class.
   *
   * @param plan the label of the built-in system to which {@code at} refers
   */
  public RoutineCatalog(Class<?> owner, String resource, String plan) {
    this.plan = plan;
    CatalogItem.readAll(owner, resource, KEYS, Facts::of)
        .forEach(facts -> factsByName.put(facts.name, facts));
  }

  public RoutineCatalog onAllSystems(String name, Action action) {
    return add(name, CatalogEvent.Scope.ALL_SYSTEMS, action);
  }

  public RoutineCatalog onBuiltInSystem(String name, Action action) {
    return add(name, CatalogEvent.Scope.BUILT_IN_SYSTEM, action);
  }

  public RoutineCatalog onOwnSystems(String name, Action action) {
    return add(name, CatalogEvent.Scope.OWN_SYSTEMS, action);
  }

  /**
   * The events in the order in which their actions were added. Every item of the file must have
   * one.
   */
  public List<CatalogEvent> events() {
    Set<String> withoutAction = new TreeSet<>(factsByName.keySet());
    events.forEach(event -> withoutAction.remove(event.name()));
    check(withoutAction.isEmpty(), "events of %s have no action: %s", plan, withoutAction);
    return List.copyOf(events);
  }

  private RoutineCatalog add(String name, CatalogEvent.Scope scope, Action action) {
    Facts facts = Objects.requireNonNull(factsByName.get(name), "no facts about the event " + name);
    String command = action.commands.toString();
    PlannedFault fault = PlannedFault.once(name, action.description, command).withUse(facts.use);
    CatalogEntry entry =
        new CatalogEntry(
            fault,
            Optional.empty(),
            facts.kinds,
            facts.builtInTarget,
            action.needs,
            Optional.empty(),
            Optional.empty(),
            /* stopsWork= */ false,
            /* settles= */ false,
            List.of());
    events.add(
        new CatalogEvent(
            plan, scope, entry, facts.perWeek, facts.duration, facts.spares, facts.blame));
    return this;
  }
}

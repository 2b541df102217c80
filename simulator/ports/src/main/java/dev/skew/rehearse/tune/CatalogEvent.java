package dev.skew.rehearse.tune;

import static dev.skew.kernel.Checks.check;

import dev.skew.world.plugin.Plugins;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Something harmless that real systems have, such as a container without limits or one failed
 * probe. It runs only for the rules that it is aimed at, and none of them should fire.
 *
 * @param plan the label of the built-in system to whose catalog the event belongs
 * @param entry its command and aims. The description completes the sentence "fires when ...".
 * @param duration empty for a standing condition, which never ends
 * @param spares aims that recognize the alerts that are meant to report this very condition. The
 *     event does not test those.
 */
public record CatalogEvent(
    String plan,
    Scope scope,
    CatalogEntry entry,
    double perWeek,
    Optional<Duration> duration,
    List<Aim> spares,
    Blame blame) {

  /** The systems for which the command of an event is written. */
  public enum Scope {
    BUILT_IN_SYSTEM,
    OWN_SYSTEMS,
    ALL_SYSTEMS
  }

  /** What an event shows about a rule. */
  public enum Blame {
    /** A rule that fires is too sensitive. */
    SETTINGS,
    /** A rule that fires is wrong at any threshold and {@code for}. */
    LOGIC,
    /** A rule may fire, but must still evaluate. */
    ERRORS
  }

  /** Reads the catalogs when they are first needed. */
  private static final class Catalogs {
    static final List<CatalogEvent> ALL =
        Plugins.of(TuningSupport.class).stream().flatMap(each -> each.routines().stream()).toList();
  }

  public CatalogEvent {
    check(
        scope == Scope.OWN_SYSTEMS || entry.builtInTarget().isPresent(),
        "%s has no target in the built-in system",
        entry.fault().name());
    check(duration.filter(Duration::isZero).isEmpty(), "%s takes no time", entry.fault().name());
  }

  /** The events of all registered systems. */
  public static List<CatalogEvent> all() {
    return Catalogs.ALL;
  }

  public String name() {
    return entry.fault().name();
  }

  public boolean isOnBuiltInSystem() {
    return scope != Scope.OWN_SYSTEMS;
  }

  public boolean isOnOwnSystems() {
    return scope != Scope.BUILT_IN_SYSTEM;
  }

  public boolean isStanding() {
    return duration.isEmpty();
  }
}

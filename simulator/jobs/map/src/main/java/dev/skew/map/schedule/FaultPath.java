package dev.skew.map.schedule;

import dev.skew.map.plan.SystemVariants;
import dev.skew.map.trial.Strains;
import dev.skew.map.trial.Strains.Sign;
import dev.skew.rehearse.assume.Alternative;
import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.scenario.CallGraph;
import dev.skew.world.application.Component;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells which assumed settings lie on the path of a fault, from what it strained in a run.
 *
 * @param unresolved the component whose name the fault breaks, which strains no open connection
 */
record FaultPath(CallGraph graph, Strains strains, Optional<String> unresolved) {

  FaultPath with(Strains others) {
    return new FaultPath(graph, others, unresolved);
  }

  /** Whether the run could have gone otherwise with an alternative. */
  boolean mayMeet(Alternative alternative) {
    SettingName name = alternative.name();
    boolean addsTimeout = name.aspect() == Aspect.TIMEOUT && !alternative.other().is(Aspect.NONE);
    // A call that never ends leaves no trace of its peer.
    return (addsTimeout || SystemVariants.lowersWorkers(alternative))
        ? strains.has(Sign.WAITED, name.component(), "")
        : meets(name);
  }

  /** Whether a setting came into play. */
  boolean meets(SettingName name) {
    String component = name.component();
    return switch (name.aspect()) {
      case TIMEOUT, WAIT -> strains.has(Sign.TIMED_OUT, component, name.callee());
      case RETRIES, OPTIONAL -> strains.has(Sign.FAILED, component, name.callee());
      case TTL ->
          graph.edges().stream()
              .anyMatch(
                  call -> call.to().equals(component) && hasStrainedOrigin(call.from(), component));
      case DELIVERIES -> strains.has(Sign.UNDELIVERED, component, "");
      case HEALTH ->
          graph.edges().stream()
              .anyMatch(
                  call ->
                      call.from().equals(component)
                          && !graph.serviceNames().contains(call.to())
                          && isStrained(component, call.to()));
      case ABANDONED ->
          strains.has(Sign.WAITED, component, "")
              && (strains.has(Sign.ABANDONED, "", "")
                  || strains.with(Sign.TIMED_OUT).anyMatch(each -> each.peer().equals(component)));
      case KEEPALIVE -> unresolved.equals(Optional.of(graph.application().hostOf(name.callee())));
      case WORKERS, SCRAPES -> strains.has(Sign.SATURATED, component, "");
      case POOL, PATIENCE -> throw new IllegalArgumentException("a map never varies " + name);
    };
  }

  /** Whether nearly every attempt of a call failed at once, so that a retry would only fail too. */
  boolean failsOutright(SettingName call) {
    return strains.has(Sign.MOSTLY_FAILED, call.component(), call.callee()) && failsQuickly(call);
  }

  boolean failsQuickly(SettingName call) {
    return !strains.has(Sign.TIMED_OUT, call.component(), call.callee())
        && !strains.has(Sign.WAITED, call.component(), "");
  }

  private boolean hasStrainedOrigin(String caller, String cache) {
    return Stream.ofNullable(graph.application().components().get(caller))
        .flatMap(Component::requestCalls)
        .anyMatch(step -> step.cachedIn().equals(cache) && isStrained(caller, step.to()));
  }

  private boolean isStrained(String caller, String peer) {
    return Stream.of(Sign.FAILED, Sign.TIMED_OUT, Sign.WAITED)
        .anyMatch(sign -> strains.has(sign, caller, peer));
  }
}

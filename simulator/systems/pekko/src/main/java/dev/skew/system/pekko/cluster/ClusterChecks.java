package dev.skew.system.pekko.cluster;

import dev.skew.system.pekko.api.ClusterInvariant;
import dev.skew.system.pekko.api.NodeState;
import dev.skew.system.pekko.process.DetachedProcess;
import dev.skew.system.pekko.process.EntryPoints;
import dev.skew.system.pekko.process.NodeCodeException;
import dev.skew.system.pekko.process.RunningActor;
import dev.skew.system.pekko.process.RunningActor.Kind;
import dev.skew.world.check.CheckKind;
import dev.skew.world.check.CheckSuite;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no singleton or entity runs twice, and the team's own invariants. A paused process
 * does nothing, so its actors count again only when it resumes.
 */
final class ClusterChecks {

  /** A team's invariant, which is reported once each time that it ceases to hold. */
  private static final class OwnInvariant {
    final String name;
    final ClusterInvariant rule;
    boolean isViolated;

    OwnInvariant(String className, ClusterInvariant rule) {
      this.name = className.substring(className.replace('$', '.').lastIndexOf('.') + 1);
      this.rule = rule;
    }
  }

  private final PekkoDeployment deployment;
  private final List<OwnInvariant> invariants = new ArrayList<>();
  private @Nullable CheckSuite suite;

  ClusterChecks(PekkoDeployment deployment, List<String> invariantClasses) {
    this.deployment = deployment;
    ClassLoader loader = deployment.code().newApplicationLoader();
    for (String name : invariantClasses) {
      ClusterInvariant rule =
          DetachedProcess.call(() -> EntryPoints.create(name, ClusterInvariant.class, loader));
      invariants.add(new OwnInvariant(name, rule));
    }
  }

  void reportTo(CheckSuite checks) {
    suite = checks;
  }

  void onStarted(NodeId node, RunningActor actor) {
    if (actor.kind() == Kind.SINGLETON) {
      checkIsAlone(node, actor, CheckKind.ONE_SINGLETON, "singleton");
    } else if (actor.kind() == Kind.ENTITY) {
      checkIsAlone(node, actor, CheckKind.ONE_ENTITY, "entity");
    }
  }

  /** A process has started, paused, resumed or ended. */
  void onMachineChanged(NodeId node) {
    deployment
        .running(node)
        .ifPresent(
            resumed -> {
              for (Kind kind : List.of(Kind.SINGLETON, Kind.ENTITY)) {
                resumed
                    .running(kind)
                    .forEach(name -> onStarted(node, new RunningActor(kind, name)));
              }
            });
    onStateChanged();
  }

  private void checkIsAlone(NodeId node, RunningActor actor, CheckKind check, String noun) {
    Optional<NodeId> rival =
        deployment.members().stream()
            .filter(other -> !other.equals(node))
            .filter(other -> deployment.running(other).filter(own -> own.runs(actor)).isPresent())
            .findFirst();
    Optional<String> violation =
        rival.map(
            other -> "the %s %s runs on %s and on %s".formatted(noun, actor.name(), other, node));
    violation.ifPresent(
        text -> deployment.downings().onSplitBrain(List.of(rival.orElseThrow(), node), text));
    report(check, violation);
  }

  void onStateChanged() {
    if (invariants.isEmpty()) {
      return;
    }
    List<NodeState> nodes =
        deployment.members().stream()
            .flatMap(node -> deployment.running(node).stream())
            .map(PekkoServer::state)
            .toList();
    for (OwnInvariant invariant : invariants) {
      Optional<String> violation = evaluate(invariant, nodes);
      report(
          CheckKind.OWN_INVARIANTS,
          violation.filter(any -> !invariant.isViolated).map(text -> invariant.name + ": " + text));
      invariant.isViolated = violation.isPresent();
    }
  }

  /** A failed assertion is a violation. Any other exception leaves the run without a result. */
  private Optional<String> evaluate(OwnInvariant invariant, List<NodeState> nodes) {
    try {
      return Objects.requireNonNull(DetachedProcess.call(() -> invariant.rule.check(nodes)));
    } catch (AssertionError failed) {
      return Optional.of(String.valueOf(failed.getMessage()).strip());
    } catch (RuntimeException | LinkageError e) {
      deployment.stopRun(
          "the invariant " + invariant.name,
          new NodeCodeException("fails with " + e, "Correct its method check.", e));
      return Optional.empty();
    }
  }

  private void report(CheckKind check, Optional<String> violation) {
    Objects.requireNonNull(suite).onStateChecked(check, deployment.nowNanos(), violation);
  }
}

package dev.skew.system.service;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.run.Run;
import dev.skew.rehearse.scenario.ComposeFacts;
import dev.skew.rehearse.shell.kubectl.PodTemplate;
import dev.skew.rehearse.simulation.Cluster;
import dev.skew.system.service.RolloutFaults.Change;
import dev.skew.system.service.RolloutFaults.Configure;
import dev.skew.system.service.RolloutFaults.Release;
import dev.skew.system.service.RolloutFaults.Rollback;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.FaultTypes;
import dev.skew.world.service.ServiceGraph;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The releases and variables that were rolled out, and the trail that changes leave. */
final class ServiceRollouts {
  private final ServiceGraph configured;
  private final Cluster cluster;
  private final List<ActiveFault<? extends Change>> active = new ArrayList<>();
  private final Map<String, History> histories = new HashMap<>(); // never iterated
  private final Map<NodeId, Instance> instances = new HashMap<>(); // never iterated
  private boolean isOnCallRollingBack;

  private static final class History {
    final List<PodTemplate> templates = new ArrayList<>();

    /** The indexes of the templates that on-call rolled out. */
    final BitSet byOnCall = new BitSet();

    /** When the last template was added, if a withdrawal added it. */
    long withdrawnNanos = -1;
  }

  /** What an instance runs. */
  private record Instance(Version version, Map<String, String> variables, int configRevision) {}

  ServiceRollouts(ServiceGraph configured, Cluster cluster) {
    this.configured = configured;
    this.cluster = cluster;
  }

  List<NodeId> instancesOf(Change change) {
    List<NodeId> all = configured.instancesOf(change.service());
    return change.canary() == 0 ? all : all.subList(0, change.canary());
  }

  void add(ActiveFault<? extends Change> change) {
    active.add(change);
    record(change.fault().service(), /* isWithdrawal= */ false, change);
  }

  void remove(ActiveFault<? extends Change> change) {
    active.remove(change);
    record(change.fault().service(), /* isWithdrawal= */ true, change);
  }

  /** Changes that are withdrawn together make one revision. */
  private void record(String service, boolean isWithdrawal, ActiveFault<?> change) {
    History history = histories.computeIfAbsent(service, name -> new History());
    List<PodTemplate> templates = history.templates;
    long nowNanos = cluster.queue().nowNanos();
    if (templates.isEmpty()) {
      templates.add(template(service, List.of()));
    } else if (isWithdrawal && history.withdrawnNanos == nowNanos) {
      templates.remove(templates.size() - 1);
    }
    PodTemplate template = template(service, changes(service));
    boolean isNew = !template.equals(templates.get(templates.size() - 1));
    if (isNew) {
      history.byOnCall.set(
          templates.size(), isWithdrawal ? isOnCallRollingBack : isByOnCall(change));
      templates.add(template);
    }
    history.withdrawnNanos = isNew && isWithdrawal ? nowNanos : -1;
  }

  /** A command with a defect is the trainer's, and must look like any other deploy. */
  private static boolean isByOnCall(ActiveFault<?> change) {
    return Run.isCommandId(change.entry()) && FaultTypes.classify(change.fault()).isEmpty();
  }

  boolean isByOnCall(String service, int index) {
    History history = histories.get(service);
    return history != null && history.byOnCall.get(index);
  }

  /** Updates the version and the variables of an instance that has received a configuration. */
  void onConfigured(NodeId node, ServiceGraph graph) {
    String service = ServicePlan.serviceOf(node.name());
    Instance before = instance(node);
    List<Change> own =
        changes(service).stream().filter(each -> instancesOf(each).contains(node)).toList();
    PodTemplate template = template(service, own);
    Version version =
        own.stream().anyMatch(Release.class::isInstance) ? template.version() : firstVersion(node);
    Map<String, String> variables = environment(graph, service).values();
    variables.putAll(freeVariables(service, template));
    List<String> changed = PodTemplate.differences(before.variables(), variables);
    int revision = before.configRevision() + (changed.isEmpty() ? 0 : 1);
    instances.put(node, new Instance(version, variables, revision));
    if (!version.equals(before.version())) {
      ((ServiceSoftware) cluster.software(node)).install(version);
      log(new RolloutEvent.VersionStarted(node, service, version));
    }
    if (!changed.isEmpty()) {
      log(new RolloutEvent.ConfigReloaded(node, service, revision, changed));
    }
    ((ServiceSoftware) cluster.software(node)).setVariables(template.variables());
  }

  private ServiceEnvironment environment(ServiceGraph current, String service) {
    return new ServiceEnvironment(
        configured, current, service, ComposeFacts.of(cluster.scenario()));
  }

  private void log(RolloutEvent event) {
    if (cluster.scenario().model().hasApplicationLogs() && cluster.isUp(event.node())) {
      cluster.trace().record(event);
    }
  }

  private Instance instance(NodeId node) {
    return instances.computeIfAbsent(
        node,
        absent -> {
          String service = ServicePlan.serviceOf(node.name());
          Map<String, String> variables = environment(configured, service).values();
          return new Instance(firstVersion(node), variables, 0);
        });
  }

  Version versionOf(NodeId node) {
    return instance(node).version();
  }

  /** How often the variables of an instance have changed. */
  int configRevisionOf(NodeId node) {
    return instance(node).configRevision();
  }

  /** The first template of a service and that of each rollout; empty before the first rollout. */
  List<PodTemplate> history(String service) {
    History history = histories.get(service);
    return history == null ? List.of() : List.copyOf(history.templates);
  }

  /** The variables that were rolled out and are not settings of the simulation. */
  Map<String, String> freeVariables(String service) {
    return freeVariables(service, template(service, changes(service)));
  }

  private Map<String, String> freeVariables(String service, PodTemplate template) {
    Map<String, String> free = new TreeMap<>(template.variables());
    free.keySet().removeIf(environment(configured, service)::reads);
    return free;
  }

  void rollBack(ActiveFault<Rollback> command) {
    Rollback rollback = command.fault();
    Optional.ofNullable(histories.get(rollback.service()))
        .ifPresent(each -> each.withdrawnNanos = -1);
    isOnCallRollingBack = isByOnCall(command);
    rollback.select(active).forEach(ActiveFault::end);
    isOnCallRollingBack = false;
  }

  /** The command that returns to a template, if withdrawing changes leads there. */
  Optional<String> undoCommand(String service, PodTemplate template) {
    return rollbackCommand(new Rollback(service, 0, /* releases= */ false, ""), template::equals);
  }

  /** The command that returns to a version and keeps the variables. */
  Optional<String> downgradeCommand(String service, Version version) {
    boolean hasVariables = changes(service).stream().anyMatch(Configure.class::isInstance);
    return rollbackCommand(
        new Rollback(service, 0, hasVariables, ""), each -> each.version().equals(version));
  }

  /**
   * The command that gives a free variable an earlier value; empty if it has that value.
   *
   * @param value null to remove it
   * @throws IllegalArgumentException if it did not have the value before
   */
  Optional<String> restoreCommand(String service, String name, @Nullable String value) {
    if (value != null && value.equals(freeVariables(service).get(name))) {
      return Optional.empty();
    }
    Optional<String> command =
        rollbackCommand(
            new Rollback(service, 0, /* releases= */ false, name),
            each -> Objects.equals(each.variables().get(name), value));
    if (command.isEmpty()) {
      throw new IllegalArgumentException(
          "a new value of %s is not supported in the simulation; restore an earlier one, or remove it with %s-"
              .formatted(name, name));
    }
    return command;
  }

  /** Limits a rollback to the changes that came after a template. */
  private Optional<String> rollbackCommand(Rollback all, Predicate<PodTemplate> isWanted) {
    List<Change> covered = changes(all.service()).stream().filter(all::covers).toList();
    return IntStream.range(0, covered.size())
        .filter(kept -> isWanted.test(template(all.service(), covered.subList(0, kept))))
        .map(kept -> kept == 0 ? 0 : covered.size() - kept)
        .mapToObj(last -> new Rollback(all.service(), last, all.releases(), all.variable()))
        .map(rollback -> chaos(rollback).toString())
        .findFirst();
  }

  private List<Change> changes(String service) {
    return active.stream()
        .<Change>map(ActiveFault::fault)
        .filter(each -> each.service().equals(service))
        .toList();
  }

  private PodTemplate template(String service, List<Change> changes) {
    Version version = firstVersion(configured.instancesOf(service).get(0));
    Map<String, String> variables = new TreeMap<>();
    for (Change change : changes) {
      if (change instanceof Release release) {
        version = release.version();
      } else if (change instanceof Configure setting) {
        variables.put(setting.variable(), setting.value());
      }
    }
    return new PodTemplate(version, variables);
  }

  private Version firstVersion(NodeId node) {
    return cluster.scenario().topology().nodes().get(node.index()).version();
  }
}

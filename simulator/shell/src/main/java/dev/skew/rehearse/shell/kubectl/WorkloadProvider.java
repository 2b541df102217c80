package dev.skew.rehearse.shell.kubectl;

import dev.skew.rehearse.shell.Hosts;
import dev.skew.world.plugin.Plugin;
import dev.skew.world.plugin.Plugins;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What kubectl can change in the workloads of a system. The plugin's name is the role of the pods.
 * Changes are returned as fault commands, so that they are recorded.
 */
public interface WorkloadProvider extends Plugin {

  /** The settings that appear as environment variables, with their current values. */
  default Map<String, String> environment(Hosts hosts, String workload) {
    return Map.of();
  }

  /**
   * The commands that set a variable.
   *
   * @param value null to restore the configured one
   * @throws IllegalArgumentException for an unknown variable or an invalid value
   */
  default List<String> setVariable(
      Hosts hosts, String workload, String name, @Nullable String value) {
    throw new IllegalArgumentException(
        workload + " reads no environment variables in the simulation");
  }

  /** The versions that were rolled out, oldest first; empty if there never was a rollout. */
  default List<Version> rollouts(Hosts hosts, String workload) {
    return List.of();
  }

  /** The templates that were rolled out, oldest first; empty if there never was a rollout. */
  default List<PodTemplate> templates(Hosts hosts, String workload) {
    return rollouts(hosts, workload).stream().map(each -> new PodTemplate(each, Map.of())).toList();
  }

  /** Whether on-call rolled out the template at an index of {@link #templates}. */
  default boolean isByOnCall(Hosts hosts, String workload, int index) {
    return false;
  }

  /** The command that returns to an earlier template; empty if only its version can be deployed. */
  default Optional<String> undoCommand(Hosts hosts, String workload, PodTemplate template) {
    return Optional.empty();
  }

  /** The command that rolls a version out; empty if that is not simulated. */
  default Optional<String> deployCommand(Hosts hosts, String workload, Version version) {
    return Optional.empty();
  }

  /** The command that ends an eviction, if the node is still evicted. */
  default Optional<String> readmitCommand(Hosts hosts, NodeId node) {
    return Optional.empty();
  }

  /** The command that gives a pod an empty volume at its next start. */
  default Optional<String> deleteVolumeCommand(NodeId node) {
    return Optional.empty();
  }

  /** Whether a deleted volume is still in use. */
  default boolean isVolumeTerminating(Hosts hosts, NodeId node) {
    return false;
  }

  /** The provider for a role, or one that changes nothing. */
  static WorkloadProvider of(String role) {
    return Plugins.named(WorkloadProvider.class, role).orElse(() -> role);
  }
}

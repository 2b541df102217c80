package dev.skew.system.kubernetes.fault;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.skew.rehearse.scenario.Placed;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ConfigData;
import dev.skew.system.kubernetes.api.Container;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.ObjectStore;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Templated;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.node.Credentials;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.plugin.Plugins;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Replaces the values of a secret, while running containers keep those that they started with. */
record SecretRotation(KubernetesCluster kubernetes, FaultScope scope) {
  private static final List<String> ROTATED_AT = List.of("metadata", "annotations", "rotated-at");

  /** The variables of a container that come from a secret. */
  static List<Container.Variable> secretVariables(Container container) {
    return container.variables().stream()
        .filter(
            each -> each.source().filter(source -> source.kind() == ObjectKind.SECRET).isPresent())
        .toList();
  }

  /** What checks a program's credentials: its first dependency, preferably outside the cluster. */
  static Optional<String> issuer(String program, FaultScope scope) {
    List<String> inside = Placed.in(scope).stream().map(Placed::program).toList();
    return Plugins.of(Placed.Guest.class).stream()
        .flatMap(each -> each.dependencies(program, scope).stream())
        .min(Comparator.comparing(inside::contains));
  }

  Damage plan(ApiObject<?> workload) {
    ObjectStore store = kubernetes.store();
    Container container = ((Templated) workload).template().spec().containers().get(0);
    String issuer =
        issuer(container.program(), scope)
            .orElseThrow(() -> KubeRefusal.KUBE_NO_DEPENDENCY.exception(workload));
    for (Container.Variable variable : secretVariables(container)) {
      ObjectKey key =
          workload.key().sibling(ObjectKind.SECRET, variable.source().orElseThrow().name());
      ConfigData secret = store.find(ConfigData.class, key).orElse(null);
      Map<String, String> old = new TreeMap<>(secret == null ? Map.of() : secret.spec());
      old.entrySet()
          .removeIf(
              each ->
                  each.getValue().isEmpty()
                      || !List.of("", each.getKey()).contains(variable.value()));
      if (secret != null && !old.isEmpty()) {
        return rotate(secret, old, issuer);
      }
    }
    throw KubeRefusal.KUBE_NO_SECRET.exception(workload);
  }

  /** Every program that calls the issuer with an old value is rejected. */
  private Damage rotate(ConfigData secret, Map<String, String> old, String issuer) {
    ObjectStore store = kubernetes.store();
    Instant now = Instant.ofEpochSecond(store.secondsAt(store.nowNanos()));
    Map<String, String> fresh = new TreeMap<>();
    old.forEach(
        (key, value) ->
            fresh.put(key, UUID.nameUUIDFromBytes((value + now).getBytes(UTF_8)).toString()));
    Manifest rotated =
        secret
            .manifest()
            .patched(Trees.with(Trees.map("stringData", fresh), ROTATED_AT, now.toString()));
    List<Credentials.Revocation> revocations =
        Placed.in(scope).stream()
            .map(
                each ->
                    new Credentials.Revocation(each.program(), issuer, List.copyOf(old.values())))
            .filter(each -> issuer(each.program(), scope).equals(Optional.of(issuer)))
            .toList();
    return Damage.of(Change.of(secret.manifest(), rotated), "")
        .lasting(
            () -> {
              List<Runnable> undo =
                  revocations.stream().map(kubernetes.credentials()::revoke).toList();
              return () -> undo.forEach(Runnable::run);
            })
        .harmlessWhen(() -> isUnused(secret, old.values()));
  }

  /** Whether neither the secret nor a running container has the old values. */
  private boolean isUnused(ConfigData secret, Collection<String> old) {
    return Collections.disjoint(secret.spec().values(), old)
        && kubernetes.store().all(Pod.class).stream()
            .noneMatch(pod -> WorkloadProblems.isRejected(kubernetes, pod));
  }
}

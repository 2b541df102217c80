package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.Reason;
import dev.skew.kernel.text.InvalidDataException;
import dev.skew.kernel.text.Suggestions;
import dev.skew.kernel.text.YamlData;
import dev.skew.kernel.text.YamlText;
import dev.skew.rehearse.run.Run;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ChangeCause;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Namespace;
import dev.skew.system.kubernetes.api.Node;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.cluster.KubernetesSettings;
import dev.skew.system.kubernetes.fault.KubeAction.Apply;
import dev.skew.system.kubernetes.fault.KubeAction.Delete;
import dev.skew.system.kubernetes.fault.KubeAction.Evict;
import dev.skew.system.kubernetes.fault.KubeAction.Patch;
import dev.skew.system.kubernetes.fault.KubeAction.PatchType;
import dev.skew.system.kubernetes.fault.KubeAction.Restart;
import dev.skew.system.kubernetes.fault.KubeAction.Scale;
import dev.skew.system.kubernetes.fault.KubeAction.Trigger;
import dev.skew.system.kubernetes.fault.KubeAction.Undo;
import dev.skew.world.fault.FaultScope;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.PlannedFaults;
import dev.skew.world.fault.Refusal;
import dev.skew.world.fault.SelectionRefusedException;
import dev.skew.world.fault.spi.ActiveFault;
import dev.skew.world.fault.spi.Arguments;
import dev.skew.world.fault.spi.FaultType;
import dev.skew.world.fault.spi.Flag;
import dev.skew.world.fault.spi.Verb;
import dev.skew.world.topology.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** The commands that record what kubectl changes in a simulated cluster. */
public final class KubeActions {

  /** The kinds whose objects can have names that a scenario does not list. */
  private static final List<ObjectKind> GENERATED =
      List.of(ObjectKind.POD, ObjectKind.REPLICA_SET, ObjectKind.JOB, ObjectKind.CLAIM);

  static final Flag<ObjectKey> OBJECT =
      new Flag<>(
          "object",
          "KIND/NAME",
          KubeActions::object,
          ObjectKey::toString,
          null,
          "the object, such as deployment/web");
  static final Flag<String> NAMESPACE =
      new Flag<>(
          "namespace",
          "NAME",
          KubeActions::name,
          text -> text,
          "",
          "the namespace, if it is not that of the scenario");
  private static final Flag<Object> PATCH = data("patch", "the change, in JSON or YAML");
  private static final Flag<PatchType> TYPE =
      Flag.choice("type", PatchType.values(), PatchType.STRATEGIC, "the type of the patch");
  private static final Flag<Integer> REPLICAS = Flag.count("replicas", null, "the number of pods");
  private static final Flag<Integer> REVISION =
      Flag.count("to-revision", 0, "the revision, or 0 for the previous one");
  private static final Flag<String> JOB =
      new Flag<>("job", "NAME", KubeActions::name, text -> text, null, "the name of the new job");
  private static final Flag<OptionalInt> GRACE =
      new Flag<>(
          "grace-period",
          "SECONDS",
          text -> OptionalInt.of(REPLICAS.read().apply(text)),
          seconds -> seconds.isPresent() ? Integer.toString(seconds.getAsInt()) : "",
          OptionalInt.empty(),
          "replaces the grace period of a pod; 0 does not wait for its kubelet");

  private KubeActions() {}

  public static List<FaultType<?>> all() {
    return List.of(
        declare(
            FaultType.of("kube", "apply", Apply.class)
                .withoutNodes()
                .atOnce()
                .with(data("manifest", "the object, in JSON or YAML"), Apply::configuration)
                .with(NAMESPACE, Apply::namespace)
                .makeRecord("create or update an object, as kubectl apply does")),
        declare(
            on("patch", Patch.class)
                .with(TYPE, Patch::type)
                .with(PATCH, Patch::patch)
                .make(
                    "change fields of an object",
                    args -> new Patch(object(args), args.get(TYPE), args.get(PATCH)))),
        declare(
            on("scale", Scale.class)
                .with(REPLICAS, Scale::replicas)
                .make(
                    "set the replicas of a workload",
                    args -> new Scale(object(args), args.get(REPLICAS)))
                .mistakeIf(scale -> scale.replicas() == 0, "scaled-to-zero")),
        declare(
            on("restart", Restart.class)
                .make(
                    "replace the pods of a workload in a rollout",
                    args -> new Restart(object(args)))
                .withEffect(FaultType.Effect.RESTART)),
        declare(
            on("undo", Undo.class)
                .with(REVISION, Undo::revision)
                .make(
                    "roll a workload back to an earlier revision",
                    args -> new Undo(object(args), args.get(REVISION)))
                .withEffect(FaultType.Effect.ROLLBACK)),
        declare(
            on("trigger", Trigger.class)
                .with(JOB, Trigger::job)
                .make(
                    "start a job of a cron job now",
                    args -> new Trigger(object(args), args.get(JOB)))),
        declare(
            on("delete", Delete.class)
                .with(GRACE, Delete::graceSeconds)
                .make(
                    "delete an object and those that it owns",
                    args -> new Delete(object(args), args.get(GRACE)))
                .withEffect(FaultType.Effect.RESTART)),
        declare(
            on("evict", Evict.class)
                .with(GRACE, Evict::graceSeconds)
                .make(
                    "delete a pod if its disruption budget allows it",
                    args -> new Evict(object(args), args.get(GRACE)))
                .withEffect(FaultType.Effect.RESTART)));
  }

  private static <A extends KubeAction> Verb.Builder<A> on(String name, Class<A> type) {
    return FaultType.of("kube", name, type)
        .withoutNodes()
        .atOnce()
        .with(OBJECT, KubeAction::object)
        .with(NAMESPACE, action -> action.object().namespace());
  }

  private static <A extends KubeAction> FaultType<A> declare(FaultType<A> type) {
    return type.validate((action, scope) -> KubeFaults.lacksCluster(scope))
        .preflight((action, nodes, choices) -> preflight(action, choices.scope()))
        .locatedAt(action -> action.object().name())
        .referringTo(
            action -> action.object().toString(),
            (action, reason, cluster) -> neverExisted(action, cluster))
        .refuse(
            active ->
                rejection(
                    active.fault().object(),
                    () -> active.fault().prepare(active.get(KubernetesCluster.class))))
        .apply(
            active -> {
              KubernetesCluster cluster = active.get(KubernetesCluster.class);
              String author =
                  Run.isCommandId(active.entry()) ? ChangeCause.ON_CALL : ChangeCause.PIPELINE;
              cluster.api().runAs(author, active.fault().prepare(cluster));
              cluster.sync();
              endLiftedCordons(active, cluster);
            });
  }

  private static boolean neverExisted(KubeAction action, FaultScope scope) {
    Optional<ObjectKey> key = scope.find(KubernetesSettings.class).map(action::key);
    return !(action instanceof Apply)
        && key.isPresent()
        && scope
            .find(KubernetesCluster.class)
            .filter(cluster -> !cluster.store().hasEverHad(key.get()))
            .isPresent();
  }

  /** A change of its manifest can make a cordoned node schedulable. */
  private static void endLiftedCordons(ActiveFault<?> active, KubernetesCluster cluster) {
    for (ActiveFault<Mitigation.Cordon> cordon : active.active(Mitigation.Cordon.class)) {
      List<NodeId> lifted =
          cordon.nodes().stream()
              .filter(
                  id ->
                      cluster
                          .store()
                          .find(Node.class, ObjectKey.ofNode(id.name()))
                          .filter(node -> !node.spec().isUnschedulable())
                          .isPresent())
              .toList();
      if (!lifted.isEmpty()) {
        cordon.release(lifted);
        active.updateMitigations();
      }
    }
  }

  /** Why a change of an object is refused, if its check throws. */
  static Optional<Reason> rejection(ObjectKey object, Runnable check) {
    try {
      check.run();
      return Optional.empty();
    } catch (SelectionRefusedException e) {
      return Optional.of(e.reason());
    } catch (ApiException e) {
      return Optional.of(reasonOf(e));
    } catch (InvalidDataException e) {
      return Optional.of(reasonOf(ApiException.invalid(object, e)));
    }
  }

  /** The API server rejects an invalid object at any time. */
  private static Reason reasonOf(ApiException error) {
    Reason reason = Reason.verbatim(error.getMessage());
    return error.reason() == StatusReason.Invalid ? reason.asUnsupported() : reason;
  }

  /** Rejects an object that no run can have, and a patch that its manifest cannot take. */
  private static Optional<Reason> preflight(KubeAction action, FaultScope scope) {
    KubernetesSettings settings = scope.find(KubernetesSettings.class).orElse(null);
    PlannedFaults timeline = scope.find(PlannedFaults.class).orElse(null);
    if (settings == null || timeline == null || scope.withRole(KubernetesSettings.ROLE).isEmpty()) {
      return Optional.empty();
    }
    List<KubeAction> planned =
        timeline.faults().stream()
            .filter(KubeAction.class::isInstance)
            .map(KubeAction.class::cast)
            .toList();
    List<ObjectKey> known =
        new ArrayList<>(settings.objects().stream().map(Manifest::key).toList());
    Stream.of(Namespace.DEFAULT, settings.namespace())
        .forEach(name -> known.add(new ObjectKey(ObjectKind.NAMESPACE, "", name)));
    scope
        .withRole(KubernetesSettings.ROLE)
        .forEach(member -> known.add(ObjectKey.ofNode(member.id().name())));
    for (KubeAction each : planned) {
      if (each instanceof Trigger trigger) {
        known.add(each.key(settings).sibling(ObjectKind.JOB, trigger.job()));
      } else if (each instanceof Apply) {
        known.add(each.key(settings));
      }
    }
    ObjectKey key = action.key(settings);
    Optional<Reason> unknown = unknown(key, known);
    if (unknown.isEmpty()
        && action instanceof Patch patch
        && patch.type() != PatchType.JSON
        && planned.stream().filter(each -> each.key(settings).equals(key)).count() == 1) {
      return rejection(
          action.object(),
          () ->
              settings.objects().stream()
                  .filter(each -> each.key().equals(key))
                  .forEach(patch::applyTo));
    }
    return unknown;
  }

  private static Optional<Reason> unknown(ObjectKey key, List<ObjectKey> known) {
    List<String> namespaces =
        known.stream()
            .filter(each -> each.kind() == ObjectKind.NAMESPACE)
            .map(ObjectKey::name)
            .distinct()
            .toList();
    List<ObjectKey> near =
        known.stream().filter(each -> each.namespace().equals(key.namespace())).distinct().toList();
    boolean mayBeGenerated =
        GENERATED.contains(key.kind())
            && near.stream()
                .anyMatch(
                    each ->
                        !each.kind().templatePath().isEmpty()
                            && key.name().contains(each.name() + "-"));
    List<String> names = near.stream().map(ObjectKey::toString).toList();
    return Refusal.ifUnknown("namespace", key.namespace(), namespaces)
        .or(
            () ->
                mayBeGenerated
                    ? Optional.empty()
                    : Refusal.ifUnknown("object", key.toString(), names));
  }

  /**
   * Reads {@code KIND/NAME}.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  static ObjectKey object(String text) {
    String[] parts = text.split("/", 2);
    if (parts.length < 2) {
      throw new IllegalArgumentException(
          "must be a kind and a name, such as deployment/web, got " + text);
    }
    List<String> kinds = Stream.of(ObjectKind.values()).map(ObjectKind::singular).toList();
    ObjectKind kind =
        ObjectKind.named(parts[0])
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "has an unknown kind, " + parts[0] + Suggestions.hint(parts[0], kinds)));
    return new ObjectKey(kind, "", name(parts[1]));
  }

  static ObjectKey object(Arguments args) {
    return new ObjectKey(args.get(OBJECT).kind(), args.get(NAMESPACE), args.get(OBJECT).name());
  }

  private static String name(String text) {
    if (!text.matches("[a-z0-9][-a-z0-9.]{0,252}")) {
      throw new IllegalArgumentException(
          "must have a name of lowercase letters, digits, hyphens and dots, got " + text);
    }
    return text;
  }

  /** It is written as JSON on one line, whose escapes keep single quotes out of the quoted word. */
  private static Flag<Object> data(String name, String help) {
    return new Flag<>(
        name,
        "JSON",
        YamlData::parse,
        data -> "'" + YamlText.json(data).replace("'", "\\u0027") + "'",
        null,
        help);
  }
}

package dev.skew.system.kubernetes.rest;

import dev.skew.kernel.text.InvalidDataException;
import dev.skew.rehearse.shell.syntax.Escapes;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Manifest;
import dev.skew.system.kubernetes.api.Patches;
import dev.skew.system.kubernetes.api.Revisions;
import dev.skew.system.kubernetes.api.Template;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.fault.Configurations;
import dev.skew.system.kubernetes.fault.KubeAction;
import dev.skew.system.kubernetes.kubectl.Documents;
import dev.skew.system.kubernetes.kubectl.Kind;
import dev.skew.world.fault.grammar.ChaosLine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The shell line that an engineer would have typed for a change. A client sends a restart or a
 * rollback as a patch, but a drill judges each by its own rules.
 */
final class KubectlLines {

  private static final List<String> TEMPLATE = List.of("spec", "template");
  private static final List<String> RESTARTED =
      List.of("spec", "template", "metadata", "annotations", "kubectl.kubernetes.io/restartedAt");

  private KubectlLines() {}

  static String create(Target target, Object object) {
    Object owner =
        Trees.get(object, "metadata", "ownerReferences") instanceof List<?> owners
                && !owners.isEmpty()
            ? owners.get(0)
            : Map.of();
    if (target.kind() == Kind.JOB && "CronJob".equals(Trees.get(owner, "kind"))) {
      return line(
          target,
          "kubectl create job",
          target.name(),
          "--from=cronjob/" + Trees.get(owner, "name"));
    }
    Map<String, Object> configuration = Trees.with(object, Configurations.LAST_APPLIED_PATH, null);
    configuration.remove("status");
    return "printf %s "
        + Escapes.quote(Documents.inline(configuration))
        + " | "
        + line(target, "kubectl apply -f -");
  }

  static String scale(Target target, Object replicas) {
    return line(target, "kubectl scale", reference(target), "--replicas=" + replicas);
  }

  /** Without {@code graceSeconds}, the pod's own grace period applies. */
  static String delete(Target target, OptionalInt graceSeconds) {
    String line = line(target, "kubectl delete", reference(target), "--wait=false");
    if (graceSeconds.isEmpty()) {
      return line;
    }
    String force = graceSeconds.getAsInt() == 0 ? " --force" : "";
    return line + force + " --grace-period=" + graceSeconds.getAsInt();
  }

  /**
   * kubectl has no command for one eviction, so this is the action that a drain records for each
   * pod.
   */
  static String evict(Target target, OptionalInt graceSeconds) {
    return ChaosLine.chaos(new KubeAction.Evict(target.key(), graceSeconds)).toString();
  }

  /**
   * @param given the patch of the client; empty if it has sent the whole object
   */
  static String update(
      Target target, ApiObject<?> stored, Manifest old, Manifest result, Optional<Object> given) {
    Object replicas = result.get("spec", "replicas");
    if (replicas != null && differsOnlyAt(old, result, List.of("spec", "replicas"))) {
      return scale(target, replicas);
    }
    if (differsOnlyAt(old, result, List.of("spec", "unschedulable"))) {
      boolean isCordon = Boolean.TRUE.equals(result.get("spec", "unschedulable"));
      return line(target, isCordon ? "kubectl cordon" : "kubectl uncordon", target.name());
    }
    if (target.kind().isWorkload()
        && result.get(RESTARTED.toArray(String[]::new)) != null
        && differsOnlyAt(old, result, RESTARTED)) {
      return line(target, "kubectl rollout restart", reference(target));
    }
    Optional<Integer> revision =
        given.filter(KubectlLines::replacesTemplate).flatMap(patch -> revision(stored, result));
    if (revision.isPresent()) {
      return line(
          target, "kubectl rollout undo", reference(target), "--to-revision=" + revision.get());
    }
    return patch(target, old, result, given);
  }

  /**
   * Prefers the client's own patch, which is shorter than one that replaces whole lists, and keeps
   * concurrent changes.
   */
  private static String patch(
      Target target, Manifest old, Manifest result, Optional<Object> given) {
    Optional<Object> own = given.map(Patches::withoutArrangement);
    if (own.isPresent() && hasResult(old, own.get(), result)) {
      return line(target, "kubectl patch", reference(target), "-p", Documents.inline(own.get()));
    }
    String difference = Documents.inline(Patches.between(old.tree(), result.tree()));
    return line(target, "kubectl patch", reference(target), "--type=merge", "-p", difference);
  }

  private static boolean differsOnlyAt(Manifest old, Manifest result, List<String> path) {
    return old.with(path, null).equals(result.with(path, null));
  }

  private static boolean hasResult(Manifest old, Object patch, Manifest result) {
    try {
      return patch instanceof Map<?, ?> && old.patched(patch).equals(result);
    } catch (InvalidDataException e) {
      return false;
    }
  }

  /**
   * Whether a patch replaces the template, as {@code kubectl rollout undo} does for a deployment or
   * for a stateful set.
   */
  private static boolean replacesTemplate(Object patch) {
    return patch instanceof List<?> operations
        ? operations.stream().anyMatch(each -> "/spec/template".equals(Trees.get(each, "path")))
        : "replace".equals(Trees.get(patch, "spec", "template", "$patch"));
  }

  /**
   * Compares what templates mean, because a typed client adds empty fields and respells amounts.
   */
  private static Optional<Integer> revision(ApiObject<?> workload, Manifest result) {
    return Revisions.of(workload).descendingMap().values().stream()
        .filter(
            each ->
                meaning(result.with(TEMPLATE, each.deployed()).withDefaults())
                    .equals(meaning(result)))
        .map(Revisions.Revision::number)
        .findFirst();
  }

  private static List<Object> meaning(Manifest workload) {
    Template template = Template.of(Trees.copy(workload.get("spec", "template")));
    return List.of(template.labels(), template.annotations(), template.spec());
  }

  private static String reference(Target target) {
    return target.kind().singular() + "/" + target.name();
  }

  private static String line(Target target, String command, String... arguments) {
    Stream<String> namespace =
        target.namespace().isEmpty() ? Stream.empty() : Stream.of("-n", target.namespace());
    return command
        + Stream.concat(Stream.of(arguments), namespace)
            .map(each -> " " + Escapes.quote(each))
            .collect(Collectors.joining());
  }
}

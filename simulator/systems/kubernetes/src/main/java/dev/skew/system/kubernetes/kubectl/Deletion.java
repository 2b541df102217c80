package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Hazard;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.fault.KubeAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/** {@code kubectl delete} on a simulated cluster. */
record Deletion(ApiClient client) {

  static final Options OPTIONS =
      ManifestSource.OPTIONS
          .values("--grace-period", "--timeout")
          .optionalValues("--cascade")
          .flags("--force", "--now", "--wait", "--ignore-not-found");

  private static final String FORCE_WARNING =
      "Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.\n";

  /** What is lost with an object that cannot simply be created again, or that clients need. */
  static Optional<Hazard> hazard(Kind kind, String name) {
    String consequence =
        switch (kind) {
          case NAMESPACE -> "all workloads, settings and volumes in the namespace are deleted";
          case CLAIM, VOLUME -> "the data on the volume is lost as soon as no pod uses it";
          case DEPLOYMENT, STATEFUL_SET, SERVICE -> "its clients fail until it is created again";
          default -> "";
        };
    return Optional.of(
            Hazard.serious(kind.qualified() + "/" + name, "ran kubectl delete", consequence))
        .filter(hazard -> !consequence.isEmpty());
  }

  Turn run(List<String> words) {
    Arguments args = request().args();
    if (!args.value("--cascade", "").matches("|background|foreground|true")) {
      throw KubectlException.unsupported("--cascade=" + args.value("--cascade", ""));
    }
    OptionalInt grace = grace();
    long deadlineNanos = request().deadlineNanos(ClusterRollouts.MAX_WAIT);
    Optional<Turn> refusal =
        args.has("-f") || client.isDryRun() ? Optional.empty() : refuseVolumes(words);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    List<String> missing = new ArrayList<>();
    List<ApiObject<?>> targets = args.has("-f") ? ofFiles(words, missing) : named(words, missing);
    if (args.has("--ignore-not-found")) {
      missing.clear();
    } else if (targets.isEmpty() && missing.isEmpty()) {
      return Turn.print("No resources found");
    }
    Supplier<Turn> wait =
        () ->
            Request.then(
                args.isOff("--wait") || client.isDryRun()
                    ? Turn.print("")
                    : await(targets, deadlineNanos),
                () ->
                    missing.isEmpty() ? Turn.print("") : Turn.fail(1, String.join("\n", missing)));
    return new Turn.Output(
        new ShellAnswer("", isImmediate(grace) && !targets.isEmpty() ? FORCE_WARNING : "", 0),
        () -> Request.thenShown(Request.each(targets, each -> delete(each, grace)), wait));
  }

  /** A volume exists only as a part of its claim. */
  private Optional<Turn> refuseVolumes(List<String> words) {
    return request().findTargets(words).resources().stream()
        .filter(each -> each.kind() == Kind.VOLUME)
        .findFirst()
        .flatMap(volume -> hazard(volume.kind(), volume.name()))
        .map(hazard -> hazard.refuse("error"));
  }

  private List<ApiObject<?>> named(List<String> words, List<String> missing) {
    Request.Found found = request().findTargets(words);
    missing.addAll(found.missing());
    return found.resources().stream().<ApiObject<?>>map(client::object).toList();
  }

  private List<ApiObject<?>> ofFiles(List<String> words, List<String> missing) {
    List<ApiObject<?>> found = new ArrayList<>();
    for (ManifestSource source : ManifestSource.read(request(), words)) {
      ObjectKey key = source.action(client).key(client.cluster().settings());
      client
          .cluster()
          .store()
          .find(key)
          .ifPresentOrElse(
              found::add,
              () -> missing.add(source.refusal("deleting", ApiException.notFound(key))));
    }
    return found;
  }

  /** Only {@code --force} deletes at once. */
  private OptionalInt grace() {
    OptionalInt given =
        request().args().has("--now") ? OptionalInt.of(1) : request().seconds("--grace-period");
    if (request().args().has("--force")) {
      return OptionalInt.of(given.orElse(0));
    }
    return isImmediate(given) ? OptionalInt.of(1) : given;
  }

  private static boolean isImmediate(OptionalInt grace) {
    return grace.equals(OptionalInt.of(0));
  }

  /** An object can have gone with its owner, earlier in the same call. */
  private Turn delete(ApiObject<?> object, OptionalInt grace) {
    String message =
        "%s \"%s\" %s%s%s"
            .formatted(
                Kind.of(object.key().kind()).qualified(),
                object.name(),
                isImmediate(grace) ? "force deleted" : "deleted",
                object.namespace().isEmpty() ? "" : " from " + object.namespace() + " namespace",
                client.dryRunSuffix());
    String success = request().args().has("-o") ? client.report(object.manifest(), "") : message;
    if (!object.exists()) {
      return Turn.print(success);
    }
    Turn deletion =
        client.perform(
            new KubeAction.Delete(
                client.address(object.key()), object instanceof Pod ? grace : OptionalInt.empty()),
            success);
    return hazard(Kind.of(object.key().kind()), object.name())
        .filter(hazard -> holdsData(object) && !client.isDryRun())
        .map(hazard -> hazard.after(deletion))
        .orElse(deletion);
  }

  /** Other objects can be applied again, and the outage in between is simulated. */
  private boolean holdsData(ApiObject<?> object) {
    return object instanceof Claim
        || (object.key().kind() == ObjectKind.NAMESPACE
            && client.cluster().store().all(Pod.class).stream()
                .anyMatch(pod -> pod.namespace().equals(object.name())));
  }

  private Turn await(List<ApiObject<?>> targets, long deadlineNanos) {
    return targets.stream()
        .filter(ApiObject::exists)
        .findFirst()
        .map(
            left ->
                request().poll(deadlineNanos, timeout(left), () -> await(targets, deadlineNanos)))
        .orElseGet(() -> Turn.print(""));
  }

  private static String timeout(ApiObject<?> object) {
    String hint =
        switch (object.key().kind()) {
          case POD ->
              "\nhint: a pod stays until its kubelet has stopped it; --force removes it at once";
          case CLAIM -> "\nhint: a claim stays while a pod uses it";
          default -> "";
        };
    return "error: timed out waiting for the condition on "
        + object.key().kind().singular()
        + "s/"
        + object.name()
        + hint;
  }

  private Request request() {
    return client.request();
  }
}

package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.fault.KubeAction;
import java.util.ArrayList;
import java.util.List;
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

  Turn run(List<String> words) {
    Arguments args = request().args();
    if (!args.value("--cascade", "").matches("|background|foreground|true")) {
      throw KubectlException.unsupported("--cascade=" + args.value("--cascade", ""));
    }
    OptionalInt grace = grace();
    long deadlineNanos = request().deadlineNanos(ClusterRollouts.MAX_WAIT);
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
    return object.exists()
        ? client.perform(
            new KubeAction.Delete(
                client.address(object.key()), object instanceof Pod ? grace : OptionalInt.empty()),
            success)
        : Turn.print(success);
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

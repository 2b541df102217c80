package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.YamlData;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ApiObject;
import dev.skew.system.kubernetes.api.Deployment;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.Revisions;
import dev.skew.system.kubernetes.api.StatefulSet;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.fault.KubeAction;
import java.time.Duration;
import java.util.List;

/** {@code kubectl rollout} on a simulated cluster. */
record ClusterRollouts(ApiClient client) {

  static final Options OPTIONS =
      ApiClient.OPTIONS.values("--timeout", "--to-revision", "--revision").flags("-w --watch");

  /** The wait of a command without a timeout. It outlasts the default progress deadline. */
  static final Duration MAX_WAIT = Duration.ofMinutes(15);

  private static final List<String> COMMANDS =
      List.of("status", "history", "undo", "restart", "pause", "resume");

  Turn run(List<String> words) {
    String command = Request.subcommand("rollout", words, COMMANDS, "");
    List<Resource> targets = request().find(words.subList(1, words.size())).all();
    return targets.isEmpty()
        ? request().nothingFound()
        : Request.each(targets, target -> run(command, client.object(target)));
  }

  private Turn run(String command, ApiObject<?> workload) {
    if (!(workload instanceof Deployment) && !(workload instanceof StatefulSet)) {
      throw KubectlException.error(
          "expected a deployment or a stateful set, got " + ApiClient.reference(workload.key()));
    }
    ObjectKey address = client.address(workload.key());
    return switch (command) {
      case "status" -> RolloutWatch.run(request(), MAX_WAIT, () -> progress(workload));
      case "history" -> {
        if (request().args().has("-o")) {
          throw KubectlException.unsupported("-o with rollout history");
        }
        yield history(request(), workload);
      }
      case "restart" -> client.write(new KubeAction.Restart(address), "restarted", "");
      case "undo" -> {
        int revision = revision(request(), "--to-revision");
        String skipped =
            "skipped rollback (current template already matches revision %d)"
                .formatted(Revisions.find(workload, revision).number());
        yield client.write(new KubeAction.Undo(address, revision), "rolled back", skipped);
      }
      default -> pause(workload, command.equals("pause"));
    };
  }

  private static int revision(Request request, String option) {
    String text = request.args().value(option, "0");
    if (!text.matches("\\d{1,9}")) {
      throw KubectlException.error(option + " must be a revision number, got " + text);
    }
    return Integer.parseInt(text);
  }

  private RolloutWatch.Progress progress(ApiObject<?> workload) {
    if (!workload.exists()) {
      throw KubectlException.error("object has been deleted");
    }
    if (workload instanceof StatefulSet set) {
      StatefulSet.Status status = set.status();
      int partition =
          set.spec()
              .partition()
              .orElseThrow(
                  () ->
                      KubectlException.error(
                          "rollout status is only available for RollingUpdate strategy type"));
      return RolloutWatch.ofStatefulSet(
          set.replicas(),
          partition,
          new RolloutWatch.Counts(status.replicas(), status.updated(), status.ready()));
    }
    Deployment deployment = (Deployment) workload;
    int latest = Revisions.of(workload).keySet().stream().reduce(0, Math::max);
    int desired = revision(request(), "--revision");
    if (desired != 0 && desired != latest) {
      throw KubectlException.error(
          "desired revision (%d) is different from the running revision (%d)"
              .formatted(desired, latest));
    }
    if (deployment
        .condition(Deployment.PROGRESSING)
        .filter(each -> each.reason().equals(Deployment.TIMED_OUT))
        .isPresent()) {
      throw KubectlException.error(
          "deployment \"" + workload.name() + "\" exceeded its progress deadline");
    }
    Deployment.Status status = deployment.status();
    return RolloutWatch.ofDeployment(
        workload.name(),
        deployment.replicas(),
        new RolloutWatch.Counts(status.replicas(), status.updated(), status.available()));
  }

  static Turn history(Request request, ApiObject<?> workload) {
    int revision = revision(request, "--revision");
    String reference = ApiClient.reference(workload.key());
    Sheet sheet = new Sheet();
    if (revision > 0) {
      new PodDescription(sheet, new Times(request.hosts().premises()))
          .template(Revisions.find(workload, revision).template());
      return Turn.print(reference + " with revision #" + revision + "\n" + sheet.raw() + "\n");
    }
    sheet.row("REVISION", "CHANGE-CAUSE");
    Revisions.of(workload)
        .forEach((number, each) -> sheet.row(number, Rows.orNone(each.changeCause())));
    return Turn.print(reference + " \n" + sheet.aligned() + "\n");
  }

  private Turn pause(ApiObject<?> workload, boolean pauses) {
    String name = "%s \"%s\" ".formatted(workload.key().kind().resource(), workload.name());
    if (!(workload instanceof Deployment deployment)) {
      throw KubectlException.error(name + (pauses ? "pausing" : "resuming") + " is not supported");
    }
    if (deployment.spec().isPaused() == pauses) {
      throw KubectlException.error(name + (pauses ? "is already paused" : "is not paused"));
    }
    return client.patch(
        workload,
        Trees.nest(List.of("spec", "paused"), pauses ? true : YamlData.Null.VALUE),
        pauses ? "paused" : "resumed",
        "");
  }

  private Request request() {
    return client.request();
  }
}

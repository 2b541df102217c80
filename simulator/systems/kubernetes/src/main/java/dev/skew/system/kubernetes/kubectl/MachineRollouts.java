package dev.skew.system.kubernetes.kubectl;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.kubectl.Workload.Revision;
import dev.skew.world.fault.FaultSyntaxException;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.grammar.FaultGrammar;
import dev.skew.world.node.NodeHandle;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * {@code kubectl rollout} and {@code kubectl set} for machines that appear as pods.
 *
 * @param restarted how many processes of each pod had ended before this session's latest rolling
 *     restart
 */
record MachineRollouts(Request request, Map<String, String> restarted) {

  static final Options OPTIONS =
      Request.GLOBAL
          .values("--timeout", "--to-revision", "--revision", "-c --containers", "-e --env")
          .flags("-w --watch", "--list", "--overwrite")
          .unsupported("-f --from --local");

  private static final List<String> COMMANDS = List.of("status", "history", "undo", "restart");

  Turn rollout(List<String> words) {
    String command = Request.subcommand("rollout", words, COMMANDS, "pause|resume");
    return Request.each(
        request.find(words.subList(1, words.size())).all(),
        target ->
            switch (command) {
              case "status" -> status(target);
              case "history" -> history(target);
              case "undo" -> undo(target);
              default -> restart(target);
            });
  }

  private Workload workload(Resource target) {
    return Workload.of(request.hosts(), target);
  }

  private Turn status(Resource target) {
    return RolloutWatch.run(request, Request.MAX_WATCH, () -> progress(workload(target)));
  }

  private RolloutWatch.Progress progress(Workload workload) {
    return workload.kind() == Kind.DEPLOYMENT
        ? RolloutWatch.ofDeployment(workload.name(), workload.pods().size(), counts(workload))
        : RolloutWatch.ofStatefulSet(workload.pods().size(), 0, counts(workload));
  }

  private RolloutWatch.Counts counts(Workload workload) {
    List<KubePod> pods = workload.pods();
    String image = workload.image();
    long ready =
        pods.stream()
            .filter(pod -> pod.isReady() && request.hosts().machine(pod.id()).process() != null)
            .count();
    long updated =
        pods.stream()
            .filter(
                pod ->
                    pod.image().equals(image) && server(pod).life() > livesBeforeRestart(pod.id()))
            .count();
    return new RolloutWatch.Counts(pods.size(), updated, ready);
  }

  private NodeHandle server(KubePod pod) {
    return request.hosts().premises().operatingSystem(pod.id()).server();
  }

  private Turn history(Resource target) {
    ObjectKey key = workload(target).key();
    return ClusterRollouts.history(request, request.view().store().find(key).orElseThrow());
  }

  private static Revision revision(Workload workload, String revision) {
    Revision found =
        revision.matches("\\d{1,9}") ? workload.revisions().get(Integer.valueOf(revision)) : null;
    if (found == null) {
      throw KubectlException.error("unable to find specified revision " + revision + " in history");
    }
    return found;
  }

  private Turn undo(Resource target) {
    Workload workload = workload(target);
    String success = target.reference() + " rolled back";
    String revision = request.args().value("--to-revision", "0");
    if (!revision.equals("0")) {
      return restore(workload, revision(workload, revision), success);
    }
    Optional<String> own =
        workload.pods().stream()
            .findFirst()
            .flatMap(pod -> ToolProvider.of(request.hosts().machine(pod.id())).rollbackCommand());
    if (own.isPresent()) {
      return MachineChanges.change(own.get(), success);
    }
    Map.Entry<Integer, Revision> previous =
        workload.revisions().lowerEntry(workload.revisions().lastKey());
    if (previous == null) {
      throw KubectlException.error("no rollout history found for " + target.reference());
    }
    return restore(workload, previous.getValue(), success);
  }

  private Turn restore(Workload workload, Revision revision, String success) {
    Optional<String> line =
        revision
            .template()
            .flatMap(
                each -> workload.provider().undoCommand(request.hosts(), workload.name(), each));
    if (line.isPresent()) {
      return MachineChanges.change(line.get(), success);
    }
    if (!revision.variables().equals(workload.revisions().lastEntry().getValue().variables())) {
      throw KubectlException.unsupported("rolling out a withdrawn revision");
    }
    return deploy(workload, revision.image(), success);
  }

  private Turn deploy(Workload workload, String image, String success) {
    if (image.equals(workload.image())
        && workload.pods().stream().allMatch(pod -> pod.image().equals(image))) {
      return Turn.print("");
    }
    String tag = image.substring(image.lastIndexOf(':') + 1);
    if (!tag.matches(Version.PATTERN)
        || !image.matches("(.*/)?" + Pattern.quote(workload.container()) + ":[^:]*")) {
      throw KubectlException.error(
          "expected an image such as " + workload.image() + ", got " + image);
    }
    String line =
        workload
            .provider()
            .deployCommand(request.hosts(), workload.name(), Version.parse(tag))
            .orElseThrow(() -> KubectlException.unsupported("rolling out " + image));
    return MachineChanges.change(line, success);
  }

  /** Pods on dead machines are skipped. */
  private Turn restart(Resource target) {
    List<KubePod> pods =
        workload(target).pods().stream().filter(pod -> server(pod).isPowered()).toList();
    String success = target.reference() + " restarted";
    for (KubePod pod : pods) {
      boolean isDown = request.hosts().machine(pod.id()).process() == null;
      restarted.put(pod.id().name(), String.valueOf(server(pod).life() - (isDown ? 1 : 0)));
    }
    return pods.isEmpty()
        ? Turn.fail(
            1, "error: " + target.reference() + " has no pod that the simulation can restart")
        : MachineChanges.change(
            pods.stream()
                .map(pod -> chaos(new UnitAct.Restart()).on(pod.id()))
                .reduce((first, next) -> first.then(Duration.ofSeconds(10), next))
                .orElseThrow(),
            success);
  }

  Turn set(List<String> words) {
    String command = words.isEmpty() ? "" : words.get(0);
    if (!command.matches("env|image")) {
      throw KubectlException.error("only set env and set image are supported in the simulation");
    }
    Predicate<String> isChange = Request::isAssignment;
    List<String> changes =
        Stream.concat(words.stream().filter(isChange), request.args().values("-e").stream())
            .toList();
    List<Resource> targets =
        request.targets(words.stream().skip(1).filter(isChange.negate()).toList());
    if (changes.isEmpty() && !(command.equals("env") && request.args().has("--list"))) {
      throw KubectlException.error(
          "at least one "
              + (command.equals("env") ? "environment variable" : "image update")
              + " must be provided");
    }
    return Request.each(
        targets,
        target ->
            command.equals("env") ? setEnvironment(target, changes) : setImage(target, changes));
  }

  private Turn setImage(Resource target, List<String> changes) {
    Workload workload = workload(target);
    String[] change = changes.get(0).split("=", 2);
    if (changes.size() > 1
        || change.length < 2
        || !List.of("*", workload.container()).contains(change[0])) {
      throw KubectlException.error(
          "unable to find container named \""
              + change[0]
              + "\"; the only one is "
              + workload.container());
    }
    return deploy(workload, change[1], target.reference() + " image updated");
  }

  private Turn setEnvironment(Resource target, List<String> changes) {
    Workload workload = workload(target);
    if (changes.isEmpty()) {
      return Turn.print(
          "# %s %s, container %s\n"
                  .formatted(target.kind().title(), target.name(), workload.container())
              + workload.environment().entrySet().stream()
                  .map(each -> each + "\n")
                  .collect(Collectors.joining()));
    }
    changes.forEach(change -> commands(workload, change)); // nothing changes unless all are valid
    return Request.then(
        Request.each(
            changes,
            change ->
                Request.each(commands(workload, change), line -> MachineChanges.change(line, ""))),
        () -> Turn.print(target.reference() + " env updated"));
  }

  private List<String> commands(Workload workload, String change) {
    String[] parts = change.split("=", 2);
    String value = parts.length > 1 ? parts[1] : null;
    if (value != null && !value.matches("[\\w/][\\w.%:/@,=?&+-]*")) {
      throw KubectlException.error("invalid value in " + change + "; man kubectl lists the values");
    }
    try {
      String name = parts[0].replaceFirst("-$", "");
      boolean isOfFront = workload.hasNameOfFront() && name.startsWith("FREEZE_WRITES");
      Workload reader = isOfFront ? Workload.front(request.hosts()) : workload;
      List<String> lines =
          reader.provider().setVariable(request.hosts(), workload.name(), name, value);
      for (String line : lines) {
        FaultGrammar.parse(line);
      }
      return lines;
    } catch (FaultSyntaxException e) {
      throw KubectlException.error("invalid value in " + change + "; man kubectl lists the values");
    } catch (IllegalArgumentException e) {
      throw KubectlException.error(String.valueOf(e.getMessage()));
    }
  }

  private int livesBeforeRestart(NodeId pod) {
    return Integer.parseInt(restarted.getOrDefault(pod.name(), "-1"));
  }
}

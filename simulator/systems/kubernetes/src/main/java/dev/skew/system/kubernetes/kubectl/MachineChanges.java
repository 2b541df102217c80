package dev.skew.system.kubernetes.kubectl;

import static dev.skew.world.fault.grammar.ChaosLine.chaos;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ServerData;
import dev.skew.rehearse.shell.ToolProvider;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.kubectl.WorkloadProvider;
import dev.skew.world.fault.Mitigation;
import dev.skew.world.fault.RunbookAct;
import dev.skew.world.fault.UnitAct;
import dev.skew.world.fault.grammar.ChaosLine;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands that change machines as pods and nodes, and the number of replicas. */
record MachineChanges(Request request, MachineView machines) {

  static final Options OPTIONS =
      Request.GLOBAL
          .optionalValues("--dry-run")
          .values("--grace-period", "--timeout", "--replicas", "-p --patch", "--type")
          .flags("--force", "--now", "--wait", "--ignore-not-found", "--ignore-daemonsets")
          .flags("--delete-emptydir-data", "--delete-local-data", "--disable-eviction")
          .unsupported("-f --cascade --current-replicas --pod-selector");

  private static final Pattern REPLICAS =
      Pattern.compile(
          "\\{\"spec\":\\{\"replicas\":(\\d+)}}|\\[\\{\"op\":\"replace\",\"path\":\"/spec/replicas\",\"value\":(\\d+)}]");

  static Turn change(String line, String success) {
    return Acts.of(line, success, "error: ");
  }

  static Turn change(ChaosLine line, String success) {
    return change(line.toString(), success);
  }

  private static Turn changeCordon(Resource node, boolean isCordoned, String verb) {
    Mitigation action = isCordoned ? new Mitigation.Cordon() : new Mitigation.Uncordon();
    return change(chaos(action).on(node.name()), node.reference() + " " + verb);
  }

  Turn run(String command, List<String> words) {
    if (!request.args().value("--dry-run", "none").equals("none")) {
      return dryRun(command, words);
    }
    return switch (command) {
      case "cordon" -> cordon(words);
      case "uncordon" -> uncordon(words);
      case "drain" -> drain(words);
      case "delete" -> delete(words);
      case "patch" -> patch(words);
      default -> scale(words, request.args().value("--replicas", ""), "scaled");
    };
  }

  /** Checks only that the objects exist, as the client does. */
  private Turn dryRun(String command, List<String> words) {
    if (!request.args().value("--dry-run", "").matches("|client")
        || command.matches("patch|scale")) {
      throw KubectlException.error(
          "only --dry-run=client of delete, cordon, uncordon and drain is supported");
    }
    boolean deletes = command.equals("delete");
    return Request.each(
        deletes ? request.targets(words) : request.nodes(words),
        each ->
            Turn.print(
                (deletes
                        ? each.kind().qualified() + " \"" + each.name() + "\" deleted"
                        : each.reference() + " " + command + "ed")
                    + " (dry run)"));
  }

  private Turn cordon(List<String> words) {
    return Request.each(request.nodes(words), node -> setCordon(node, "cordon"));
  }

  /** Uncordons nodes, and brings back the pod that a drain has evicted. */
  private Turn uncordon(List<String> words) {
    return Request.each(
        request.nodes(words),
        node -> {
          Machine machine = machines.machine(node);
          Optional<String> readmit =
              WorkloadProvider.of(machine.role()).readmitCommand(request.hosts(), machine.id());
          return Request.then(
              setCordon(node, "uncordon"),
              () -> readmit.map(line -> change(line, "")).orElse(Turn.print("")));
        });
  }

  private Turn setCordon(Resource node, String command) {
    boolean isCordoned = request.hosts().premises().isCordoned(machines.machine(node).id());
    return isCordoned == command.equals("cordon")
        ? Turn.print(node.reference() + " already " + command + "ed")
        : changeCordon(node, !isCordoned, command + "ed");
  }

  private Turn drain(List<String> words) {
    return Request.each(
        request.nodes(words),
        node -> Request.then(setCordon(node, "cordon"), () -> evict(machines.machine(node))));
  }

  private Turn evict(Machine node) {
    String refusal = "error when evicting pods/\"" + node.id() + "\" -n \"default\": ";
    Optional<String> line =
        ToolProvider.of(node).evictCommand(node.id(), request.args().has("--force"));
    return line.isPresent()
        ? Acts.of(
            line.get(), "pod/" + node.id() + " evicted\nnode/" + node.id() + " drained", refusal)
        : Turn.fail(
            1, refusal + "Cannot evict pod as it would violate the pod's disruption budget.");
  }

  /** Volumes go first, so that a pod that is deleted with its volume starts without it. */
  private Turn delete(List<String> words) {
    List<Resource> targets =
        request.args().has("--ignore-not-found") && words.size() > 1
            ? request.find(words).resources()
            : request.targets(words);
    return Request.each(
        targets.stream().sorted(Comparator.comparing(each -> each.kind() != Kind.CLAIM)).toList(),
        this::delete);
  }

  private Turn delete(Resource target) {
    String deleted = target.kind().qualified() + " \"" + target.name() + "\" ";
    if (target.kind() == Kind.POD) {
      return deletePod(
          target, deleted + (request.args().has("--force") ? "force deleted" : "deleted"));
    }
    Optional<String> line = Optional.empty();
    if (target.kind() == Kind.CLAIM) {
      Machine owner =
          request.hosts().named(target.name().substring("data-".length())).orElseThrow();
      line = WorkloadProvider.of(owner.role()).deleteVolumeCommand(owner.id());
    } else if (target.kind().isWorkload()) {
      line = Workload.of(request.hosts(), target).stopCommand();
    }
    return line.map(each -> change(each, deleted + "deleted"))
        .or(
            () ->
                isDisposable(target)
                    ? Optional.empty()
                    : Deletion.hazard(target.kind(), target.name())
                        .map(each -> each.refuse("error")))
        .orElseThrow(() -> KubectlException.unsupported("deleting " + target.reference()));
  }

  /** Whether it is the volume of a server whose data a repair may delete. */
  private boolean isDisposable(Resource target) {
    String claim = target.kind() == Kind.VOLUME ? target.text("spec.claimRef.name") : target.name();
    return request
        .hosts()
        .named(claim.replaceFirst("^data-", ""))
        .flatMap(owner -> ToolProvider.of(owner).data(request.hosts(), owner.id()))
        .filter(ServerData::isDisposable)
        .isPresent();
  }

  /**
   * Waits until the kubelet has reported the new pod, even with {@code --wait=false}: the old one
   * would still look ready. On a dead machine, there is no new pod.
   */
  private Turn deletePod(Resource pod, String success) {
    if (!machines.isReachable(pod)) {
      return Turn.fail(
          1,
          "error: node %s is unreachable, so the pod is not replaced until the node returns"
              .formatted(pod.name()));
    }
    return Request.then(
        change(chaos(new UnitAct.Restart()).on(pod.name()), success),
        () -> new Turn.Sleep(Duration.ofSeconds(1), () -> Turn.print("")));
  }

  private Turn patch(List<String> words) {
    String text = request.args().value("-p", "").replaceAll("\\s", "");
    if (text.matches("\\{\"spec\":\\{\"unschedulable\":(true|false|null)}}")) {
      return Request.each(request.targets(words), node -> patchNode(node, text.contains("true")));
    }
    Matcher patch = REPLICAS.matcher(text);
    if (!patch.matches()) {
      throw KubectlException.error(
          "patch supports only unschedulable and replicas, as in '{\"spec\":{\"replicas\":0}}'");
    }
    return scale(words, patch.group(1) == null ? patch.group(2) : patch.group(1), "patched");
  }

  private Turn patchNode(Resource node, boolean isUnschedulable) {
    if (node.kind() != Kind.NODE) {
      throw KubectlException.error("only a node has the field spec.unschedulable");
    }
    return request.hosts().premises().isCordoned(machines.machine(node).id()) == isUnschedulable
        ? Turn.print(node.reference() + " patched (no change)")
        : changeCordon(node, isUnschedulable, "patched");
  }

  /**
   * Sets the number of replicas.
   *
   * @param verb the verb for the success message, such as {@code scaled}
   */
  private Turn scale(List<String> words, String replicas, String verb) {
    if (!replicas.matches("\\d{1,4}")) {
      throw KubectlException.error(
          replicas.isEmpty()
              ? "required flag(s) \"replicas\" not set"
              : "--replicas must be a number from 0 to 9999, got " + replicas);
    }
    return Request.each(
        request.targets(words),
        target ->
            scale(
                Workload.of(request.hosts(), target),
                Integer.parseInt(replicas),
                target.reference() + " " + verb));
  }

  private static Turn scale(Workload workload, int count, String success) {
    int current = workload.status().replicas();
    if (workload.hasNameOfFront()
        && (count == 0 || Workload.front(workload.hosts()).status().replicas() == 0)) {
      return change(
          chaos(count == 0 ? RunbookAct.FreezeWrites.class : RunbookAct.ResumeWrites.class),
          success);
    }
    if (count == current) {
      return Turn.print(success);
    }
    if (count != 0 || workload.stopCommand().isEmpty()) {
      throw KubectlException.error(
          "cannot scale %s from %d to %d; the simulation can only scale client programs to 0, and api-server to or from 0"
              .formatted(workload.name(), current, count));
    }
    return change(workload.stopCommand().orElseThrow(), success);
  }
}

package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.YamlNodes;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.DateOptions;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.OptionException;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.rehearse.shell.VirtualFiles;
import dev.skew.system.kubernetes.api.ApiException;
import dev.skew.system.kubernetes.api.Claim;
import dev.skew.system.kubernetes.api.ObjectKey;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.system.kubernetes.api.Trees;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.node.ContainerProcess;
import dev.skew.system.kubernetes.node.Kubelet;
import dev.skew.system.kubernetes.node.Volume;
import dev.skew.world.host.Cgroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The programs that {@code kubectl exec} runs in a container of a simulated cluster. */
record PodShell(KubernetesCluster cluster, Pod pod, Kubelet kubelet, ContainerProcess process) {

  private static final Options DF =
      Options.gnu("df").flags("-h --human-readable", "-i --inodes", "-k", "-P --portability");

  private static final String CGROUP = "/sys/fs/cgroup/";
  private static final String CGROUP_FILES = "cpu.stat, cpu.max, memory.current and memory.max";

  /** The diagnostic programs that a slim image lacks. */
  private static final String ABSENT =
      "h?top|ps|free|vmstat|iostat|ss|netstat|lsof|ip|ifconfig|ping|traceroute|telnet|tcpdump|strace";

  private static final String HINT =
      "a container runs only env, printenv, date, df, hostname, %s; cat also reads %s in %s; filter their output outside the pod, and use kubectl logs, top or delete pod"
          .formatted(PodNetwork.TOOLS, CGROUP_FILES, CGROUP);

  /** The kubelet that can start a program in a pod. */
  static Kubelet kubeletOf(KubernetesCluster cluster, Pod pod) {
    if (pod.node().isEmpty()) {
      throw KubectlException.badRequest("pod " + pod.name() + " does not have a host assigned");
    }
    if (pod.hasEnded()) {
      throw KubectlException.error(
          "cannot exec into a container in a completed pod; current phase is "
              + pod.status().phase().label());
    }
    Kubelet kubelet =
        cluster
            .kubelet(pod.node())
            .orElseThrow(() -> ApiException.notFound(ObjectKey.ofNode(pod.node())));
    if (!cluster.isConnected(kubelet)) {
      throw KubectlException.unreachable(Hosts.address(kubelet.machine().id()));
    }
    return kubelet;
  }

  static PodShell open(KubernetesCluster cluster, Pod pod, String container) {
    Kubelet kubelet = kubeletOf(cluster, pod);
    ContainerProcess process =
        kubelet.worker(pod).stream()
            .flatMap(each -> each.containers().stream())
            .filter(each -> each.spec().name().equals(container))
            .flatMap(each -> each.process().stream())
            .findFirst()
            .orElseThrow(() -> KubectlException.notRunning(container));
    return new PodShell(cluster, pod, kubelet, process);
  }

  /** The words of a script that is one plain command; otherwise the same command. */
  static List<String> unwrapped(List<String> command) {
    return command.size() == 3
            && command.get(0).matches("(.*/)?(ba)?sh")
            && command.get(1).equals("-c")
            && command.get(2).matches("(env|printenv|hostname|date|df|cat)\\b[\\w ./-]*")
        ? List.of(command.get(2).strip().split(" +"))
        : command;
  }

  Turn run(Request request, List<String> typed) {
    List<String> command = unwrapped(typed);
    String program = command.get(0).replaceFirst(".*/", "");
    List<String> words = command.subList(1, command.size());
    if (program.equals("printenv") || (program.equals("env") && words.isEmpty())) {
      return environment(words);
    }
    if (program.equals("hostname") && words.isEmpty()) {
      return Turn.print(pod.name());
    }
    if (program.equals("date")) {
      return DateOptions.ALL.run(
          request.call().withWords(words), args -> date(request, words, args));
    }
    if (program.equals("df")) {
      return DF.run(request.call().withWords(words), this::df);
    }
    if (program.matches(ABSENT)) {
      throw KubectlException.error(
          "Internal error occurred: error executing command in container: OCI runtime exec failed: exec failed: unable to start container process: exec: \"%s\": executable file not found in $PATH\nhint: %s"
              .formatted(program, HINT));
    }
    if (words.stream().anyMatch(each -> each.contains(CGROUP))) {
      // A script would read the files of the bastion.
      if (!program.equals("cat")) {
        throw unsupported(command);
      }
      String text =
          words.stream()
              .map(path -> cgroupFile(path).orElseThrow(() -> unsupported(command)) + "\n")
              .collect(Collectors.joining());
      String hint =
          words.contains(CGROUP + "cpu.stat")
              ? "hint: the other counters of cpu.stat are not simulated\n"
              : "";
      return Turn.done(ShellAnswer.of(text).withHints(hint));
    }
    return PodNetwork.of(request, pod, kubelet)
        .start(command, variables())
        .orElseThrow(() -> unsupported(command));
  }

  /** A container reads the clock of its node, and lacks the privilege to set it. */
  private Turn date(Request request, List<String> words, Arguments args) throws OptionException {
    if (args.has("--set")) {
      throw args.error("cannot set date: Operation not permitted");
    }
    List<String> command = Stream.concat(Stream.of("date"), words.stream()).toList();
    Call call = request.call();
    return request.session().run(call, kubelet.machine().id(), command, call.stdin());
  }

  private static KubectlException unsupported(List<String> command) {
    return KubectlException.error(
        "\"%s\" is not supported in the simulation: %s"
            .formatted(YamlNodes.shorten(String.join(" ", command)), HINT));
  }

  /** The content of a file as in cgroup v2, which counts periods only under a limit. */
  private Optional<String> cgroupFile(String path) {
    Resources limits = process.spec().limits();
    Cgroup cgroup = process.cgroup();
    long periodMicros = Cgroup.PERIOD_NANOS / 1000;
    boolean hasQuota = limits.milliCpu() > 0;
    return Optional.ofNullable(
        switch (path) {
          case CGROUP + "cpu.stat" ->
              "usage_usec %d\nnr_periods %d\nnr_throttled %d"
                  .formatted(
                      Math.round(cgroup.cpuSeconds() * 1e6),
                      hasQuota ? cgroup.periods() : 0,
                      cgroup.throttledPeriods());
          case CGROUP + "cpu.max" ->
              orMax(limits.milliCpu() * periodMicros / 1000) + " " + periodMicros;
          case CGROUP + "memory.current" -> Long.toString(process.memoryBytes());
          case CGROUP + "memory.max" -> orMax(limits.memoryBytes());
          default -> null;
        });
  }

  private static String orMax(long limit) {
    return limit == 0 ? "max" : Long.toString(limit);
  }

  /** The manifest overrides what the runtime and the kubelet give every container. */
  private Map<String, String> variables() {
    Map<String, String> variables = new TreeMap<>();
    variables.put("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
    variables.put("HOME", "/root");
    variables.put("HOSTNAME", pod.name());
    variables.put("KUBERNETES_SERVICE_HOST", "10.96.0.1");
    variables.put("KUBERNETES_SERVICE_PORT", "443");
    variables.putAll(process.environment());
    return variables;
  }

  private Turn environment(List<String> names) {
    Map<String, String> variables = variables();
    Stream<String> lines =
        names.isEmpty()
            ? variables.entrySet().stream().map(Object::toString)
            : names.stream().map(variables::get).filter(Objects::nonNull);
    return Turn.done(
        new ShellAnswer(
            lines.map(line -> line + "\n").collect(Collectors.joining()),
            "",
            variables.keySet().containsAll(names) ? 0 : 1));
  }

  /** The volumes of the claims that the container mounts, by path. */
  private Map<String, Claim> mounts() {
    Map<String, Claim> mounts = new TreeMap<>();
    String filter =
        ".spec.containers[?(@.name==\"" + process.spec().name() + "\")].volumeMounts[*]";
    for (Object mount : JsonPath.select(filter, pod.manifest().tree())) {
      Optional.ofNullable(pod.spec().volumes().get(String.valueOf(Trees.get(mount, "name"))))
          .flatMap(
              source ->
                  cluster
                      .store()
                      .find(Claim.class, pod.key().sibling(source.kind(), source.name())))
          .ifPresent(claim -> mounts.put(String.valueOf(Trees.get(mount, "mountPath")), claim));
    }
    return mounts;
  }

  private Turn df(Arguments args) throws OptionException {
    Map<String, Claim> mounts = mounts();
    List<List<String>> rows = new ArrayList<>();
    String titles = usageTitles(args);
    rows.add(List.of(("Filesystem," + titles + ",Mounted on").split(",", -1)));
    for (String path : args.operands().isEmpty() ? List.copyOf(mounts.keySet()) : args.operands()) {
      Map.Entry<String, Claim> mount =
          mounts.entrySet().stream()
              .filter(each -> VirtualFiles.isWithin(path, each.getKey()))
              .reduce((outer, inner) -> inner)
              .orElseThrow(
                  () ->
                      args.error(path + ": only persistent volumes are simulated in a container"));
      Volume volume = cluster.volumes().of(mount.getValue());
      long size = args.has("-i") ? volume.inodes() : volume.capacityBytes();
      long used = args.has("-i") ? volume.usedInodes() : volume.usedBytes();
      List<String> row =
          new ArrayList<>(
              List.of(
                  "/dev/sd"
                      + (char) ('b' + List.copyOf(mounts.keySet()).indexOf(mount.getKey()) % 25)));
      Stream.of(size, used, size - used).forEach(amount -> row.add(format(amount, args)));
      row.addAll(List.of((long) Math.ceil(100.0 * used / size) + "%", mount.getKey()));
      rows.add(row);
    }
    String hint =
        args.operands().isEmpty()
            ? "hint: only persistent volumes are listed; for the root filesystem, run df on "
                + kubelet.machine().id()
                + "\n"
            : "";
    return Turn.done(ShellAnswer.of(Columns.align(rows, 2, /* padsLast= */ false)).withHints(hint));
  }

  private static String usageTitles(Arguments args) {
    if (args.has("-i")) {
      return "Inodes,IUsed,IFree,IUse%";
    }
    return args.has("-h") ? "Size,Used,Avail,Use%" : "1K-blocks,Used,Available,Use%";
  }

  private static String format(long amount, Arguments args) {
    return args.has("-h")
        ? Columns.humanSize(amount)
        : Long.toString(args.has("-i") ? amount : (amount + 1023) / 1024);
  }
}

package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Origin;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.kubernetes.api.Pod;
import dev.skew.system.kubernetes.cluster.KubernetesCluster;
import dev.skew.system.kubernetes.node.Kubelet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The tools that test names and ports from a pod, and {@code kubectl run} and {@code debug}. These
 * two commands create no object: the tool runs at once, whatever the image.
 */
record PodNetwork(Request request, Origin origin) {
  static final Options RUN =
      Request.GLOBAL
          .flags("-i --stdin", "-t --tty", "-q --quiet", "--rm", "--attach", "--command")
          .values("--image", "--restart");
  static final Options DEBUG =
      Request.GLOBAL
          .flags("-i --stdin", "-t --tty", "-q --quiet")
          .values("--image", "--target", "--profile", "-c --container");
  static final String TOOLS =
      "curl, wget, nc, nslookup, dig, host, getent and cat /etc/resolv.conf";

  private static final Set<String> NETWORK_TOOLS =
      Set.of("curl", "wget", "nc", "nslookup", "dig", "host", "getent");
  private static final Set<String> SHELLS = Set.of("sh", "bash");

  private static final String RESOLV_CONF =
      """
      search %s.svc.cluster.local svc.cluster.local cluster.local
      nameserver 10.96.0.10
      options ndots:5""";

  static PodNetwork of(Request request, Pod pod, Kubelet kubelet) {
    String address =
        kubelet.worker(pod).map(each -> request.hosts().addressOf(each.address())).orElse("");
    return new PodNetwork(request, new Origin(kubelet.machine().id(), pod.namespace(), address));
  }

  /** Runs on the first node that is connected and not cordoned. */
  static Turn run(Request request, KubernetesCluster cluster, List<String> words) {
    if (!request.args().has("--rm") || request.args().beforeDashes().size() != 2) {
      throw KubectlException.error(
          "only a temporary pod is supported: kubectl run NAME --rm -it --image=busybox -- COMMAND");
    }
    Kubelet kubelet =
        cluster.kubelets().stream()
            .filter(
                each ->
                    cluster.isConnected(each)
                        && !request.hosts().premises().isCordoned(each.machine().id()))
            .findFirst()
            .orElseThrow(() -> KubectlException.error("timed out waiting for the condition"));
    String deleted = request.args().has("-q") ? "" : "pod \"" + words.get(0) + "\" deleted\n";
    return new PodNetwork(request, new Origin(kubelet.machine().id(), request.namespace(), ""))
        .inImage()
        .andThen(answer -> Turn.done(answer.then(new ShellAnswer(deleted, "", answer.exitCode()))));
  }

  /** Shares the network of a pod, even if its own containers do not run. */
  static Turn debug(Request request, KubernetesCluster cluster, List<String> words) {
    if (request.args().beforeDashes().size() != 2 || words.get(0).matches("(no|nodes?)/.*")) {
      throw KubectlException.error(
          "only kubectl debug POD -it --image=busybox -- COMMAND is supported; for a node, use ssh");
    }
    Resource found = request.pods(words.get(0)).get(0);
    Pod pod =
        cluster.store().all(Pod.class).stream()
            .filter(
                each ->
                    each.name().equals(found.name()) && each.namespace().equals(found.namespace()))
            .findFirst()
            .orElseThrow();
    return of(request, pod, PodShell.kubeletOf(cluster, pod)).inImage();
  }

  /** The entry point of curl's image passes options and URLs to curl. */
  private Turn inImage() {
    Arguments args = request.args();
    String image =
        args.value("--image")
            .orElseThrow(() -> KubectlException.error("required flag(s) \"image\" not set"));
    List<String> command = new ArrayList<>(args.afterDashes());
    if (command.isEmpty()) {
      command.add("sh");
    } else if (image.contains("curl") && command.get(0).matches("-.*|https?:.*")) {
      command.add(0, "curl");
    }
    return start(PodShell.unwrapped(command), Map.of())
        .orElseThrow(
            () -> KubectlException.error("this container runs only " + TOOLS + ", also in sh -c"));
  }

  /** Returns empty if the command is neither a network tool nor a script. */
  Optional<Turn> start(List<String> command, Map<String, String> environment) {
    String program = command.get(0).replaceFirst(".*/", "");
    List<String> words = command.subList(1, command.size());
    if (program.equals("cat") && words.equals(List.of("/etc/resolv.conf"))) {
      return Optional.of(Turn.print(RESOLV_CONF.formatted(origin.namespace())));
    }
    if (SHELLS.contains(program) && (words.size() < 2 || !words.get(0).equals("-c"))) {
      throw KubectlException.error(
          "an interactive shell in a container is not supported; add a command, such as -- nslookup NAME or -- sh -c 'COMMANDS'");
    }
    boolean isInstalled = NETWORK_TOOLS.contains(program) || SHELLS.contains(program);
    return isInstalled ? Optional.of(call(program, words, environment)) : Optional.empty();
  }

  private Turn call(String program, List<String> words, Map<String, String> environment) {
    Map<String, String> variables = new TreeMap<>(environment);
    variables.put(Origin.VARIABLE, origin.text());
    Call parent = request.call();
    Call.Environment own = parent.environment();
    Call.Environment inContainer =
        new Call.Environment(variables, "/tmp", own.user(), own.isTerminal());
    // The call has the bastion's files, so that a script cannot change those of the node.
    return request
        .session()
        .run(new Call(program, words, parent.stdin(), null, parent.depth() + 1, inContainer));
  }
}

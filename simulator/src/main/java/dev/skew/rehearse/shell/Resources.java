package dev.skew.rehearse.shell;

import dev.skew.observe.table.Machine;
import java.util.Optional;
import java.util.function.Function;

/** Finds what a call of kubectl names, or says as the API server does that there is none. */
record Resources(Hosts hosts) {

  /**
   * A resource as it was typed: {@code pod/etcd-0} or {@code pod etcd-0}.
   *
   * @param kind in the singular or plural, or short
   * @param name may be empty
   */
  record Named(String kind, String name) {

    /** What stands at a place among the words of a call. */
    static Named at(Flags flags, int place) {
      String[] parts = flags.word(place).split("/", 2);
      return new Named(parts[0], parts.length > 1 ? parts[1] : flags.word(place + 1));
    }

    boolean isPod() {
      return kind.matches("pods?|po");
    }

    boolean isNode() {
      return kind.matches("nodes?|no");
    }

    boolean isDeployment() {
      return kind.matches("deployments?|deploy");
    }

    boolean isStatefulSet() {
      return kind.matches("statefulsets?|sts");
    }
  }

  Turn pod(String name, Function<Machine, Turn> then) {
    String pod = name.replaceFirst("^pods?/", "");
    return pod.isEmpty()
        ? Turn.fail(
            1,
            """
            error: pod, type/name or --filename must be specified
            hint: kubectl get pods lists the pods; set $POD with POD=etcd-0
            """)
        : find("pods", pod, then);
  }

  Turn node(String name, Function<Machine, Turn> then) {
    String node = name.replaceFirst("^nodes?/", "");
    return node.isEmpty()
        ? Turn.fail(1, "error: USAGE: a node name is required, such as etcd-0")
        : find("nodes", node, then);
  }

  private Turn find(String kind, String name, Function<Machine, Turn> then) {
    Optional<Machine> machine = hosts.named(name);
    return machine.map(then).orElseGet(() -> notFound(kind, name));
  }

  static Turn notFound(String kind, String name) {
    String hint =
        name.matches("(?i).*-x|node|pod")
            ? "\nhint: %s is a placeholder; list the names with kubectl get %s"
                .formatted(name, kind)
            : "";
    return Turn.fail(
        1, "Error from server (NotFound): %s \"%s\" not found%s".formatted(kind, name, hint));
  }
}

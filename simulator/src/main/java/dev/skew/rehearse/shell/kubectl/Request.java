package dev.skew.rehearse.shell.kubectl;

import dev.skew.observe.table.Machine;
import dev.skew.rehearse.monitor.KubePod;
import dev.skew.rehearse.monitor.KubernetesApi;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.Quantities;
import dev.skew.world.host.OperatingSystem;
import dev.skew.world.node.NodeHandle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One call of kubectl: finds the objects that its arguments name. */
record Request(Hosts hosts, Call call, Arguments args) {

  /**
   * The objects of a call.
   *
   * @param missing an error for each name that does not exist
   * @param isSingle whether exactly one object was named
   */
  record Found(List<Resource> resources, List<String> missing, boolean isSingle) {

    /** The objects, all of which must exist. */
    List<Resource> all() {
      if (!missing.isEmpty()) {
        throw new KubectlException(String.join("\n", missing));
      }
      return resources;
    }
  }

  static final Options GLOBAL =
      Options.cobra("kubectl")
          .values("-n --namespace", "-l --selector", "--field-selector", "--request-timeout")
          .values("--kubeconfig", "--context")
          .flags("-A --all-namespaces", "--all")
          .unsupported("--cluster --as --server -s --token -v --dry-run -k --kustomize --filename");

  /** How long a command that would wait forever runs. */
  static final Duration MAX_WATCH = Duration.ofMinutes(5);

  String namespace() {
    return args.value("-n", KubernetesApi.NAMESPACE);
  }

  long nowNanos() {
    return hosts.premises().nowNanos();
  }

  /** Reads {@code TYPE[,TYPE] [NAME...]} or {@code TYPE/NAME...}. */
  Found find(List<String> words) {
    if (words.isEmpty()) {
      throw KubectlException.error(
          "you must specify the type of resource; expected one of "
              + String.join(", ", Kind.plurals()));
    }
    boolean hasSlashes = words.get(0).contains("/");
    if (words.stream().anyMatch(each -> each.contains("/") != hasSlashes)) {
      throw KubectlException.error(
          "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form");
    }
    if (hasSlashes) {
      return named(words);
    }
    String all = "pods,services,deployments,replicasets,statefulsets";
    List<String> types = List.of(words.get(0).replaceFirst("^all$", all).split(",", -1));
    if (words.size() > 1) {
      List<String> names = words.subList(1, words.size());
      return named(
          types.stream().flatMap(type -> names.stream().map(name -> type + "/" + name)).toList());
    }
    Stream<Kind> kinds = types.stream().map(Kind::named).distinct();
    return new Found(kinds.flatMap(kind -> selected(kind).stream()).toList(), List.of(), false);
  }

  /** The objects to change. A whole type requires a selector or {@code --all}. */
  List<Resource> targets(List<String> words) {
    if (words.size() == 1
        && !words.get(0).contains("/")
        && !args.has("--all")
        && args.value("-l", "").isBlank()
        && !args.has("--field-selector")) {
      Kind.named(words.get(0));
      throw KubectlException.error("resource(s) were provided, but no name was specified");
    }
    List<Resource> found = find(words).all();
    if (found.isEmpty()) {
      throw KubectlException.error("no matching resources found");
    }
    return found;
  }

  /**
   * The pods of {@code NAME}, {@code TYPE/NAME} or the selector. A workload resolves to one pod.
   */
  List<Resource> pods(String word) {
    if (word.isEmpty() && !args.has("-l")) {
      throw KubectlException.error(
          "pod, type/name or --filename must be specified\nhint: kubectl get pods lists the pods; set $POD with POD=etcd-0");
    }
    List<Resource> found =
        find(List.of(word.isEmpty() ? "pods" : word.contains("/") ? word : "pods/" + word)).all();
    if (found.isEmpty() || found.get(0).kind() == Kind.POD) {
      return found;
    }
    KubePod pod =
        Workload.of(hosts, found.get(0)).pods().stream()
            .min(Comparator.comparing(each -> !each.isReady()))
            .orElseThrow(() -> KubectlException.unsupported("a pod of " + word));
    return list(Kind.POD).stream().filter(each -> each.name().equals(pod.id().name())).toList();
  }

  List<Resource> list(Kind kind) {
    boolean isVisible =
        !kind.isNamespaced() || args.has("-A") || namespace().equals(KubernetesApi.NAMESPACE);
    return isVisible ? new ApiObjects(hosts).list(kind) : List.of();
  }

  List<Resource> selected(Kind kind) {
    return list(kind).stream()
        .filter(Selectors.labels(args.value("-l", "")))
        .filter(Selectors.fields(args.value("--field-selector", ""), kind))
        .toList();
  }

  private Found named(List<String> references) {
    if (args.has("-l")) {
      throw KubectlException.error("name cannot be provided when a selector is specified");
    }
    List<Resource> found = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (String reference : references) {
      Kind kind = Kind.named(reference.substring(0, reference.indexOf('/')));
      String name = reference.substring(reference.indexOf('/') + 1);
      list(kind).stream()
          .filter(each -> each.name().equals(name))
          .findFirst()
          .ifPresentOrElse(found::add, () -> missing.add(notFound(kind, name)));
    }
    return new Found(found, missing, references.size() == 1);
  }

  private static String notFound(Kind kind, String name) {
    String hint =
        name.matches("(?i).*-x|node|pod")
            ? "\nhint: %s is a placeholder; list the names with kubectl get %s"
                .formatted(name, kind.resource())
            : "";
    return "Error from server (NotFound): %s \"%s\" not found%s"
        .formatted(kind.resource(), name, hint);
  }

  /** The machine of a node or a pod. */
  Machine machine(Resource resource) {
    return hosts
        .named(resource.name())
        .orElseThrow(
            () ->
                KubectlException.error(
                    "only get and describe are supported for "
                        + resource.reference()
                        + "; to stop it, scale its deployment to 0"));
  }

  OperatingSystem host(Resource resource) {
    return hosts.premises().operatingSystem(machine(resource).id());
  }

  /** The answer of a command that selects nothing. */
  Turn nothingFound() {
    return Turn.fail(0, "No resources found in " + namespace() + " namespace.");
  }

  boolean isPowered(Resource resource) {
    NodeHandle handle = machine(resource).handle();
    return handle != null && handle.isPowered();
  }

  /** Checks {@code -c}, which must name the only container. */
  void checkContainer(Resource pod) {
    String name = args.value("-c", machine(pod).role());
    if (!name.equals(machine(pod).role())) {
      throw KubectlException.error("container " + name + " is not valid for pod " + pod.name());
    }
  }

  Duration duration(String option, Duration fallback) {
    try {
      return args.value(option)
          .map(text -> Quantities.duration(text.equals("0") ? "0s" : text))
          .orElse(fallback);
    } catch (IllegalArgumentException e) {
      throw KubectlException.error(option + " " + e.getMessage());
    }
  }

  /** Runs steps one after another. All run, and the call fails if one does. */
  static <T> Turn each(List<T> items, Function<T, Turn> step) {
    return Steps.each(items, item -> KubectlException.guard(() -> step.apply(item)));
  }

  /** Continues a second later, or fails at the deadline. */
  Turn poll(long deadlineNanos, String timeoutError, Supplier<Turn> again) {
    return nowNanos() >= deadlineNanos
        ? Turn.fail(1, timeoutError)
        : new Turn.Sleep(Duration.ofSeconds(1), () -> KubectlException.guard(again));
  }
}

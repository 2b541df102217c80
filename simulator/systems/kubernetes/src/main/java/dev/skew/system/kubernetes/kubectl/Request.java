package dev.skew.system.kubernetes.kubectl;

import dev.skew.kernel.text.Suggestions;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.FileException;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Steps;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.world.fault.Quantities;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One call of kubectl: finds the objects that its arguments name. */
record Request(ToolSpec.Session session, View view, Call call, Arguments args) {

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

  /** The longest wait that a timeout can ask for. */
  private static final Duration MAX_TIMEOUT = Duration.ofHours(1);

  Hosts hosts() {
    return session.hosts();
  }

  String namespace() {
    return args.value("-n", contextNamespace());
  }

  /**
   * The namespace that {@code kubectl config set-context} has chosen in this session, or the
   * view's.
   */
  String contextNamespace() {
    return session.state(Access.STATE).getOrDefault(Access.CONTEXT, view.namespace());
  }

  Kind kind(String typed) {
    return Kind.named(typed, view.kinds());
  }

  long nowNanos() {
    return hosts().premises().nowNanos();
  }

  /** Reads {@code TYPE[,TYPE] [NAME...]} or {@code TYPE/NAME...}. */
  Found find(List<String> words) {
    if (words.isEmpty()) {
      throw KubectlException.error(
          "you must specify the type of resource; expected one of "
              + String.join(", ", view.kinds().stream().map(Kind::plural).toList()));
    }
    boolean hasSlashes = words.get(0).contains("/");
    if (words.stream().anyMatch(each -> each.contains("/") != hasSlashes)) {
      throw KubectlException.error(
          "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form");
    }
    if (hasSlashes) {
      return named(words);
    }
    String all = Kind.ALL.stream().map(Kind::plural).collect(Collectors.joining(","));
    List<String> types = List.of(words.get(0).replaceFirst("^all$", all).split(",", -1));
    if (words.size() > 1) {
      List<String> names = words.subList(1, words.size());
      return named(
          types.stream().flatMap(type -> names.stream().map(name -> type + "/" + name)).toList());
    }
    Stream<Kind> kinds = types.stream().map(this::kind).distinct();
    return new Found(kinds.flatMap(kind -> selected(kind).stream()).toList(), List.of(), false);
  }

  /** The objects to change, of which there must be some. */
  List<Resource> targets(List<String> words) {
    List<Resource> found = findTargets(words).all();
    if (found.isEmpty()) {
      throw KubectlException.error("no matching resources found");
    }
    return found;
  }

  /** Finds objects as {@link #find} does, but a whole type requires a selector or {@code --all}. */
  Found findTargets(List<String> words) {
    if (words.size() == 1
        && !words.get(0).contains("/")
        && !args.has("--all")
        && args.value("-l", "").isBlank()
        && !args.has("--field-selector")) {
      List.of(words.get(0).replaceFirst("^all$", "pods").split(",", -1)).forEach(this::kind);
      throw KubectlException.error("resource(s) were provided, but no name was specified");
    }
    return find(words);
  }

  /**
   * The pods of {@code NAME}, {@code TYPE/NAME} or the selector. A workload resolves to one pod.
   */
  List<Resource> pods(String word) {
    if (word.isEmpty() && !args.has("-l")) {
      throw KubectlException.error(
          "pod, type/name or --filename must be specified\nhint: kubectl get pods lists the pods; set $POD with POD="
              + view.example(Kind.POD));
    }
    List<Resource> found = find(List.of(qualifiedPod(word))).all();
    if (found.isEmpty() || found.get(0).kind() == Kind.POD) {
      return found;
    }
    return List.of(view.podOf(found.get(0), word));
  }

  private static String qualifiedPod(String word) {
    if (word.isEmpty()) {
      return "pods";
    }
    return word.contains("/") ? word : "pods/" + word;
  }

  List<Resource> list(Kind kind) {
    return view.list(kind).stream()
        .filter(
            each -> !kind.isNamespaced() || args.has("-A") || each.namespace().equals(namespace()))
        .toList();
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
      Kind kind = kind(reference.substring(0, reference.indexOf('/')));
      String name = reference.substring(reference.indexOf('/') + 1);
      String stored = kind.isWorkload() ? hosts().premises().compose().componentOf(name) : name;
      List<Resource> matches =
          list(kind).stream().filter(each -> each.name().equals(stored)).toList();
      if (matches.size() > 1) {
        throw KubectlException.error(
            "a resource cannot be retrieved by name across all namespaces");
      }
      matches.stream()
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

  /** The answer of a command that selects nothing. */
  Turn nothingFound() {
    return Turn.fail(0, "No resources found in " + namespace() + " namespace.");
  }

  /** The container of a pod that {@code -c} names, or else the first. */
  String container(Resource pod) {
    String name = args.value("-c", pod.containers().get(0));
    if (!pod.containers().contains(name)) {
      throw KubectlException.error("container " + name + " is not valid for pod " + pod.name());
    }
    return name;
  }

  /** Tells which of several containers was chosen; empty if there was no choice. */
  String containerHint(Resource pod) {
    return pod.containers().size() == 1 || args.has("-c")
        ? ""
        : "Defaulted container \"%s\" out of: %s\n"
            .formatted(container(pod), String.join(", ", pod.containers()));
  }

  /** The end of a wait under {@code --timeout}, where zero stands for no limit. */
  long deadlineNanos(Duration unlimited) {
    Duration timeout = duration("--timeout", Duration.ZERO);
    return nowNanos()
        + (timeout.isZero() ? unlimited : Collections.min(List.of(timeout, MAX_TIMEOUT))).toNanos();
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

  /** The nodes of {@code NAME...} or of the selector. */
  List<Resource> nodes(List<String> words) {
    if (words.isEmpty() && !args.has("-l")) {
      throw KubectlException.error(
          "USAGE: a node name is required, such as " + view.example(Kind.NODE));
    }
    return targets(
        words.isEmpty()
            ? List.of("nodes")
            : words.stream()
                .map(each -> "nodes/" + each.replaceFirst("^(nodes?|no)/", ""))
                .toList());
  }

  /** Whether an operand sets or removes something, rather than naming an object. */
  static boolean isAssignment(String word) {
    return word.contains("=") || word.endsWith("-");
  }

  /** Runs the second step if the first succeeds. */
  static Turn then(Turn first, Supplier<Turn> second) {
    return first.andThen(
        done ->
            done.exitCode() != 0
                ? Turn.done(done)
                : KubectlException.guard(second).andThen(rest -> Turn.done(done.then(rest))));
  }

  /** Runs the second step if the first succeeds, after showing the output of the first. */
  static Turn thenShown(Turn first, Supplier<Turn> second) {
    return first.andThen(
        done ->
            done.exitCode() != 0
                ? Turn.done(done)
                : new Turn.Output(done, () -> KubectlException.guard(second)));
  }

  /** Runs a step for each item, and shows its output before the next one runs. */
  static <T> Turn eachShown(List<T> items, Function<T, Turn> step) {
    return each(
        items,
        item ->
            KubectlException.guard(() -> step.apply(item))
                .andThen(
                    done ->
                        new Turn.Output(
                            done.withExitCode(0),
                            () -> Turn.done(ShellAnswer.NOTHING.withExitCode(done.exitCode())))));
  }

  /**
   * The first word, which must be a known subcommand.
   *
   * @param unsimulated matches those that only the real kubectl has
   */
  static String subcommand(
      String command, List<String> words, List<String> known, String unsimulated) {
    String word = words.isEmpty() ? "" : words.get(0);
    if (!known.contains(word)) {
      throw !word.isEmpty() && word.matches(unsimulated)
          ? KubectlException.unsupported(command + " " + word)
          : KubectlException.error(
              "unknown command \"" + word + "\"" + Suggestions.hint(word, known));
    }
    return word;
  }

  /** A number of seconds; empty if the option is absent or negative. */
  OptionalInt seconds(String option) {
    String text = args.value(option, "-1");
    if (!text.matches("-?\\d{1,7}")) {
      throw KubectlException.error(option + " must be a number of seconds, got " + text);
    }
    return text.startsWith("-") ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text));
  }

  /** The text of a file; a dash is standard input. */
  String read(String path) {
    try {
      return session.files().read(call, path);
    } catch (FileException e) {
      throw KubectlException.error(
          session.files().find(call, path).isEmpty()
              ? "the path \"" + path + "\" does not exist"
              : path + ": " + e.getMessage());
    }
  }
}

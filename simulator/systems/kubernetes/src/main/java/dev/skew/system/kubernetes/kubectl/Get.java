package dev.skew.system.kubernetes.kubectl;

import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.Turn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** {@code kubectl get} and {@code kubectl events}. */
record Get(Request request) {

  static final Options OPTIONS =
      Request.GLOBAL
          .values("-o --output", "--sort-by", "-L --label-columns", "--for", "--types", "--raw")
          .flags("--no-headers", "--show-labels", "--ignore-not-found", "-w --watch")
          .flags("--show-managed-fields")
          .unsupported("--template --watch-only --show-kind -f");

  Turn get(List<String> words) {
    if (request.args().has("--raw")) {
      throw request.args().value("--raw", "").matches("/?(healthz|livez|readyz).*")
          ? KubectlException.error("a health endpoint" + KubectlException.NO_CONTROL_PLANE)
          : KubectlException.unsupported("--raw");
    }
    return show(() -> request.find(words));
  }

  Turn events() {
    Arguments args = request.args();
    Optional<String> object =
        args.value("--for")
            .map(each -> request.find(List.of(each)).all().get(0))
            .map(each -> each.kind().singular() + "/" + each.name());
    List<String> types =
        List.of(args.value("--types", "normal,warning").toLowerCase(Locale.ROOT).split(",", -1));
    return show(
        () ->
            new Request.Found(
                request.selected(Kind.EVENT).stream()
                    .filter(each -> object.isEmpty() || each.cells().contains(object.get()))
                    .filter(each -> types.contains(each.text("type").toLowerCase(Locale.ROOT)))
                    .sorted(Comparator.comparing(each -> each.text("lastTimestamp")))
                    .toList(),
                List.of(),
                /* isSingle= */ false));
  }

  private Turn show(Supplier<Request.Found> query) {
    Arguments args = request.args();
    Request.Found found = query.get();
    List<Resource> resources = sorted(found.resources());
    String out =
        found.isSingle() && resources.isEmpty()
            ? ""
            : format(resources, found.isSingle(), !args.has("--no-headers"));
    ShellAnswer printed =
        new ShellAnswer(out, request.view().fieldHint(args.value("-o", ""), resources), 0);
    if (!args.has("--ignore-not-found") && !found.missing().isEmpty()) {
      return Turn.done(printed.then(ShellAnswer.failure(1, String.join("\n", found.missing()))));
    }
    if (args.has("-w")) {
      long deadlineNanos = request.nowNanos() + Request.MAX_WATCH.toNanos();
      return new Turn.Output(printed, () -> watch(query, resources, deadlineNanos));
    }
    boolean isEmptyTable =
        resources.isEmpty()
            && args.value("-o", "").matches("|wide")
            && !args.has("--ignore-not-found");
    String scope = args.has("-A") ? "" : " in " + request.namespace() + " namespace.";
    String hint =
        request.namespace().equals("kube-system")
            ? "hint: the simulated pods are in the namespace " + request.view().namespace() + "\n"
            : "";
    return Turn.done(
        isEmptyTable ? printed.withHints("No resources found" + scope + "\n" + hint) : printed);
  }

  private Turn watch(Supplier<Request.Found> query, List<Resource> before, long deadlineNanos) {
    return request.poll(
        deadlineNanos,
        "hint: a watch ends after 5 minutes",
        () -> {
          List<Resource> now = query.get().resources();
          Set<Object> known =
              before.stream().<Object>map(Resource::body).collect(Collectors.toSet());
          List<Resource> changed =
              now.stream().filter(each -> !known.contains(each.body())).toList();
          return new Turn.Output(
              ShellAnswer.of(changed.isEmpty() ? "" : format(changed, changed.size() == 1, false)),
              () -> watch(query, now, deadlineNanos));
        });
  }

  private List<Resource> sorted(List<Resource> resources) {
    String path = request.args().value("--sort-by", "");
    if (path.isEmpty() || resources.isEmpty()) {
      return resources;
    }
    if (resources.stream().allMatch(each -> each.text(path).isEmpty())) {
      throw KubectlException.error(
          "couldn't find any field with path \"" + path + "\" in the list of objects");
    }
    return resources.stream()
        .sorted(Comparator.comparing(each -> each.text(path), JsonPath::compare))
        .toList();
  }

  String format(List<Resource> resources, boolean isSingle, boolean hasHeader) {
    String[] format = request.args().value("-o", "").split("=", 2);
    String argument = format.length > 1 ? format[1] : "";
    List<?> items = resources.stream().map(Resource::body).toList();
    Object document =
        isSingle
            ? items.get(0)
            : new TreeMap<>(Map.of("apiVersion", "v1", "kind", "List", "items", items));
    if (format[0].matches("jsonpath|custom-columns") && argument.isEmpty()) {
      throw KubectlException.error(format[0] + " format specified but no template given");
    }
    return switch (format[0]) {
      case "", "wide" -> tables(resources, format[0].equals("wide"), hasHeader);
      case "name" ->
          resources.stream().map(each -> each.reference() + "\n").collect(Collectors.joining());
      case "json" -> Documents.json(document);
      case "yaml" -> Yaml.write(document);
      case "jsonpath" -> JsonPath.render(argument, document);
      case "custom-columns" -> customColumns(resources, argument, hasHeader);
      default ->
          throw format[0].matches("(go-)?template.*|.*-file|jsonpath-as-json|kyaml")
              ? KubectlException.unsupported("-o " + format[0])
              : KubectlException.error(
                  "unable to match a printer suitable for the output format \""
                      + format[0]
                      + "\", allowed formats are: custom-columns,json,jsonpath,name,wide,yaml");
    };
  }

  private String tables(List<Resource> resources, boolean isWide, boolean hasHeader) {
    List<Kind> kinds = resources.stream().map(Resource::kind).distinct().toList();
    List<String> labels =
        request.args().values("-L").stream()
            .flatMap(each -> Stream.of(each.split(",", -1)))
            .toList();
    List<String> tables = new ArrayList<>();
    for (Kind kind : kinds) {
      List<String> columns = isWide ? kind.wideColumns() : kind.columns();
      List<List<String>> rows = new ArrayList<>();
      rows.add(
          row(
              kind,
              columns,
              "NAMESPACE",
              labels.stream().map(each -> each.replaceFirst(".*/", "").toUpperCase(Locale.ROOT)),
              "LABELS"));
      for (Resource each : resources.stream().filter(one -> one.kind() == kind).toList()) {
        List<String> cells = new ArrayList<>(each.cells().subList(0, columns.size()));
        cells.set(0, kinds.size() > 1 && kind != Kind.EVENT ? each.reference() : cells.get(0));
        rows.add(
            row(
                kind,
                cells,
                each.namespace(),
                labels.stream().map(label -> each.labels().getOrDefault(label, "")),
                each.labelText(",")));
      }
      tables.add(table(rows, hasHeader));
    }
    return String.join(hasHeader ? "\n" : "", tables);
  }

  private List<String> row(
      Kind kind, List<String> cells, String namespace, Stream<String> labels, String allLabels) {
    List<String> row =
        new ArrayList<>(
            request.args().has("-A") && kind.isNamespaced() ? List.of(namespace) : List.of());
    row.addAll(cells);
    labels.forEach(row::add);
    if (request.args().has("--show-labels")) {
      row.add(allLabels);
    }
    return row;
  }

  private static String customColumns(
      List<Resource> resources, String specification, boolean hasHeader) {
    List<String[]> columns =
        Stream.of(specification.split(",", -1)).map(each -> each.split(":", 2)).toList();
    if (columns.stream().anyMatch(each -> each.length < 2)) {
      throw KubectlException.error(
          "unexpected custom-columns spec: "
              + specification
              + ", expected <header>:<json-path-expr>");
    }
    List<List<String>> rows =
        new ArrayList<>(List.of(columns.stream().map(each -> each[0]).toList()));
    resources.forEach(
        resource ->
            rows.add(
                columns.stream()
                    .map(each -> resource.text(each[1]))
                    .map(text -> text.isEmpty() ? "<none>" : text)
                    .toList()));
    return table(rows, hasHeader);
  }

  /** Aligns rows, of which the first is the header. */
  static String table(List<List<String>> all, boolean hasHeader) {
    return Columns.align(all.subList(hasHeader ? 0 : 1, all.size()), 3, /* padsLast= */ false);
  }
}

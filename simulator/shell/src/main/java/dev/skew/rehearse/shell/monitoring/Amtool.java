package dev.skew.rehearse.shell.monitoring;

import dev.skew.observe.alert.AlertEpisode;
import dev.skew.observe.pager.Route;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.pager.Silence;
import dev.skew.observe.promql.Durations;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.observe.telemetry.Labels;
import dev.skew.rehearse.shell.Alertmanager.Entry;
import dev.skew.rehearse.shell.Arguments;
import dev.skew.rehearse.shell.Call;
import dev.skew.rehearse.shell.Columns;
import dev.skew.rehearse.shell.Options;
import dev.skew.rehearse.shell.ShellAnswer;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** {@code amtool}: alerts, silences and the routing tree. */
final class Amtool {

  private static final Options GLOBAL =
      Options.cobra("amtool")
          .values("--alertmanager.url", "-o --output", "--timeout")
          .unsupported("--date.format --http.config.file --config.file --tree");

  private static final Options ALERTS =
      GLOBAL.flags("-a --active", "-s --silenced", "-i --inhibited").values("-r --receiver");

  private static final Options SILENCES =
      GLOBAL
          .flags("-q --quiet", "--expired")
          .values("-a --author", "-c --comment", "-d --duration", "--start", "--end")
          .values("--created-by", "--id", "--verify.receivers")
          .unsupported("--within");

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  private static final Duration MAX_SILENCE = Duration.ofDays(3650);

  private final Call call;
  private final Arguments args;
  private final AlertView view;

  private Amtool(ToolSpec.Session session, Call call, Arguments args) {
    this.call = call;
    this.args = args;
    this.view = new AlertView(session);
  }

  static Turn run(ToolSpec.Session session, Call call) {
    Options options = call.words().contains("alert") ? ALERTS : SILENCES;
    return options.run(
        call,
        args -> {
          String url = args.value("--alertmanager.url", "http://alertmanager:9093");
          Optional<String> server = Url.parse(url).flatMap(new Web(session, call.host())::monitor);
          if (!server.equals(Optional.of(Web.ALERTMANAGER))) {
            return error("no Alertmanager at " + url + "; use http://alertmanager:9093");
          }
          try {
            return new Amtool(session, call, args).run();
          } catch (IllegalArgumentException | DateTimeException e) {
            return error(String.valueOf(e.getMessage()));
          }
        });
  }

  static Turn error(String message) {
    return Turn.fail(1, "amtool: error: " + message);
  }

  private Turn run() {
    if (!output().matches("simple|extended|json")) {
      return error("enum value must be one of simple,extended,json, got '" + output() + "'");
    }
    String command = args.operand(0) + " " + args.operand(1);
    List<String> matchers = args.operandsFrom(args.operand(1).equals("query") ? 2 : 1);
    return switch (command) {
      case "silence add" -> add();
      case "silence expire" -> expire(args.operandsFrom(2));
      case "config routes" -> routes();
      case "alert add", "silence import", "silence update" -> unsupported(command);
      default ->
          switch (args.operand(0)) {
            case "alert" -> alerts(Filter.parse(matchers));
            case "silence" -> silences(Filter.parse(matchers));
            case "" -> error("expected alert, silence or config routes; try --help");
            default -> unsupported(command.strip());
          };
    };
  }

  private static Turn unsupported(String command) {
    return error(command + " is not supported in this simulation; try --help");
  }

  private String output() {
    return args.value("-o", "simple");
  }

  private Turn alerts(List<LabelMatcher> matchers) {
    boolean isActive = args.has("-a") || !(args.has("-s") || args.has("-i"));
    List<AlertView.Alert> alerts =
        view.alerts(
            matchers,
            new AlertView.Selection(
                isActive, args.has("-s"), args.has("-i"), args.value("-r", ".*")));
    if (output().equals("json")) {
      return Turn.print(view.alertsJson(alerts) + "\n");
    }
    boolean isSimple = output().equals("simple");
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        isSimple
            ? List.of("Alertname", "Starts At", "Summary", "State")
            : List.of("Labels", "Annotations", "Starts At", "Ends At", "Generator URL", "State"));
    for (AlertView.Alert alert : alerts) {
      AlertEpisode episode = alert.episode();
      String start = date(alert.startMillis());
      String summary = episode.annotations().getOrDefault("summary", "");
      String labels = Filter.format(episode.labels().toMap());
      rows.add(
          isSimple
              ? List.of(episode.alertName(), start, summary, alert.state())
              : List.of(
                  labels, Filter.format(episode.annotations()), start, "", "", alert.state()));
    }
    return Turn.print(Columns.align(rows, 2, true)); // amtool pads the last cell too
  }

  private Turn silences(List<LabelMatcher> matchers) {
    List<Entry> entries =
        view.silences(matchers).stream()
            .filter(each -> view.state(each).equals("expired") == args.has("--expired"))
            .filter(each -> args.value("--created-by", each.author()).equals(each.author()))
            .filter(each -> args.value("--id", each.id()).equals(each.id()))
            .toList();
    if (args.has("-q")) {
      return Turn.print(entries.stream().map(Entry::id).collect(Collectors.joining("\n")));
    }
    if (output().equals("json")) {
      return Turn.print(view.silencesJson(entries) + "\n");
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        silenceRow(
            "ID", "Matchers", "Starts At", "Ends At", "Updated At", "Created By", "Comment"));
    for (Entry entry : entries) {
      Silence silence = entry.silence();
      rows.add(
          silenceRow(
              entry.id(),
              (output().equals("simple") ? "%s" : "{%s}")
                  .formatted(Filter.format(silence.matchers(), " ")),
              date(silence.fromMillis()),
              date(silence.toMillis()),
              "",
              entry.author(),
              entry.comment()));
    }
    return Turn.print(Columns.align(rows, 2, /* padsLast= */ true));
  }

  /** The simple format has no start and update times. */
  private List<String> silenceRow(String... cells) {
    List<String> row = new ArrayList<>(List.of(cells));
    if (output().equals("simple")) {
      row.remove(4);
      row.remove(2);
    }
    return row;
  }

  private Turn add() {
    List<LabelMatcher> matchers = Filter.parse(args.operandsFrom(2));
    if (matchers.isEmpty()) {
      return error("no matchers specified");
    }
    if (Filter.matches(matchers, Labels.EMPTY)) {
      return error("silence invalid: at least one matcher must not match the empty string");
    }
    if (args.value("-c", "").isEmpty()) {
      return error("comment required by config");
    }
    long start = args.value("--start").map(Amtool::millis).orElse(view.nowMillis);
    long duration = Durations.parse(args.value("-d", "1h"));
    long end = args.value("--end").map(Amtool::millis).orElse(start + duration);
    if (end <= Math.max(start, view.nowMillis)) {
      return error("the silence must end in the future and after it starts");
    }
    if (end - view.nowMillis > MAX_SILENCE.toMillis()) {
      return error("the silence must end within ten years");
    }
    return view.alertmanager.add(
        new Silence(matchers, Math.max(start, view.nowMillis), end),
        args.value("-a", call.environment().user()),
        args.value("-c", ""));
  }

  private static long millis(String time) {
    return OffsetDateTime.parse(time).toEpochSecond() * 1_000;
  }

  private Turn expire(List<String> ids) {
    if (ids.isEmpty()) {
      return error("no silence IDs specified");
    }
    Turn turn = Turn.print("");
    for (String id : ids) {
      turn = turn.andThen(before -> before.exitCode() == 0 ? expire(id) : Turn.done(before));
    }
    return turn;
  }

  private Turn expire(String id) {
    Entry entry =
        view.alertmanager.silences().stream()
            .filter(each -> each.id().equals(id))
            .findFirst()
            .orElse(null);
    if (entry == null) {
      return error("silence " + id + " not found");
    }
    return view.state(entry).equals("expired")
        ? Turn.print("")
        : view.alertmanager.expire(id, view.nowMillis);
  }

  private Turn routes() {
    Routing routing = view.alertmanager.routing();
    if (!args.operand(2).equals("test")) {
      return args.operand(2).matches("(?:show)?")
          ? Turn.print("Routing tree:\n.\n" + tree(routing.root(), "", /* isLast= */ true) + "\n")
          : error("expected show or test, got '" + args.operand(2) + "'");
    }
    Map<String, String> labels = new TreeMap<>();
    for (LabelMatcher label : Filter.parse(args.operandsFrom(3))) {
      if (label.kind() != LabelMatcher.Kind.EQUAL) {
        return error("labels must be specified as key=value pairs");
      }
      labels.put(label.name(), label.value());
    }
    String receivers = String.join(",", routing.receiversOf(Labels.of(labels)));
    return args.value("--verify.receivers", receivers).equals(receivers)
        ? Turn.print(receivers)
        : Turn.done(
            ShellAnswer.of(
                    receivers + "\nWARNING: Expected receivers did not match resolved receivers.")
                .withExitCode(1));
  }

  private static String tree(Route route, String indent, boolean isLast) {
    StringBuilder text = new StringBuilder(indent).append(isLast ? "└── " : "├── ");
    text.append(
        route.matchers().isEmpty()
            ? "default-route"
            : "{" + Filter.format(route.matchers(), ",") + "}");
    text.append(route.isContinued() ? "  continue: true" : "");
    text.append("  receiver: ").append(route.receiver()).append('\n');
    for (int i = 0; i < route.routes().size(); i++) {
      String below = indent + (isLast ? "    " : "│   ");
      text.append(tree(route.routes().get(i), below, i == route.routes().size() - 1));
    }
    return text.toString();
  }

  private static String date(long millis) {
    return DATE.format(Instant.ofEpochMilli(millis));
  }
}

package dev.skew.rehearse.shell.monitoring;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.observe.pager.Receiver;
import dev.skew.observe.pager.Routing;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.shell.Alertmanager.Entry;
import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What version 2 of the Alertmanager API offers to read ({@code api/v2/api.go}). */
public final class AlertmanagerPages implements HttpService {

  private static final String PREFIX = "/api/v2/";
  private static final String SILENCE = "silence/";
  private static final String VERSION = "0.25.0";
  private static final List<String> STATES = List.of("active", "pending", "expired");

  /** Any other value of a boolean parameter means false. */
  private static final Set<String> TRUE =
      Set.of("true", "1", "yes", "ok", "y", "on", "selected", "checked", "t", "enabled");

  @Override
  public String name() {
    return Web.ALERTMANAGER;
  }

  @Override
  public Optional<Response> handle(ToolSpec.Session session, Request request) {
    return request.method().equals("GET") && request.path().startsWith(PREFIX)
        ? get(
            new AlertView(session),
            session.monitoring().millisAt(0),
            request.path().substring(PREFIX.length()),
            request.parameters())
        : Optional.empty();
  }

  /**
   * A page, or empty if there is none.
   *
   * @param startMillis the start of the run, by its own clock
   * @param path below {@code /api/v2/}
   */
  public static Optional<Response> get(
      AlertView view, long startMillis, String path, Map<String, List<String>> parameters) {
    try {
      if (path.startsWith(SILENCE)) {
        return Optional.of(silence(view, path.substring(SILENCE.length())));
      }
      Routing routing = view.alertmanager.routing();
      return Optional.ofNullable(
              switch (path) {
                case "alerts" -> view.alertsJson(alerts(view, parameters)).toString();
                case "alerts/groups" -> groups(view, parameters);
                case "silences" -> view.silencesJson(silences(view, parameters)).toString();
                case "receivers" ->
                    JsonText.of(receivers(view, parameters).map(AlertmanagerPages::json));
                case "status" -> status(routing, view.date(startMillis));
                default -> null;
              })
          .map(body -> Response.json(200, body + "\n"));
    } catch (IllegalArgumentException e) {
      return Optional.of(error(400, String.valueOf(e.getMessage())));
    }
  }

  public static Response error(int status, String message) {
    return Response.json(status, TextNode.valueOf(message) + "\n");
  }

  private static List<AlertView.Alert> alerts(
      AlertView view, Map<String, List<String>> parameters) {
    AlertView.Selection selection =
        new AlertView.Selection(
            isSet(parameters, "active"),
            isSet(parameters, "silenced"),
            isSet(parameters, "inhibited"),
            receiver(parameters).value());
    List<String> receivers = receivers(view, parameters).map(Receiver::name).toList();
    return view.alerts(matchers(parameters, "filter"), selection).stream()
        .filter(each -> each.receivers().stream().anyMatch(receivers::contains))
        .sorted(Comparator.comparing(each -> each.episode().labels().fingerprint()))
        .toList();
  }

  private static String groups(AlertView view, Map<String, List<String>> parameters) {
    List<String> receivers =
        receivers(view, parameters)
            .map(Receiver::name)
            .filter(receiver(parameters)::matches)
            .toList();
    Map<Routing.Group, List<AlertView.Alert>> groups =
        new TreeMap<>(
            Comparator.comparing(Routing.Group::labels)
                .thenComparing(Routing.Group::receiver)
                .thenComparing(Routing.Group::route));
    for (AlertView.Alert alert : alerts(view, parameters)) {
      view.alertmanager.routing().groupsOf(alert.episode().labels(), view.nowMillis).stream()
          .filter(group -> receivers.contains(group.receiver()))
          .filter(group -> group.mutedBy().isEmpty() || isSet(parameters, "muted"))
          .forEach(group -> groups.computeIfAbsent(group, unseen -> new ArrayList<>()).add(alert));
    }
    return JsonText.of(
        groups.entrySet().stream().map(each -> json(view, each.getKey(), each.getValue())));
  }

  private static JsonObject.Fields json(
      AlertView view, Routing.Group group, List<AlertView.Alert> alerts) {
    return json ->
        json.putRaw("alerts", view.alertsJson(alerts, group.mutedBy()).toString())
            .put("labels", group.labels().toMap())
            .put("receiver", Map.of("name", group.receiver()))
            .put("routeLabels", Map.of());
  }

  private static JsonObject.Fields json(Receiver receiver) {
    return json -> json.put("labels", receiver.labels().toMap()).put("name", receiver.name());
  }

  private static Stream<Receiver> receivers(AlertView view, Map<String, List<String>> parameters) {
    List<LabelMatcher> matchers = matchers(parameters, "receiver_matchers");
    return view.alertmanager.routing().receivers().values().stream()
        .filter(each -> Filter.matches(matchers, each.labels()));
  }

  /** The next to end, then the next to start, then the last to have ended. */
  private static List<Entry> silences(AlertView view, Map<String, List<String>> parameters) {
    return view.silences(matchers(parameters, "filter")).stream()
        .filter(each -> isSet(parameters, view.state(each)))
        .sorted(
            Comparator.comparing((Entry each) -> STATES.indexOf(view.state(each)))
                .thenComparingLong(
                    each ->
                        switch (view.state(each)) {
                          case "active" -> each.silence().toMillis();
                          case "pending" -> each.silence().fromMillis();
                          default -> -each.silence().toMillis();
                        }))
        .toList();
  }

  private static Response silence(AlertView view, String id) {
    return view.alertmanager.silences().stream()
        .filter(each -> each.id().equals(id))
        .map(each -> Response.json(200, view.silencesJson(List.of(each)).get(0) + "\n"))
        .findFirst()
        .orElse(Response.json(404, ""));
  }

  private static String status(Routing routing, String start) {
    return JsonText.object(
        json -> {
          json.putObject("cluster").put("peers", List.of()).put("status", "disabled");
          json.put("config", Map.of("original", routing.withoutIntegrations()))
              .put("uptime", start);
          JsonObject build = json.putObject("versionInfo");
          List.of("branch", "buildDate", "buildUser", "goVersion")
              .forEach(name -> build.put(name, ""));
          build.put("revision", "skew").put("version", VERSION);
        });
  }

  private static List<LabelMatcher> matchers(Map<String, List<String>> parameters, String name) {
    return parameters.getOrDefault(name, List.of()).stream()
        .filter(each -> !each.isEmpty())
        .map(Filter::matcher)
        .toList();
  }

  private static LabelMatcher receiver(Map<String, List<String>> parameters) {
    try {
      return LabelMatcher.of(
          LabelMatcher.Kind.MATCH, "receiver", parameter(parameters, "receiver", ".*"));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("failed to parse receiver param: " + e.getMessage(), e);
    }
  }

  private static boolean isSet(Map<String, List<String>> parameters, String name) {
    return TRUE.contains(parameter(parameters, name, "true").toLowerCase(Locale.ROOT));
  }

  private static String parameter(Map<String, List<String>> all, String name, String fallback) {
    return all.getOrDefault(name, List.of()).stream()
        .filter(each -> !each.isEmpty())
        .findFirst()
        .orElse(fallback);
  }
}

package dev.skew.rehearse.shell.monitoring;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.skew.observe.telemetry.LabelMatcher;
import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.List;
import java.util.Optional;

/** The lists of alerts and silences in version 2 of the Alertmanager API. */
final class AlertmanagerPages implements HttpService {

  @Override
  public String name() {
    return Web.ALERTMANAGER;
  }

  @Override
  public Optional<Response> handle(ToolSpec.Session session, Request request) {
    if (!request.method().equals("GET") || !request.path().matches("/api/v2/(?:alerts|silences)")) {
      return Optional.empty();
    }
    AlertView view = new AlertView(session);
    AlertView.Selection selection =
        new AlertView.Selection(
            !parameter(request, "active", "true").equals("false"),
            !parameter(request, "silenced", "true").equals("false"),
            !parameter(request, "inhibited", "true").equals("false"),
            parameter(request, "receiver", ".*"));
    try {
      List<LabelMatcher> matchers =
          Filter.parse(request.parameters().getOrDefault("filter", List.of()));
      return Optional.of(
          Response.json(
              200,
              request.path().endsWith("alerts")
                  ? AlertView.alertsJson(view.alerts(matchers, selection))
                  : view.silencesJson(view.silences(matchers))));
    } catch (IllegalArgumentException e) {
      return Optional.of(Response.json(400, TextNode.valueOf(e.getMessage()) + "\n"));
    }
  }

  private static String parameter(Request request, String name, String fallback) {
    return request.parameters().getOrDefault(name, List.of(fallback)).get(0);
  }
}

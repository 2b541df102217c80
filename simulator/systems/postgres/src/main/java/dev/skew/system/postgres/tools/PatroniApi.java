package dev.skew.system.postgres.tools;

import dev.skew.kernel.text.YamlText;
import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.postgres.patroni.ClusterState;
import dev.skew.system.postgres.patroni.Patroni;
import dev.skew.system.postgres.server.PostgresSettings;
import dev.skew.world.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;

/** Patroni's REST API. */
final class PatroniApi implements HttpService {
  private static final String ERROR_PAGE =
      """
      <!DOCTYPE HTML>
      <html lang="en">
          <head>
              <meta charset="utf-8">
              <title>Error response</title>
          </head>
          <body>
              <h1>Error response</h1>
              <p>Error code: %1$d</p>
              <p>Message: %2$s.</p>
          </body>
      </html>
      """;

  @Override
  public String name() {
    return PostgresSettings.ROLE;
  }

  @Override
  public OptionalInt port() {
    return OptionalInt.of(Patroni.PORT);
  }

  @Override
  public Optional<Response> handle(ToolSpec.Session session, Request request) {
    MemberStatus member = member(session, request);
    boolean hasBody = request.method().equals("GET");
    Patroni patroni = member.patroni();
    return Optional.of(
        switch (request.method() + " " + request.path()) {
          case "GET /patroni" -> json(member.json());
          case "GET /liveness" -> text(member.isLive() ? 200 : 503, "");
          case "GET /readiness" -> text(member.isReady() ? 200 : 503, "");
          case "GET /cluster" -> json(new ClusterView(latestKeys(member)).json());
          case "GET /history" -> json(PlainData.of(patroni.cluster().history()));
          case "GET /config" -> json(PlainData.of(patroni.config().json()));
          case "GET /failsafe" -> failsafe(patroni.cluster().failsafeMembers());
          default -> {
            int status = member.passes(request.path(), request.parameters()) ? 200 : 503;
            yield hasBody ? Response.json(status, YamlText.json(member.json())) : text(status, "");
          }
        });
  }

  @Override
  public Turn exchange(
      ToolSpec.Session session, Request request, Function<Optional<Response>, Turn> then) {
    return List.of("GET", "HEAD", "OPTIONS").contains(request.method())
        ? then.apply(handle(session, request))
        : new PatroniChanges(member(session, request), then)
            .serve(request.method(), request.path(), request.body());
  }

  private static MemberStatus member(ToolSpec.Session session, Request request) {
    Site site = Site.of(session.hosts()).orElseThrow();
    NodeId node = Objects.requireNonNull(request.node());
    return new MemberStatus(site, node, site.patroni(node).orElseThrow());
  }

  /** The keys as the member would read them now, or else as it last did. */
  static ClusterState latestKeys(MemberStatus member) {
    return member.site().keys(member.node()).orElse(member.patroni().cluster());
  }

  private static Response failsafe(List<String> members) {
    Map<String, String> urls = new TreeMap<>();
    members.forEach(name -> urls.put(name, Patroni.apiUrl(name)));
    return members.isEmpty() ? error(502, "Bad Gateway") : json(urls);
  }

  static Response json(Object value) {
    return Response.json(200, YamlText.json(value));
  }

  static Response text(int status, String body) {
    return new Response(status, "text/html", body);
  }

  static Response error(int status, String message) {
    return text(status, ERROR_PAGE.formatted(status, message));
  }
}

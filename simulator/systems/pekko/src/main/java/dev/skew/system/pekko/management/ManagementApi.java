package dev.skew.system.pekko.management;

import dev.skew.kernel.text.JsonObject;
import dev.skew.kernel.text.JsonText;
import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.shell.Acts;
import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.rehearse.shell.Turn;
import dev.skew.system.pekko.api.Member;
import dev.skew.system.pekko.api.Membership;
import dev.skew.system.pekko.cluster.PekkoServer;
import dev.skew.system.pekko.fault.MemberAction;
import dev.skew.system.pekko.settings.PekkoSettings;
import dev.skew.world.fault.grammar.ChaosLine;
import dev.skew.world.topology.NodeId;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/** The health checks and the member routes of Pekko Management. */
public final class ManagementApi implements HttpService {

  public static final int PORT = 7626;

  private static final String MEMBERS = "/cluster/members";
  private static final List<String> HEALTH_CHECKS = List.of("/startup", "/alive", "/ready");
  private static final String UNSIMULATED_PATHS =
      "/cluster/?|/cluster/(shards|domain-events).*|/bootstrap/.*";
  private static final Response NO_ROUTE =
      Response.text(404, "The requested resource could not be found.");
  private static final Response READ_ONLY =
      Response.text(
          405,
          "A request was made of a resource using a request method not supported by that resource;");
  private static final Response NOT_READY =
      Response.text(
          500,
          "Not Healthy: Check [org.apache.pekko.management.cluster.scaladsl.ClusterMembershipCheck] not ok");

  @Override
  public String name() {
    return PekkoSettings.ROLE;
  }

  @Override
  public OptionalInt port() {
    return OptionalInt.of(PORT);
  }

  @Override
  public Optional<Response> handle(ToolSpec.Session session, Request request) {
    PekkoServer server = serverOf(session, request);
    String path = request.path();
    if (HEALTH_CHECKS.contains(path)) {
      return server.management().hasOwnHealthChecks()
          ? Optional.empty()
          : Optional.of(checkHealth(server, request));
    }
    if (!server.hasCluster()) {
      return Optional.of(NO_ROUTE);
    }
    if (path.startsWith(MEMBERS) && isForbiddenChange(server, request)) {
      return Optional.of(READ_ONLY);
    }
    MemberPages pages = pagesOf(session, request);
    if (path.equals(MEMBERS) || path.equals(MEMBERS + "/")) {
      return switch (request.method()) {
        case "GET" -> Optional.of(json(200, pages::writeCluster));
        case "POST" -> Optional.empty();
        default -> Optional.of(notAllowed("GET, POST"));
      };
    }
    return addressIn(request)
        .map(address -> describeMember(pages, address, request))
        .or(() -> path.matches(UNSIMULATED_PATHS) ? Optional.empty() : Optional.of(NO_ROUTE));
  }

  private static boolean isForbiddenChange(PekkoServer server, Request request) {
    return !request.method().equals("GET") && server.management().isReadOnly();
  }

  private static Response checkHealth(PekkoServer server, Request request) {
    if (!request.method().equals("GET")) {
      return notAllowed("GET");
    }
    boolean needsMembership = request.path().equals("/ready") && server.hasCluster();
    return needsMembership && !isReady(server.membership()) ? NOT_READY : Response.text(200, "OK");
  }

  private static boolean isReady(Membership view) {
    return view.self()
        .map(Member::status)
        .filter(status -> status == Member.Status.UP || status == Member.Status.WEAKLY_UP)
        .isPresent();
  }

  /** Answers every request for a member that changes nothing. */
  private static Response describeMember(MemberPages pages, String address, Request request) {
    Member member = pages.find(address).orElse(null);
    if (member == null) {
      return message(404, "Member [" + address + "] not found");
    }
    return switch (request.method()) {
      case "GET" -> json(200, out -> pages.writeMember(out, member));
      case "PUT" ->
          request.parameters().containsKey("operation")
              ? message(400, "Operation not supported")
              : Response.text(400, "Request is missing required form field 'operation'");
      default -> notAllowed("GET, DELETE, PUT");
    };
  }

  @Override
  public Turn exchange(
      ToolSpec.Session session, Request request, Function<Optional<Response>, Turn> then) {
    MemberPages pages = pagesOf(session, request);
    Member member = addressIn(request).flatMap(pages::find).orElse(null);
    MemberAction action = actionOf(request, pages.self()).orElse(null);
    if (member == null
        || action == null
        || isForbiddenChange(serverOf(session, request), request)) {
      return then.apply(handle(session, request));
    }
    String verb = action instanceof MemberAction.Down ? "Downing " : "Leaving ";
    Response accepted = message(200, verb + pages.addressOf(member.node()));
    return Acts.of(
        ChaosLine.chaos(action).on(member.node()),
        outcome ->
            then.apply(Optional.of(outcome.isDone() ? accepted : message(500, outcome.said()))));
  }

  private static Optional<MemberAction> actionOf(Request request, String via) {
    String operation =
        switch (request.method()) {
          case "DELETE" -> "leave";
          case "PUT" -> request.parameters().getOrDefault("operation", List.of("")).get(0);
          default -> "";
        };
    return switch (operation.toLowerCase(Locale.ROOT)) {
      case "down" -> Optional.of(new MemberAction.Down(via));
      case "leave" -> Optional.of(new MemberAction.Leave(via));
      default -> Optional.empty();
    };
  }

  private static Optional<String> addressIn(Request request) {
    if (!request.path().startsWith(MEMBERS + "/")) {
      return Optional.empty();
    }
    String encoded = request.path().substring(MEMBERS.length() + 1);
    try {
      return Optional.of(URLDecoder.decode(encoded.replace("+", "%2B"), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException malformed) {
      return Optional.of(encoded);
    }
  }

  private static MemberPages pagesOf(ToolSpec.Session session, Request request) {
    Premises premises = session.hosts().premises();
    return new MemberPages(
        premises.find(PekkoSettings.class).orElseThrow().systemName(),
        nodeOf(request).name(),
        serverOf(session, request).membership());
  }

  /** Only a running process accepts the connection. */
  private static PekkoServer serverOf(ToolSpec.Session session, Request request) {
    return (PekkoServer) Objects.requireNonNull(session.hosts().machine(nodeOf(request)).process());
  }

  private static NodeId nodeOf(Request request) {
    return Objects.requireNonNull(request.node());
  }

  private static Response notAllowed(String methods) {
    return Response.text(405, "HTTP method not allowed, supported methods: " + methods);
  }

  private static Response message(int status, String text) {
    return json(status, out -> out.put("message", text));
  }

  private static Response json(int status, JsonObject.Fields fields) {
    return Response.json(status, JsonText.object(fields));
  }
}

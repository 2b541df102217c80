package dev.skew.system.etcd.etcdctl;

import dev.skew.rehearse.shell.HttpService;
import dev.skew.rehearse.shell.ToolSpec;
import dev.skew.system.etcd.server.EtcdServer;
import dev.skew.world.topology.NodeId;
import dev.skew.world.version.Version;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** The HTTP endpoints on a member's client port, other than its metrics. */
public final class EtcdPages implements HttpService {

  private static final Version FIRST_WITH_PROBES = new Version(3, 5, 12);
  private static final String SERIALIZABLE = "serializable_read";
  private static final String LINEARIZABLE = "linearizable_read";

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public Optional<Response> handle(ToolSpec.Session session, Request request) {
    EtcdCluster cluster = new EtcdCluster(session.hosts());
    NodeId node = Objects.requireNonNull(request.node());
    String path = request.path();
    boolean hasProbes = cluster.toolVersion(node).compareTo(FIRST_WITH_PROBES) >= 0;
    if (!path.matches(hasProbes ? "/(health|version|livez|readyz)" : "/(health|version)")) {
      boolean isReal = path.matches("/(?:v[23]\\w*|debug|config|livez|readyz)(?:/.*)?");
      return isReal ? Optional.empty() : Optional.of(Response.NOT_FOUND);
    }
    if (!request.method().equals("GET")) {
      return Optional.of(Response.text(405, "Method Not Allowed\n"));
    }
    if (path.equals("/version")) {
      return Optional.of(Response.json(200, cluster.versionBody(node)));
    }
    Map<String, List<String>> parameters = request.parameters();
    if (!hasProbes && !parameters.isEmpty()) {
      return Optional.empty(); // older versions differ in which of them they read
    }
    List<String> excluded = parameters.getOrDefault("exclude", List.of());
    if (!path.equals("/health")) {
      List<String> checks =
          path.equals("/livez")
              ? List.of(SERIALIZABLE)
              : List.of("data_corruption", SERIALIZABLE, LINEARIZABLE);
      return Optional.of(
          probe(
              checks.stream().filter(each -> !excluded.contains(each)).toList(),
              cluster.healthBody(node, false, true).contains("\"true\""),
              parameters.containsKey("verbose")));
    }
    String health =
        cluster.healthBody(
            node,
            !excluded.contains("NOSPACE"),
            !parameters.getOrDefault("serializable", List.of()).contains("true"));
    return Optional.of(
        health.contains("\"true\"")
            ? Response.text(200, health)
            : Response.text(503, health + "\n"));
  }

  private static Response probe(List<String> checks, boolean hasQuorum, boolean isVerbose) {
    String lines =
        checks.stream()
            .map(
                each ->
                    each.equals(LINEARIZABLE) && !hasQuorum
                        ? "[-]" + each + " failed: etcdserver: request timed out\n"
                        : "[+]" + each + " ok\n")
            .collect(Collectors.joining());
    return lines.contains("[-]")
        ? Response.text(503, lines + "\n")
        : Response.text(200, (isVerbose ? lines : "") + "ok\n");
  }

  @Override
  public Optional<Certificate> certificate(ToolSpec.Session session, NodeId node) {
    return new EtcdCluster(session.hosts())
        .server(node)
        .flatMap(EtcdServer::certificate)
        .map(each -> new Certificate(each.notBeforeNanos(), each.notAfterNanos()));
  }
}

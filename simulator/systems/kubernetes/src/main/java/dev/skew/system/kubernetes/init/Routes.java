package dev.skew.system.kubernetes.init;

import dev.skew.kernel.text.YamlValue;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.SourceLine;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the routes of Ingress objects, the Gateway API, Istio, Traefik and OpenShift. */
final class Routes {

  static final List<String> KINDS =
      List.of("Ingress", "HTTPRoute", "GRPCRoute", "VirtualService", "Route", "IngressRoute");

  private final Source source;
  private final YamlValue spec;
  private final Inventory inventory;

  private Routes(Source source, YamlValue spec, Inventory inventory) {
    this.source = source;
    this.spec = spec;
    this.inventory = inventory;
  }

  static void describe(Source source, Inventory inventory) {
    Routes routes =
        new Routes(
            source,
            Objects.requireNonNullElse(source.value().at("spec"), source.value()),
            inventory);
    switch (source.kind()) {
      case "Ingress" -> routes.ingress();
      case "VirtualService" -> routes.virtualService();
      case "IngressRoute" -> routes.traefikRoute();
      case "Route" ->
          routes.add(
              routes.spec,
              routes.spec.textAt("host"),
              routes.spec.textAt("path"),
              routes.spec.textAt("to", "name"));
      default -> routes.gatewayRoute();
    }
  }

  private void ingress() {
    for (YamlValue rule : spec.itemsAt("rules")) {
      for (YamlValue path : rule.itemsAt("http", "paths")) {
        add(path, rule.textAt("host"), path.textAt("path"), backend(path, "backend"));
      }
    }
    add(spec, "", "/", backend(spec, "defaultBackend") + backend(spec, "backend"));
  }

  private static String backend(YamlValue parent, String key) {
    return parent.textAt(key, "service", "name") + parent.textAt(key, "serviceName");
  }

  private void traefikRoute() {
    for (YamlValue route : spec.itemsAt("routes")) {
      inventory.add(
          Inventory.Route.ofTraefik(
                  route.textAt("match"),
                  first(route.itemsAt("services"), "name"),
                  source.namespace(),
                  spec.at("tls") != null)
              .statedAt(SourceLine.of(route)));
    }
  }

  private void gatewayRoute() {
    for (YamlValue rule : spec.itemsAt("rules")) {
      for (YamlValue backend : rule.itemsAt("backendRefs")) {
        String namespace = backend.textAt("namespace");
        add(
            backend,
            first(spec.itemsAt("hostnames")),
            first(rule.itemsAt("matches"), "path", "value"),
            backend.textAt("name") + (namespace.isEmpty() ? "" : "." + namespace + ".svc"));
      }
    }
  }

  /** Without a gateway, it only routes within the mesh. */
  private void virtualService() {
    if (spec.itemsAt("gateways").stream().allMatch(each -> each.textAt().equals("mesh"))) {
      return;
    }
    String host = first(spec.itemsAt("hosts"));
    for (YamlValue rule : spec.itemsAt("http")) {
      List<YamlValue> matches = rule.itemsAt("match");
      add(
          rule,
          host.equals("*") ? "" : host,
          first(matches, "uri", "prefix") + first(matches, "uri", "exact"),
          first(rule.itemsAt("route"), "destination", "host"));
    }
  }

  private static String first(List<YamlValue> items, String... keys) {
    return items.isEmpty() ? "" : items.get(0).textAt(keys);
  }

  private void add(YamlValue place, String host, String path, String backend) {
    if (!backend.isEmpty()) {
      YamlValue tls = spec.at("tls");
      boolean hasTls = tls != null && (tls.isMap() || !tls.itemsAt().isEmpty());
      inventory.add(
          new Inventory.Route(
              host,
              path,
              backend,
              source.namespace(),
              hasTls,
              source.kind().equals("Ingress") ? source.name() : "",
              controller(),
              Optional.of(SourceLine.of(place))));
    }
  }

  /** The class of an ingress, or else the gateway to which a route is attached. */
  private String controller() {
    return Stream.of(
            spec.textAt("ingressClassName"),
            source.value().textAt("metadata", "annotations", "kubernetes.io/ingress.class"),
            first(spec.itemsAt("parentRefs"), "name"),
            first(spec.itemsAt("gateways")))
        .filter(each -> !each.isEmpty())
        .findFirst()
        .orElse(source.kind());
  }
}

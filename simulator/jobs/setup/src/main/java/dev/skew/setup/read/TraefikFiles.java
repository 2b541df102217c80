package dev.skew.setup.read;

import dev.skew.kernel.text.YamlValue;
import dev.skew.monitoring.repository.FileNames;
import dev.skew.rehearse.init.Inventory;
import dev.skew.rehearse.init.SourceLine;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the HTTP routers that Traefik gets from its file provider. */
final class TraefikFiles {
  private static final Pattern HOST = Pattern.compile("^\\w+://([\\w.-]+)");

  private TraefikFiles() {}

  /** The routes in the files that a service mounts; none unless it runs Traefik. */
  static List<Inventory.Route> routesOf(ComposeService proxy, Collection<ComposeService> project) {
    if (!FileNames.last(proxy.component().imageRepository()).equals("traefik")) {
      return List.of();
    }
    Documents documents = new Documents();
    List<YamlValue> routers = new ArrayList<>();
    Map<String, YamlValue> services = new HashMap<>(); // never iterated
    for (SourceFile file : proxy.mountedYaml()) {
      for (YamlValue document : documents.of(file)) {
        routers.addAll(section(document, "routers").values());
        services.putAll(section(document, "services"));
      }
    }
    List<String> known =
        project.stream().flatMap(each -> each.component().listener().hosts().stream()).toList();
    List<Inventory.Route> routes = new ArrayList<>();
    for (YamlValue router : routers) {
      Stream.ofNullable(services.get(router.textAt("service").replaceFirst("@file$", "")))
          .flatMap(TraefikFiles::hostsOf)
          .map(
              host ->
                  Inventory.Route.ofTraefik(
                      router.textAt("rule"), withoutStack(host, known), "", /* hasTls= */ false))
          .forEach(route -> routes.add(route.statedAt(SourceLine.of(router))));
    }
    return routes;
  }

  private static Map<String, YamlValue> section(YamlValue document, String name) {
    YamlValue section = document.at("http", name);
    return section == null ? Map.of() : section.peekEntries();
  }

  private static Stream<String> hostsOf(YamlValue service) {
    return service.itemsAt("loadBalancer", "servers").stream()
        .flatMap(server -> HOST.matcher(server.textAt("url")).results())
        .map(host -> host.group(1).toLowerCase(Locale.ROOT));
  }

  /** Swarm also names a service STACK_SERVICE, and no file states the name of the stack. */
  private static String withoutStack(String host, List<String> known) {
    String service = host.substring(host.indexOf('_') + 1);
    return (!known.contains(host) && known.contains(service)) ? service : host;
  }
}

package dev.skew.rehearse.adopt;

import dev.skew.kernel.text.YamlBlock;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Products;
import dev.skew.rehearse.scenario.MonitoringProfile;
import dev.skew.rehearse.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The separate exporters that rules reveal. A rule that reads {@code redis_up} shows that an
 * exporter is scraped in place of the system's only service with {@code redis} in its name.
 *
 * @param upMetrics the {@code up} metrics, by service
 */
record AdoptedExporters(Map<String, String> upMetrics) {
  static final AdoptedExporters NONE = new AdoptedExporters(Map.of());
  private static final String SUFFIX = "_up";

  static AdoptedExporters of(KnownSeries known, Set<Selection> selections) {
    Map<String, String> upMetrics = new TreeMap<>();
    for (Selection each : selections) {
      String metric = each.metric();
      if (metric.endsWith(SUFFIX) && known.of(metric).isEmpty()) {
        String product = metric.substring(0, metric.length() - SUFFIX.length());
        known
            .system()
            .flatMap(system -> onlyServerOf(product, system))
            .ifPresent(service -> upMetrics.put(service, metric));
      }
    }
    return new AdoptedExporters(upMetrics);
  }

  private static Optional<String> onlyServerOf(String product, Scenario system) {
    boolean isPlainServer =
        Products.byName(product).filter(each -> each.kind() != Product.Kind.SIMULATED).isPresent();
    List<String> servers =
        system.machinery().services().serviceNames().stream()
            .filter(name -> OwnSystem.containsWords(name, product))
            .filter(name -> !system.machinery().services().application().isRole(name))
            .toList();
    return isPlainServer && servers.size() == 1 ? Optional.of(servers.get(0)) : Optional.empty();
  }

  MonitoringProfile addTo(MonitoringProfile profile) {
    MonitoringProfile result = profile;
    for (Map.Entry<String, String> each : upMetrics.entrySet()) {
      result = result.withExporter(each.getKey(), each.getValue());
    }
    return result;
  }

  /** The entries for {@code services} in a profile. */
  YamlBlock settings() {
    YamlBlock services = new YamlBlock();
    upMetrics.forEach(
        (service, metric) ->
            services.put(
                service,
                new YamlBlock().put("exporter", new YamlBlock().put("up_metric", metric))));
    return services;
  }
}

package dev.skew.rehearse.compose;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The mappings that describe services in a scenario. A null or an empty list omits its key. */
public final class ServiceGraph {

  private ServiceGraph() {}

  /** The machines of a service, as an item of {@code topology.nodes}. */
  public static Map<String, Object> nodes(String service, @Nullable Integer count) {
    return Entries.of("role", "service", "service", service, "count", count);
  }

  public static Map<String, Object> ingress(
      @Nullable String host, @Nullable String certificateExpiresIn, List<?> routes) {
    return Entries.of("host", host, "certificateExpiresIn", certificateExpiresIn, "routes", routes);
  }

  public static Map<String, Object> route(String path, String service, @Nullable String share) {
    return Entries.of("path", path, "to", service, "share", share);
  }

  public static Map<String, Object> endpoint(String name, @Nullable String share, List<?> calls) {
    return Entries.of("name", name, "share", share, "calls", calls);
  }

  /** Calls that are made once, without retries. */
  public static Map<String, Object> defaultEdge(String timeout) {
    return Entries.of("timeout", timeout, "retry", Entries.of("attempts", 0));
  }

  /** An open workload's rate, of which only the sample is simulated. */
  public static Map<String, Object> load(String rate, @Nullable String sample) {
    return Entries.of("rate", rate, "sample", sample);
  }
}

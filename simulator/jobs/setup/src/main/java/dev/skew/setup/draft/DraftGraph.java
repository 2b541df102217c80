package dev.skew.setup.draft;

import dev.skew.rehearse.init.Product;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The services of a draft and their calls, under the names that {@link Corrections} take. The
 * queues of a broker are one part.
 *
 * @param parts each before those that it calls
 */
public record DraftGraph(List<Part> parts, List<Edge> edges) {

  static final DraftGraph EMPTY = new DraftGraph(List.of(), List.of());

  /**
   * A service or a data store.
   *
   * @param role application, ingress, cache, queue, stand-in, external, or system for a simulated
   *     data store
   * @param product the well-known program that it is; otherwise empty
   */
  public record Part(String name, String role, String product, int instances) {}

  /**
   * A call, a route of an ingress, or the delivery of a queue's messages.
   *
   * @param share the fraction of the caller's requests that make it
   */
  public record Edge(String from, String to, boolean isOptional, double share, String evidence) {}

  static DraftGraph of(List<Node> order) {
    List<Part> parts = new ArrayList<>();
    List<Edge> edges = new ArrayList<>();
    for (Node node : order) {
      String role = node.role().name().toLowerCase(Locale.ROOT).replace('_', '-');
      if (node.shownAs() == node) {
        parts.add(
            new Part(
                node.name, role, node.product.map(Product::title).orElse(""), node.instances()));
      }
      for (Call call : node.calls()) {
        if (call.to.shownAs() == call.to) {
          double share =
              node.calls().stream()
                  .filter(each -> each.to.shownAs() == call.to)
                  .mapToDouble(each -> each.share)
                  .sum();
          edges.add(
              new Edge(
                  node.shownAs().name,
                  call.to.name,
                  call.isOptional,
                  Math.min(1, share),
                  call.evidence));
        }
        if (call.cache != null) {
          edges.add(
              new Edge(node.name, call.cache.name, true, call.share, "caches " + call.to.name));
        }
      }
    }
    return new DraftGraph(List.copyOf(parts), List.copyOf(edges));
  }

  /** A line for each service that has calls. A question mark follows an optional one. */
  public List<String> lines() {
    return parts.stream()
        .map(Part::name)
        .filter(name -> edges.stream().anyMatch(each -> each.from.equals(name)))
        .map(
            name ->
                edges.stream()
                    .filter(each -> each.from.equals(name))
                    .map(each -> each.to + (each.isOptional ? "?" : ""))
                    .collect(Collectors.joining(", ", name + " -> ", "")))
        .toList();
  }
}

package dev.skew.setup.draft;

import dev.skew.rehearse.assume.SettingName;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.SourceLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The services of a draft and their calls. {@link Corrections} take both the names in the scenario
 * and the user's own. The queues of a broker are one part.
 *
 * @param parts each before those that it calls
 */
public record DraftGraph(List<Part> parts, List<Edge> edges) {
  static final DraftGraph EMPTY = new DraftGraph(List.of(), List.of());

  /**
   * A service or a data store.
   *
   * @param ownName what the user's files call it
   * @param role application, ingress, cache, queue, stand-in, external, or system for a simulated
   *     data store
   * @param product the well-known program that it is; otherwise empty
   * @param isReached whether a request or a job reaches it
   * @param isJob whether it makes its calls on a schedule
   * @param isAdded whether only the draft has it, so that its failures are no gaps
   */
  public record Part(
      String name,
      String ownName,
      String role,
      String product,
      int instances,
      boolean isReached,
      boolean isJob,
      boolean isAdded) {}

  /**
   * A call, a route of an ingress, or the delivery of a queue's messages.
   *
   * @param share the fraction of the caller's requests that make it
   * @param evidence the evidence, such as the name of a variable; for a corrected call, its whole
   *     citation
   * @param isCorrected whether the user has stated it
   * @param answers the settings of this call that the user has stated
   */
  public record Edge(
      String from,
      String to,
      String ownFrom,
      String ownTo,
      boolean isOptional,
      double share,
      String evidence,
      Optional<SourceLine> source,
      boolean isCorrected,
      List<Corrections.Stated> answers) {
    /** The evidence and the cited answers in one line; empty if there is neither. */
    public String citation() {
      String place = source.filter(any -> !isCorrected).map(SourceLine::text).orElse("");
      return Stream.concat(
              Stream.of((place + " " + evidence).strip()),
              answers.stream()
                  .filter(each -> !each.citation().isEmpty())
                  .map(each -> each.statement() + " from " + each.citation().text()))
          .filter(each -> !each.isEmpty())
          .collect(Collectors.joining("; "));
    }
  }

  /**
   * The graph of the nodes.
   *
   * @param relative gives a line of the inputs the path that is shown
   */
  static DraftGraph of(
      List<Node> order, Nodes nodes, Corrections corrections, UnaryOperator<SourceLine> relative) {
    Edges edges = new Edges(nodes, corrections.statedAnswers(), relative);
    return new DraftGraph(
        order.stream().filter(each -> each.shownAs() == each).map(DraftGraph::partOf).toList(),
        order.stream().flatMap(each -> edges.of(each).stream()).toList());
  }

  private static Part partOf(Node node) {
    return new Part(
        node.name,
        node.ownName,
        node.role().name().toLowerCase(Locale.ROOT).replace('_', '-'),
        node.product.map(Product::title).orElse(""),
        node.instances(),
        node.isReached,
        node.isBackground,
        node.isAdded);
  }

  private record Edges(
      Nodes nodes, List<Corrections.Stated> answers, UnaryOperator<SourceLine> relative) {
    List<Edge> of(Node node) {
      List<Edge> edges = new ArrayList<>();
      for (Call call : node.calls()) {
        if (call.to.shownAs() == call.to) {
          double share =
              node.calls().stream()
                  .filter(each -> each.to.shownAs() == call.to)
                  .mapToDouble(each -> each.share)
                  .sum();
          edges.add(edge(node.shownAs(), call, call.isOptional, Math.min(1, share), call.evidence));
        }
        call.lookup.ifPresent(
            lookup -> {
              String evidence =
                  lookup.basis == Call.Basis.CORRECTION
                      ? lookup.evidence
                      : "caches " + call.to.ownName;
              edges.add(edge(node, lookup, /* isOptional= */ true, call.share, evidence));
            });
      }
      return edges;
    }

    private Edge edge(Node from, Call call, boolean isOptional, double share, String evidence) {
      boolean isCorrected = call.basis == Call.Basis.CORRECTION;
      return new Edge(
          from.name,
          call.to.name,
          from.ownName,
          call.to.ownName,
          isOptional,
          share,
          evidence,
          isCorrected ? call.source : call.source.map(relative),
          isCorrected,
          answers.stream().filter(each -> isAbout(each, from, call.to)).toList());
    }

    private boolean isAbout(Corrections.Stated answer, Node from, Node to) {
      SettingName name = SettingValue.parse(answer.statement()).name();
      return name.isOfCalls()
          && nodes.find(name.component()).equals(Optional.of(from))
          && (name.callee().isEmpty() || nodes.find(name.callee()).equals(Optional.of(to)));
    }
  }

  /**
   * A line for each service that has calls, under the user's names. A question mark follows an
   * optional one.
   */
  public List<String> lines() {
    return parts.stream()
        .map(Part::ownName)
        .filter(name -> edges.stream().anyMatch(each -> each.ownFrom.equals(name)))
        .map(
            name ->
                edges.stream()
                    .filter(each -> each.ownFrom.equals(name))
                    .map(each -> each.ownTo + (each.isOptional ? "?" : ""))
                    .collect(Collectors.joining(", ", name + " -> ", "")))
        .toList();
  }
}

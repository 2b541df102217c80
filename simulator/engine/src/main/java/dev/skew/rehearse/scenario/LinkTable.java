package dev.skew.rehearse.scenario;

import dev.skew.rehearse.scenario.LinkSettings.Bandwidth;
import dev.skew.rehearse.scenario.LinkSettings.CongestionControl;
import dev.skew.rehearse.scenario.LinkSettings.Link;
import dev.skew.rehearse.scenario.LinkSettings.Loss;
import dev.skew.rehearse.scenario.LinkSettings.NodeRule;
import dev.skew.rehearse.scenario.LinkSettings.RegionRule;
import dev.skew.rehearse.scenario.LinkSettings.Reorder;
import dev.skew.world.topology.Region;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The fields of {@code links}. */
final class LinkTable {

  private static final Field<Loss, Double> LOSS_CORRELATION =
      Field.of(
          "correlation",
          Scalars.CORRELATION,
          Loss::correlation,
          "Correlation between consecutive losses. Excludes burst.");
  private static final Field<Loss, Double> LOSS_BURST =
      Field.of(
          "burst",
          Scalars.number(1, 10_000),
          Loss::burst,
          "Mean number of packets lost in a row (Gilbert-Elliott).");
  private static final ObjectShape<Loss> LOSS_MAP =
      ObjectShape.of("loss", Loss.NONE, "Packet loss model.")
          .required("probability", Scalars.SHARE, Loss::probability, "Long-run loss rate.")
          .with(LOSS_CORRELATION, LOSS_BURST)
          .check(LinkTable::checkLoss, LOSS_CORRELATION, LOSS_BURST)
          .makeRecord();

  private static final ObjectShape<Reorder> REORDER_MAP =
      ObjectShape.of(
              "reorder",
              Reorder.NONE,
              "Packet reordering. Reordered packets skip the link latency.")
          .required(
              "probability",
              Scalars.SHARE,
              Reorder::probability,
              "Probability that an eligible packet is reordered.")
          .field("gap", Scalars.count(1, 1_000_000), Reorder::gap, "Every Nth packet is eligible.")
          .makeRecord();

  private static final ObjectShape<Bandwidth> BANDWIDTH_MAP =
      ObjectShape.of("bandwidth", Bandwidth.UNLIMITED, "Bandwidth limit.")
          .required(
              "rate", Scalars.bandwidth(), Bandwidth::bitsPerSecond, "Link capacity per second.")
          .field(
              "queue",
              Scalars.size(1_500, 1L << 30),
              Bandwidth::queueBytes,
              "Queue size. Excess packets are dropped.")
          .makeRecord();

  private static final Field<Link, Distribution> LATENCY =
      Field.of("latency", DistributionTable.DISTRIBUTION, Link::latency, "One-way latency.");
  private static final Field<Link, Double> JITTER_CORRELATION =
      Field.of(
          "jitterCorrelation",
          Scalars.CORRELATION,
          Link::jitterCorrelation,
          "Correlation between the latencies of consecutive packets.");
  private static final Field<Link, Loss> LOSS =
      Field.of(
          "loss",
          new EitherShape<>(
              Scalars.SHARE,
              LOSS_MAP,
              fraction -> new Loss(fraction, 0, 1),
              Function.identity(),
              loss -> Optional.of(loss.probability())),
          Link::loss,
          "Packet loss rate.");
  private static final Field<Link, Double> DUPLICATE =
      Field.of("duplicate", Scalars.SHARE, Link::duplicate, "Percentage of packets duplicated.");
  private static final Field<Link, Reorder> REORDER =
      Field.of(
          "reorder",
          new EitherShape<>(
              Scalars.SHARE,
              REORDER_MAP,
              fraction -> new Reorder(fraction, 1),
              Function.identity(),
              reorder -> Optional.of(reorder.probability())),
          Link::reorder,
          "Percentage of packets reordered.");
  private static final Field<Link, Double> CORRUPT =
      Field.of(
          "corrupt", Scalars.SHARE, Link::corrupt, "Percentage of packets with a flipped bit.");
  private static final Field<Link, Bandwidth> BANDWIDTH =
      Field.of(
          "bandwidth",
          new EitherShape<>(
              Scalars.bandwidth(),
              BANDWIDTH_MAP,
              rate -> new Bandwidth(rate, Bandwidth.UNLIMITED.queueBytes()),
              Function.identity(),
              bandwidth -> Optional.of(bandwidth.bitsPerSecond()).filter(rate -> rate > 0)),
          Link::bandwidth,
          "Bandwidth limit (default: unlimited).");
  private static final Field<Link, Boolean> FIFO =
      Field.of("fifo", Scalars.BOOLEAN, Link::fifo, "Preserve packet order despite jitter.");

  private static final List<Field<Link, ?>> LINK_FIELDS =
      List.of(LATENCY, JITTER_CORRELATION, LOSS, DUPLICATE, REORDER, CORRUPT, BANDWIDTH, FIFO);

  static final ObjectShape<Link> LINK =
      ObjectShape.of("link", Link.DEFAULT, "One direction of a link.")
          .withAll(LINK_FIELDS)
          .makeRecord();

  private static final Region PLACEHOLDER_REGION = new Region("somewhere");

  private static final Field<RegionRule, Region> FROM_REGION =
      Field.required("from", NodeNames.REGION, RegionRule::from, "Source region.");
  private static final Field<RegionRule, Region> TO_REGION =
      Field.required("to", NodeNames.REGION, RegionRule::to, "Destination region.");
  private static final Field<RegionRule, Boolean> REGION_ONE_WAY =
      Field.of(
          "oneWay", Scalars.BOOLEAN, RegionRule::oneWay, "Apply only from source to destination.");
  private static final ObjectShape<RegionRule> REGION_RULE =
      withLink(
              ObjectShape.of(
                      "region-link",
                      new RegionRule(PLACEHOLDER_REGION, PLACEHOLDER_REGION, false, Link.DEFAULT),
                      "Links between two regions. Omitted keys inherit from links.default.")
                  .with(FROM_REGION, TO_REGION, REGION_ONE_WAY),
              RegionRule::link)
          .make(
              values ->
                  new RegionRule(
                      values.get(FROM_REGION),
                      values.get(TO_REGION),
                      values.get(REGION_ONE_WAY),
                      link(values)));

  private static final Field<NodeRule, String> FROM_NODE =
      Field.required("from", NodeNames.NODE, NodeRule::from, "Source node.");
  private static final Field<NodeRule, String> TO_NODE =
      Field.required("to", NodeNames.NODE, NodeRule::to, "Destination node.");
  private static final Field<NodeRule, Boolean> NODE_ONE_WAY =
      Field.of(
          "oneWay", Scalars.BOOLEAN, NodeRule::oneWay, "Apply only from source to destination.");
  private static final ObjectShape<NodeRule> NODE_RULE =
      withLink(
              ObjectShape.of(
                      "node-link",
                      new NodeRule("", "", /* oneWay= */ false, Link.DEFAULT),
                      "The link between two nodes. Omitted keys inherit from links.default.")
                  .with(FROM_NODE, TO_NODE, NODE_ONE_WAY),
              NodeRule::link)
          .make(
              values ->
                  new NodeRule(
                      values.get(FROM_NODE),
                      values.get(TO_NODE),
                      values.get(NODE_ONE_WAY),
                      link(values)));

  private static final Field<LinkSettings, Link> DEFAULT_LINK =
      Field.of("default", LINK, LinkSettings::standard, "Defaults for all links.");
  private static final Field<LinkSettings, Optional<Link>> CLIENTS =
      Field.<LinkSettings, Optional<Link>>of(
              "clients",
              Shapes.optional(LINK),
              settings -> Optional.ofNullable(settings.client()),
              "Links between clients and other nodes.")
          .inheriting(values -> Optional.of(values.get(DEFAULT_LINK)));
  private static final Field<LinkSettings, List<RegionRule>> BETWEEN_REGIONS =
      Field.of(
              "betweenRegions",
              Shapes.list(REGION_RULE, 0, 10_000),
              LinkSettings::betweenRegions,
              "Overrides for region pairs.")
          .inheriting(
              values ->
                  List.of(
                      new RegionRule(
                          PLACEHOLDER_REGION,
                          PLACEHOLDER_REGION,
                          /* oneWay= */ false,
                          values.get(DEFAULT_LINK))));
  private static final Field<LinkSettings, List<NodeRule>> BETWEEN_NODES =
      Field.of(
              "betweenNodes",
              Shapes.list(NODE_RULE, 0, 10_000),
              LinkSettings::betweenNodes,
              "Overrides for node pairs.")
          .inheriting(values -> List.of(new NodeRule("", "", false, values.get(DEFAULT_LINK))));

  private static final Field<LinkSettings, CongestionControl> CONGESTION_CONTROL =
      Field.of(
          "congestionControl",
          Shapes.choice(CongestionControl.values()),
          LinkSettings::congestionControl,
          "TCP congestion control algorithm.");

  static final ObjectShape<LinkSettings> LINKS =
      ObjectShape.of(
              "links",
              LinkSettings.DEFAULT,
              "Network links. Precedence, highest first: betweenNodes, clients, betweenRegions,"
                  + " default.")
          .with(DEFAULT_LINK, CLIENTS, BETWEEN_REGIONS, BETWEEN_NODES, CONGESTION_CONTROL)
          .make(
              values ->
                  new LinkSettings(
                      values.get(DEFAULT_LINK),
                      values.orNull(CLIENTS),
                      values.get(BETWEEN_REGIONS),
                      values.get(BETWEEN_NODES),
                      values.get(CONGESTION_CONTROL)));

  private LinkTable() {}

  private static <T> ObjectShape.Builder<T> withLink(
      ObjectShape.Builder<T> builder, Function<T, Link> link) {
    LINK_FIELDS.forEach(field -> builder.with(field.in(link)));
    return builder;
  }

  private static Link link(Values values) {
    return new Link(
        values.get(LATENCY),
        values.get(JITTER_CORRELATION),
        values.get(LOSS),
        values.get(DUPLICATE),
        values.get(REORDER),
        values.get(CORRUPT),
        values.get(BANDWIDTH),
        values.get(FIFO));
  }

  private static void checkLoss(Values values) {
    if (values.get(LOSS_CORRELATION) > 0 && values.get(LOSS_BURST) > 1) {
      values.reject(LOSS_BURST, "cannot be combined with correlation; remove one");
    }
  }
}

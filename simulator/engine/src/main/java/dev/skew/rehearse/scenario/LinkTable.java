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

  static final ObjectShape<Link> LINK =
      ObjectShape.of("link", Link.DEFAULT, "One direction of a link.")
          .field("latency", DistributionTable.DISTRIBUTION, Link::latency, "One-way latency.")
          .field(
              "jitterCorrelation",
              Scalars.CORRELATION,
              Link::jitterCorrelation,
              "Correlation between the latencies of consecutive packets.")
          .field(
              "loss",
              new EitherShape<>(
                  Scalars.SHARE,
                  LOSS_MAP,
                  fraction -> new Loss(fraction, 0, 1),
                  Function.identity(),
                  loss -> Optional.of(loss.probability())),
              Link::loss,
              "Packet loss rate.")
          .field("duplicate", Scalars.SHARE, Link::duplicate, "Percentage of packets duplicated.")
          .field(
              "reorder",
              new EitherShape<>(
                  Scalars.SHARE,
                  REORDER_MAP,
                  fraction -> new Reorder(fraction, 1),
                  Function.identity(),
                  reorder -> Optional.of(reorder.probability())),
              Link::reorder,
              "Percentage of packets reordered.")
          .field(
              "corrupt", Scalars.SHARE, Link::corrupt, "Percentage of packets with a flipped bit.")
          .field(
              "bandwidth",
              new EitherShape<>(
                  Scalars.bandwidth(),
                  BANDWIDTH_MAP,
                  rate -> new Bandwidth(rate, Bandwidth.UNLIMITED.queueBytes()),
                  Function.identity(),
                  bandwidth -> Optional.of(bandwidth.bitsPerSecond()).filter(rate -> rate > 0)),
              Link::bandwidth,
              "Bandwidth limit (default: unlimited).")
          .field("fifo", Scalars.BOOLEAN, Link::fifo, "Preserve packet order despite jitter.")
          .makeRecord();

  private static final Region PLACEHOLDER_REGION = new Region("somewhere");

  private static final ObjectShape<RegionRule> REGION_RULE =
      ObjectShape.of(
              "region-link",
              new RegionRule(PLACEHOLDER_REGION, PLACEHOLDER_REGION, false, Link.DEFAULT),
              "Links between two regions. Omitted keys inherit from links.default.")
          .required("from", NodeNames.REGION, RegionRule::from, "Source region.")
          .required("to", NodeNames.REGION, RegionRule::to, "Destination region.")
          .field(
              "oneWay",
              Scalars.BOOLEAN,
              RegionRule::oneWay,
              "Apply only from source to destination.")
          .include(LINK, RegionRule::link)
          .makeRecord();

  private static final ObjectShape<NodeRule> NODE_RULE =
      ObjectShape.of(
              "node-link",
              new NodeRule("", "", /* oneWay= */ false, Link.DEFAULT),
              "The link between two nodes. Omitted keys inherit from links.default.")
          .required("from", NodeNames.NODE, NodeRule::from, "Source node.")
          .required("to", NodeNames.NODE, NodeRule::to, "Destination node.")
          .field(
              "oneWay", Scalars.BOOLEAN, NodeRule::oneWay, "Apply only from source to destination.")
          .include(LINK, NodeRule::link)
          .makeRecord();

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

  private static void checkLoss(Values values) {
    if (values.get(LOSS_CORRELATION) > 0 && values.get(LOSS_BURST) > 1) {
      values.reject(LOSS_BURST, "cannot be combined with correlation; remove one");
    }
  }
}

package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.YamlFlow;
import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.incident.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The contents of a draft's YAML.
 *
 * @param start the time of offset 0; null if it is unknown
 * @param decisions one per row
 * @param setup entries that put the cluster in its initial state, at virtual times
 * @param cluster writes the topology, settings and workloads
 * @param drillCluster the same for a drill
 * @param expectations those that compare the run with the record
 */
record DraftPlan(
    String name,
    @Nullable Instant start,
    List<Row> rows,
    List<RowDecision> decisions,
    List<DraftEntry> entries,
    List<Setup> setup,
    IncidentWindow window,
    DraftInventory inventory,
    Consumer<YamlWriter> cluster,
    Consumer<YamlWriter> drillCluster,
    ImpactReplay impact,
    List<YamlFlow> expectations,
    List<String> assumptions) {

  record Setup(Duration at, String command, String reason) {}
}

package dev.skew.rehearse.incident.draft;

import dev.skew.kernel.text.YamlWriter;
import dev.skew.rehearse.incident.Row;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * The contents of a draft's YAML.
 *
 * @param decisions one per row
 * @param setup entries that put the cluster in its initial state, at virtual times
 * @param cluster writes the topology, settings and workloads
 * @param drillCluster writes them for a drill
 */
record DraftPlan(
    DraftInputs inputs,
    List<RowDecision> decisions,
    List<DraftEntry> entries,
    List<Setup> setup,
    IncidentWindow window,
    DraftInventory inventory,
    Consumer<YamlWriter> cluster,
    Consumer<YamlWriter> drillCluster,
    ImpactReplay impact,
    List<String> assumptions) {

  record Setup(Duration at, String command, String reason) {}

  List<Row> rows() {
    return inputs.timeline().rows();
  }
}

package dev.skew.rehearse.shell.kubectl;

import dev.skew.rehearse.monitor.Premises;
import dev.skew.rehearse.shell.Hosts;
import dev.skew.rehearse.shell.ToolSpec;
import java.util.List;

/** What kubectl shows, from a {@code Toolbox}. The component names are part of the HTTP API. */
public interface WorkloadOverview {
  /** One row of {@code kubectl get pods}, with the name of its workload. */
  record PodRow(
      String name,
      String service,
      String node,
      String ready,
      String status,
      int restarts,
      String age) {}

  /**
   * One revision of a workload.
   *
   * @param difference the lines of its template that differ from the revision before
   */
  record ChangeRow(
      String service,
      int revision,
      String age,
      String author,
      String cause,
      List<String> difference) {}

  /**
   * Both lists are empty without an application.
   *
   * @param changes newest first
   */
  record Listing(List<PodRow> pods, List<ChangeRow> changes) {
    public static final Listing EMPTY = new Listing(List.of(), List.of());
  }

  Listing overview(Hosts hosts);

  static Listing of(Premises premises) {
    return ToolSpec.toolboxes().stream()
        .filter(WorkloadOverview.class::isInstance)
        .findFirst()
        .map(each -> ((WorkloadOverview) each).overview(new Hosts(premises)))
        .orElse(Listing.EMPTY);
  }
}

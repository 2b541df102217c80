package dev.skew.rehearse.tune;

/**
 * A fault of a catalog, aimed at one component of a system.
 *
 * @param fault with a name and a family that include the component
 * @param entry where it comes from
 */
public record ApplicableFault(PlannedFault fault, CatalogEntry entry, IncidentTarget target) {
  /** Unique in its system, such as {@code app-outage-payments}. */
  public String name() {
    return fault.name();
  }

  /** The kind of failure, which is its family in the catalog. */
  public String kind() {
    return entry.fault().family();
  }

  /** The service, workload or data store that it hits. */
  public String component() {
    return target.place();
  }

  /** The damage that requests do not show; empty for none. */
  public String risk() {
    return entry.risk().isEmpty() && fault.hurtsUsers()
        ? target.values().getOrDefault(IncidentTarget.LOSS, "")
        : entry.risk();
  }

  /** Whether it has its effect within a run, unlike the failure of a nightly job. */
  public boolean isTimely() {
    return Long.parseLong(target.values().getOrDefault(IncidentTarget.PERIOD, "0")) <= 3_600;
  }

  /** Of two that do the same, the first, unless only the other has a story and a repair. */
  public ApplicableFault orIncidentOf(ApplicableFault other) {
    return fault.incident().isEmpty() && other.fault.incident().isPresent() ? other : this;
  }

  /** Whether a coverage map runs it even if no rule calls for it. */
  public boolean isMapped() {
    return entry.isMappedAt(target);
  }
}

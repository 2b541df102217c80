package dev.skew.map.coverage;

import dev.skew.rehearse.assume.Alternative;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.meter.RequestCounts;
import dev.skew.rehearse.tune.ApplicableFault;
import dev.skew.rehearse.tune.CatalogEntry;
import dev.skew.rehearse.tune.IncidentTarget;
import dev.skew.rehearse.tune.PlannedFault;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Coverage maps of one failure, without a simulation. */
public final class Maps {
  public static final Harm OUTAGE = new Harm(Harm.Level.LASTING, 1, false);
  public static final Harm NONE = new Harm(Harm.Level.NONE, 0, false);
  public static final long NEVER = -1;

  private Maps() {}

  public static ApplicableFault fault(String service) {
    PlannedFault fault = PlannedFault.sustained("down-" + service, "", "");
    return new ApplicableFault(
        fault, CatalogEntry.of(fault), new IncidentTarget("service", service, Map.of()));
  }

  public static Failure failure(Harm harm, long pagedSeconds, String... alike) {
    Failure.Alert page =
        new Failure.Alert(
            "Down",
            Failure.Response.PAGES,
            1_000 * pagedSeconds,
            true,
            OptionalLong.empty(),
            false,
            new Failure.Firings(1, false));
    List<Failure.Alert> alerts = pagedSeconds == NEVER ? List.of() : List.of(page);
    return Failure.observed(
            fault("a"),
            new Failure.Impact(harm, false, 600_000, 600_000),
            new Failure.Alerting(1, alerts.size(), alerts, 0))
        .with(Stream.of(alike).map(Maps::fault).toList(), List.of());
  }

  /** A fault that harms no request, and stops a job. */
  public static Failure stoppedWork(long pagedSeconds) {
    return otherDamage("the job does no work", /* stopsWork= */ true, pagedSeconds);
  }

  /** A fault that stops a job, and raises only a warning. */
  public static Failure stoppedWorkWithWarning() {
    Failure.Alert warning =
        new Failure.Alert(
            "Backlog",
            Failure.Response.WARNS,
            60_000,
            true,
            OptionalLong.empty(),
            false,
            new Failure.Firings(1, false));
    Failure silent = stoppedWork(NEVER);
    return Failure.observed(
        silent.fault(), silent.impact(), new Failure.Alerting(1, 0, List.of(warning), 0));
  }

  /** A fault that harms no request, but does some other damage. */
  public static Failure otherDamage(String damage, boolean stopsWork, long pagedSeconds) {
    ApplicableFault plain = fault("worker");
    CatalogEntry entry =
        new CatalogEntry(
            plain.fault(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.of(damage),
            stopsWork,
            false,
            List.of());
    return failure(NONE, pagedSeconds)
        .at(new ApplicableFault(plain.fault(), entry, plain.target()));
  }

  /** An outage that pages in one of two runs. */
  public static Failure sometimesPaged() {
    Failure paged = failure(OUTAGE, 60);
    return Failure.observed(
        paged.fault(),
        new Failure.Impact(OUTAGE, false, 600_000, 600_000),
        new Failure.Alerting(2, 1, paged.alerts(), 0));
  }

  public static Failure varied(Failure failure, Variation... variations) {
    return failure.with(List.of(), List.of(variations));
  }

  public static Alternative alternative(String setting, String assumed, String other) {
    return new Alternative(
        SettingValue.parse(setting + "=" + assumed), SettingValue.parse(setting + "=" + other));
  }

  public static CoverageMap map(Failure failure, FaultResult... others) {
    FaultResult own = FaultResult.measured(failure);
    List<FaultResult> results = new ArrayList<>(List.of(own));
    failure.alike().forEach(each -> results.add(own.standingFor(each)));
    results.addAll(List.of(others));
    return map(results, List.of());
  }

  /** A map in which the fault has no runs. */
  public static CoverageMap map(FaultResult.Reason reason) {
    return map(List.of(FaultResult.unmeasured(fault("a"), reason)), List.of());
  }

  @SuppressWarnings("NullAway") // a comparison does not read the components
  public static CoverageMap map(List<FaultResult> results, List<String> untestedAlerts) {
    return new CoverageMap(
        "s",
        null,
        results,
        0,
        untestedAlerts,
        new RequestCounts.Count(1, 0, 0),
        CoverageMap.Paging.OWN_ROUTING,
        CoverageMap.Method.EXHAUSTIVE,
        false);
  }
}

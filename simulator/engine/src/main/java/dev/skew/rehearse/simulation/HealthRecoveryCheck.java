package dev.skew.rehearse.simulation;

import dev.skew.rehearse.meter.HealthCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/** The default recovery check, which uses the system's health check. */
final class HealthRecoveryCheck implements RecoveryCheck {

  private final String name;
  private final HealthCheck health;
  private final IntSupplier divergence;

  HealthRecoveryCheck(Deployment deployment) {
    this.name = deployment.system().name();
    this.health = deployment.health();
    this.divergence = health.watchDivergence();
  }

  @Override
  public List<RecoveryProblem> problems(long atNanos) {
    List<RecoveryProblem> problems = new ArrayList<>();
    if (!health.hasLeader()) {
      problems.add(RecoveryProblem.state(name + " has no leader"));
    }
    if (divergence.getAsInt() > 0) {
      problems.add(RecoveryProblem.state(name + " replicas differ"));
    }
    if (!health.isHealthy(atNanos)) {
      problems.add(RecoveryProblem.state(name + " fails its health check"));
    }
    return problems;
  }
}

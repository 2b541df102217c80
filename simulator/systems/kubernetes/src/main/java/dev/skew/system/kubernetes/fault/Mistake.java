package dev.skew.system.kubernetes.fault;

import dev.skew.kernel.text.Keyword;
import dev.skew.system.kubernetes.api.ObjectKind;
import dev.skew.system.kubernetes.api.Quantity;
import dev.skew.system.kubernetes.api.Resources;
import dev.skew.world.fault.spi.FaultClass;
import java.util.List;

/** The mistakes that {@code chaos kube break} makes. {@link MistakePlanner} has their edits. */
public enum Mistake implements Keyword {
  WRONG_IMAGE(Scope.ANY, Unit.NONE, KubeClasses.named("wrong-image"), FaultClass.RELEASE),
  CRASHING_IMAGE(Scope.ANY, Unit.NONE, KubeClasses.named("faulty-image"), FaultClass.RELEASE),
  LEAKING_IMAGE(Scope.SERVERS, Unit.BYTES, KubeClasses.named("faulty-image"), FaultClass.RELEASE),
  BUSY_IMAGE(Scope.SERVERS, Unit.CPU, KubeClasses.named("faulty-image"), FaultClass.RELEASE),
  HEAVY_IMAGE(Scope.SERVERS, Unit.BYTES, KubeClasses.named("faulty-image"), FaultClass.RELEASE),
  HANGING_IMAGE(Scope.CRON_JOBS, Unit.NONE, KubeClasses.named("faulty-image"), FaultClass.RELEASE),
  MISSING_KEY(Scope.ANY, Unit.NONE, KubeClasses.named("missing-key"), FaultClass.SETTING),
  READINESS_PROBE(Scope.SERVERS, Unit.NONE, KubeClasses.named("bad-probe"), FaultClass.SETTING),
  LIVENESS_PROBE(Scope.SERVERS, Unit.NONE, KubeClasses.named("bad-probe"), FaultClass.SETTING),
  MEMORY_LIMIT(Scope.ANY, Unit.BYTES, KubeClasses.named("low-limit"), FaultClass.SETTING),
  CPU_LIMIT(Scope.SERVERS, Unit.CPU, KubeClasses.named("low-limit"), FaultClass.SETTING),
  MEMORY_REQUEST(Scope.ANY, Unit.BYTES, KubeClasses.named("high-request"), FaultClass.SETTING),
  CPU_REQUEST(Scope.ANY, Unit.CPU, KubeClasses.named("high-request"), FaultClass.SETTING),
  QUOTA(Scope.ANY, Unit.PODS, KubeClasses.named("resource-quota")),
  STRAY_COPY(Scope.SERVERS, Unit.PODS, KubeClasses.named("resource-quota")),
  WRONG_SELECTOR(Scope.SERVERS, Unit.NONE, KubeClasses.named("wrong-selector"), FaultClass.SETTING),
  STALE_SECRET(Scope.SERVERS, Unit.NONE, KubeClasses.named("stale-secret")),
  SUSPENSION(Scope.CRON_JOBS, Unit.NONE, KubeClasses.named("stopped-job")),
  DELETION(Scope.ANY, Unit.NONE, KubeClasses.named("deleted-workload"));

  /** The workloads that a mistake applies to. */
  enum Scope {
    ANY,
    SERVERS,
    CRON_JOBS;

    List<ObjectKind> kinds() {
      return switch (this) {
        case ANY -> List.of(ObjectKind.DEPLOYMENT, ObjectKind.STATEFUL_SET, ObjectKind.CRON_JOB);
        case SERVERS -> List.of(ObjectKind.DEPLOYMENT, ObjectKind.STATEFUL_SET);
        case CRON_JOBS -> List.of(ObjectKind.CRON_JOB);
      };
    }
  }

  /** What its amount measures. */
  enum Unit {
    NONE,
    PODS,
    BYTES,
    CPU;

    long parse(String text) {
      return this == CPU ? Quantity.parseMillis(text) : Quantity.parseUnits(text);
    }

    String format(long amount) {
      return this == CPU ? Quantity.cpu(amount) : Quantity.bytes(amount);
    }

    /** The key in requests and limits. */
    String resource() {
      return this == CPU ? "cpu" : "memory";
    }

    long of(Resources resources) {
      return this == CPU ? resources.milliCpu() : resources.memoryBytes();
    }
  }

  private final Scope scope;
  private final Unit unit;

  @SuppressWarnings("ImmutableEnumChecker") // an unmodifiable list of records
  private final List<FaultClass> classes;

  Mistake(Scope scope, Unit unit, FaultClass... classes) {
    this.scope = scope;
    this.unit = unit;
    this.classes = List.of(classes);
  }

  /** Whether both change the same field. A deletion changes all. */
  boolean conflictsWith(Mistake other) {
    return field().equals(other.field()) || this == DELETION || other == DELETION;
  }

  private String field() {
    return switch (this) {
      case WRONG_IMAGE, CRASHING_IMAGE, LEAKING_IMAGE, BUSY_IMAGE, HEAVY_IMAGE, HANGING_IMAGE ->
          "image";
      case MEMORY_LIMIT, CPU_LIMIT, MEMORY_REQUEST, CPU_REQUEST -> unit.resource();
      default -> name();
    };
  }

  Scope scope() {
    return scope;
  }

  Unit unit() {
    return unit;
  }

  List<FaultClass> classes() {
    return classes;
  }
}

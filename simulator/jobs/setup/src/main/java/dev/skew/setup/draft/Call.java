package dev.skew.setup.draft;

import dev.skew.rehearse.assume.Aspect;
import dev.skew.rehearse.assume.SettingValue;
import dev.skew.rehearse.init.Product;
import dev.skew.rehearse.init.Setting;
import dev.skew.rehearse.init.SourceLine;
import dev.skew.setup.metrics.ObservedCall;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An edge of the draft: a dependency, a route of an ingress, or a queue's delivery of messages. */
final class Call {

  /** How the inputs state a call, from the strongest evidence to none. */
  enum Basis {
    CORRECTION,
    TRAFFIC,
    ADDRESS,
    START_ORDER,
    /**
     * An address in a shared set of variables, which may list services that the caller never uses.
     */
    DIRECTORY,
    ASSUMED;

    boolean isStrongerThan(Basis other) {
      return compareTo(other) < 0;
    }
  }

  /** The assumed share of requests that call an auxiliary product, such as a mail server. */
  static final double OCCASIONAL_SHARE = 0.01;

  final Node to;
  final Basis basis;

  /** What the report cites for the call, such as the name of a variable. */
  final String evidence;

  /** Whether only the name of a setting suggests the call, without an address. */
  final boolean isByName;

  /** The paths of a route, each with the name of the object that defines it. */
  final Map<String, String> paths = new LinkedHashMap<>();

  /** Where the inputs or the user's correction show the call. */
  Optional<SourceLine> source = Optional.empty();

  /** The fraction of the caller's requests that make this call. */
  double share;

  /** Whether the user has stated the share, so that no estimate replaces it. */
  boolean isShareStated;

  /** Whether a request succeeds even if this call fails. */
  boolean isOptional;

  /** Whether the user has stated that, by a correction of the call or by a setting. */
  private boolean isNeedStated;

  /** The size of its connection pool or {@code none}, if the user has stated it. */
  Optional<String> statedPool = Optional.empty();

  /** The cache that the caller tries first. */
  @Nullable Node cache;

  /** The call to that cache, as the inputs or the user stated it. */
  Optional<Call> lookup = Optional.empty();

  /** The endpoints that try the cache; empty for all that read. */
  Optional<Endpoints> cachedBy = Optional.empty();

  /** The endpoints that make this call; empty for all. */
  Optional<Endpoints> madeBy = Optional.empty();

  /** The measured calls per second; 0 if they are unknown. */
  private double perSecond;

  /** The measured calls for each request of the caller; 0 if they are unknown. */
  private double perRequest;

  private Call(Node to, Basis basis, String evidence, boolean isByName) {
    this.to = to;
    this.basis = basis;
    this.evidence = evidence;
    this.isByName = isByName;
    this.isOptional = to.isAuxiliary();
    this.share = to.is(Product.Kind.AUXILIARY) ? OCCASIONAL_SHARE : 1;
  }

  static Call of(Node to, Basis basis, String evidence) {
    return new Call(to, basis, evidence, /* isByName= */ false);
  }

  static Call byName(Node to, String name, Setting setting) {
    return new Call(to, Basis.ADDRESS, "by the name " + name, /* isByName= */ true)
        .at(setting.source());
  }

  /** A call that the user states. */
  static Call corrected(Node to, Citation citation) {
    String evidence =
        citation.source().isPresent() || citation.isEmpty()
            ? citation.text()
            : "corrected: " + citation.text();
    return of(to, Basis.CORRECTION, evidence.isEmpty() ? "corrected" : evidence)
        .at(citation.source());
  }

  /** Sets the source, and returns this call. */
  Call at(Optional<SourceLine> line) {
    source = line;
    return this;
  }

  /** Whether the user stated the call or traffic shows it, so that no guess may change it. */
  boolean isCertain() {
    return basis == Basis.CORRECTION || basis == Basis.TRAFFIC;
  }

  /** Whether the user has answered what a draft would ask about this call. */
  boolean isSettled() {
    return basis == Basis.CORRECTION || isNeedStated;
  }

  /** Takes an answer about this call. Most settings change only the scenario. */
  void take(SettingValue answer) {
    if (answer.name().aspect() == Aspect.OPTIONAL) {
      isOptional = answer.is("true");
      isNeedStated = true;
    } else if (answer.name().aspect() == Aspect.POOL) {
      statedPool = Optional.of(answer.value());
    }
  }

  boolean isMadeBy(Endpoints.Endpoint endpoint) {
    return madeBy.map(each -> each.list().contains(endpoint)).orElse(true);
  }

  /** The fraction of the requests that make this call, among those of the endpoints that do. */
  double shareInEndpoints() {
    return share / madeBy.map(Endpoints::share).orElse(1.0);
  }

  void addMeasurement(ObservedCall observed) {
    perSecond += observed.traffic().perSecond().orElse(0);
    // A measured ratio stays above 0, which would mean that it is unknown.
    observed.perRequest().ifPresent(ratio -> perRequest += Math.max(ratio, Double.MIN_NORMAL));
  }

  boolean isMeasured() {
    return perSecond > 0 || perRequest > 0;
  }

  /** The calls for each request of the caller: the measured ratio, or else that of the rates. */
  double measuredPerRequest(double callerRequestsPerSecond) {
    return perRequest > 0 ? perRequest : perSecond / callerRequestsPerSecond;
  }

  /** Copies how often another call is made, and whether requests need it. */
  void copyUseOf(Call other) {
    share = other.share;
    isShareStated = other.isShareStated;
    isOptional = other.isOptional;
    perSecond = other.perSecond;
    perRequest = other.perRequest;
  }

  /** Multiplies the share and the measurements. */
  void scale(double factor) {
    share *= factor;
    perSecond *= factor;
    perRequest *= factor;
  }
}

package dev.skew.system.kubernetes.rest;

import dev.skew.system.kubernetes.api.StatusReason;
import dev.skew.system.kubernetes.kubectl.Kind;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The part of an object that a path names. */
enum Subresource {
  /** The object itself. */
  NONE,
  STATUS,
  SCALE,
  EVICTION,
  LOG;

  private static final Set<String> OF_REAL_CONTAINERS =
      Set.of("exec", "attach", "portforward", "proxy", "ephemeralcontainers");

  /**
   * The subresource in a request's path.
   *
   * @throws StatusException if Skew does not serve it for that kind
   */
  static Subresource of(Target target) {
    String segment = target.subresource();
    if (needsRealContainer(segment)) {
      throw StatusException.of(
          StatusReason.Forbidden,
          "Skew's Kubernetes API does not support %s; the drill's own shell has kubectl exec and curl"
              .formatted(segment));
    }
    return Stream.concat(Stream.of(NONE, STATUS), advertisedFor(target.kind()).stream())
        .filter(each -> each.segment().equals(segment))
        .findFirst()
        .orElseThrow(() -> StatusException.unknownPath(segment));
  }

  static boolean needsRealContainer(String segment) {
    return OF_REAL_CONTAINERS.contains(segment);
  }

  /** The subresources that discovery lists for a kind. */
  static List<Subresource> advertisedFor(Kind kind) {
    return switch (kind) {
      case POD -> List.of(EVICTION, LOG);
      case DEPLOYMENT, STATEFUL_SET, REPLICA_SET -> List.of(SCALE);
      default -> List.of();
    };
  }

  String segment() {
    return this == NONE ? "" : name().toLowerCase(Locale.ROOT);
  }
}

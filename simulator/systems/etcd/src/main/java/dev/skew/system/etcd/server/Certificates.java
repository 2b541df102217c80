package dev.skew.system.etcd.server;

import dev.skew.world.topology.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The TLS certificates of the members, and the connections on which they have been verified.
 *
 * <p>Each side of a handshake checks the other's certificate against its own clock. An established
 * connection outlives the certificate. A node without a certificate passes.
 */
public final class Certificates {

  public static final String INVALID = "x509: certificate has expired or is not yet valid";

  /** A certificate's validity period, in nanoseconds since the epoch. */
  public record Validity(long notBeforeNanos, long notAfterNanos) {

    /** A certificate that was issued a year before it expires, and at least a day ago. */
    public static Validity until(long notAfterNanos, long nowNanos) {
      long dayNanos = Duration.ofDays(1).toNanos();
      return new Validity(
          Math.min(notAfterNanos - 365 * dayNanos, nowNanos - dayNanos), notAfterNanos);
    }

    public boolean includes(long wallNanos) {
      return notBeforeNanos <= wallNanos && wallNanos <= notAfterNanos;
    }
  }

  private final Function<NodeId, OptionalLong> clocks;
  private final Map<NodeId, Validity> installed = new HashMap<>(); // never iterated
  private final Map<NodeId, Validity> issued = new HashMap<>(); // never iterated
  private final Set<Long> established = new HashSet<>(); // the order is never used

  /**
   * @param clocks the wall time of a node; empty if the node does not verify certificates
   */
  public Certificates(Function<NodeId, OptionalLong> clocks) {
    this.clocks = clocks;
  }

  public Optional<Validity> of(NodeId node) {
    return Optional.ofNullable(installed.get(node));
  }

  /** Replaces a certificate. etcd reloads it for every handshake. */
  public void install(NodeId node, Validity validity) {
    issued.put(node, validity);
    installed.put(node, validity);
  }

  /** Replaces a certificate until the override is removed or another one is installed. */
  public void override(NodeId node, Validity validity) {
    installed.put(node, validity);
  }

  public void removeOverride(NodeId node) {
    installed.compute(node, (key, override) -> issued.get(node));
  }

  /** Closes all connections of a node. */
  public void disconnect(NodeId node) {
    established.removeIf(pair -> pair.intValue() == node.index() || pair >>> 32 == node.index());
  }

  void disconnect(NodeId one, NodeId other) {
    established.remove(pair(one, other));
  }

  /**
   * Performs a handshake unless already connected; returns the node whose certificate was rejected,
   * or null.
   */
  @Nullable NodeId connect(NodeId one, NodeId other) {
    if (installed.isEmpty()) {
      return null;
    }
    NodeId rejected = rejected(one, other);
    if (rejected == null) {
      established.add(pair(one, other));
    }
    return rejected;
  }

  /** The result that {@link #connect} would have. */
  @Nullable NodeId rejected(NodeId one, NodeId other) {
    if (installed.isEmpty() || established.contains(pair(one, other))) {
      return null;
    }
    if (rejects(other, one)) {
      return one;
    }
    return rejects(one, other) ? other : null;
  }

  private boolean rejects(NodeId verifier, NodeId subject) {
    Validity validity = installed.get(subject);
    OptionalLong now = clocks.apply(verifier);
    return validity != null && now.isPresent() && !validity.includes(now.getAsLong());
  }

  private static long pair(NodeId one, NodeId other) {
    return (long) Math.min(one.index(), other.index()) << 32 | Math.max(one.index(), other.index());
  }

  public long estimatedBytes() {
    return established.size() * 64L;
  }
}

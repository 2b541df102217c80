package dev.skew.map.trial;

import dev.skew.rehearse.monitor.Packed;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a fault did to the services and their calls, whether or not a metric shows it. A setting
 * that none of this touches cannot have changed the run.
 */
public record Strains(Set<Strain> all) {
  public static final Strains NONE = new Strains(Set.of());

  public enum Sign {
    /** More calls to a peer failed than before the fault. */
    FAILED,
    /** Nearly all of them did. */
    MOSTLY_FAILED,
    /** Calls to a peer timed out, or gave up waiting for a connection. */
    TIMED_OUT,
    /**
     * Calls to a peer were slow or had no free connection. Without a peer: any calls were slow, or
     * requests piled up.
     */
    WAITED,
    /** Requests waited for a worker. */
    SATURATED,
    /** A queue delivered a message again, or gave up on it. */
    UNDELIVERED,
    /** Users gave up waiting. */
    ABANDONED,
    /** A job of a service no longer succeeded, or a queue no longer got its messages done. */
    STOPPED_WORK
  }

  /**
   * One sign, and where it showed.
   *
   * @param component empty for the users
   * @param peer empty unless it is about the calls to one
   */
  public record Strain(Sign sign, String component, String peer) {}

  public Strains {
    all = Collections.unmodifiableSet(new LinkedHashSet<>(all));
  }

  public boolean has(Sign sign, String component, String peer) {
    return all.contains(new Strain(sign, component, peer));
  }

  public Stream<Strain> with(Sign sign) {
    return all.stream().filter(each -> each.sign == sign);
  }

  public Strains plus(Strains other) {
    Set<Strain> both = new LinkedHashSet<>(all);
    both.addAll(other.all);
    return new Strains(both);
  }

  static Strains read(Packed.In in) {
    return new Strains(
        new LinkedHashSet<>(
            in.list(() -> new Strain(Sign.valueOf(in.text()), in.text(), in.text()))));
  }

  void write(Packed.Out out) {
    out.list(
        List.copyOf(all), each -> out.text(each.sign.name()).text(each.component).text(each.peer));
  }
}

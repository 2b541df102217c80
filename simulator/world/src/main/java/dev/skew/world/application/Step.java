package dev.skew.world.application;

/**
 * A call that a request or a job makes.
 *
 * @param to a service, or the role of a data store
 * @param endpoint the callee's endpoint; empty to let the callee choose one by share
 * @param share the fraction of the requests that make the call
 * @param optional whether a request succeeds without it
 * @param times how often it is made, one after the other
 * @param parallel whether it runs together with adjacent parallel steps
 * @param cachedIn the shared cache that is tried first; empty for none
 */
public record Step(
    String to,
    String endpoint,
    Access access,
    double share,
    boolean optional,
    int times,
    boolean parallel,
    String cachedIn) {

  /** Whether a call reads or writes. */
  public enum Access {
    /** Reads or writes as the request that makes the call does. */
    INHERITED,
    READ,
    WRITE
  }

  /** A single sequential call. */
  public static Step of(String to, double share, boolean optional) {
    return new Step(to, "", Access.INHERITED, share, optional, 1, /* parallel= */ false, "");
  }
}

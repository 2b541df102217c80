package dev.skew.rehearse.scenario;

import java.time.Duration;

/**
 * The pace of a system that reacts to a failure only after tens of seconds. A search gives it few
 * faults that last, since it would ride out short ones.
 *
 * @param startup the time after which it serves requests
 * @param failover the time from a failure until other servers have taken over
 */
public record ReactionTimes(Duration startup, Duration failover) {}

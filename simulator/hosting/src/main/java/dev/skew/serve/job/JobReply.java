package dev.skew.serve.job;

import dev.skew.serve.sandbox.PeerMessage;

/**
 * The current value of a job's resource, from its actor.
 *
 * @param finished if true, the caller must read the stored result instead
 */
record JobReply(boolean finished, String body) implements PeerMessage {}

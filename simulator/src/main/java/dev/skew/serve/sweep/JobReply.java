package dev.skew.serve.sweep;

import dev.skew.serve.sandbox.Sent;

/**
 * A resource of a job, as its actor currently has it.
 *
 * @param finished if true, the caller must read the stored result instead
 */
record JobReply(boolean finished, String body) implements Sent {}

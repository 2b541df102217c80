/**
 * Exports the client history of a run in the form that Jepsen's tools read, so that other checkers
 * can verify Skew's verdicts. It observes runs without affecting them.
 */
@NullMarked
package dev.skew.rehearse.jepsen;

import org.jspecify.annotations.NullMarked;

/**
 * Team history that outlives sandboxes: {@link dev.skew.serve.team.TeamLog} journals finished runs,
 * self-assessment answers and scores, and {@link dev.skew.serve.team.Team} is its client.
 * Independent of HTTP and of sandbox internals.
 */
@NullMarked
package dev.skew.serve.team;

import org.jspecify.annotations.NullMarked;

/**
 * Evaluation of automated responders. Scripts and agents produce one {@link
 * dev.skew.serve.agent.Play} for each drill and seed, which a {@link
 * dev.skew.serve.agent.Scoreboard} sums up. {@link dev.skew.serve.agent.DrillServer} offers an
 * {@link dev.skew.serve.agent.Exam} to an agent over the Model Context Protocol.
 */
@NullMarked
package dev.skew.serve.agent;

import org.jspecify.annotations.NullMarked;

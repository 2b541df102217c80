package dev.skew.rehearse.whatif;

import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Report;

/**
 * The result of one branch of a fork.
 *
 * @param alerts empty if there were no rules
 */
public record Branch(Report report, AlertHistory alerts) {}

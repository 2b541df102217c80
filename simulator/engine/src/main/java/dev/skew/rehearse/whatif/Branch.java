package dev.skew.rehearse.whatif;

import dev.skew.rehearse.monitor.AlertAudit;
import dev.skew.rehearse.simulation.AlertHistory;
import dev.skew.rehearse.simulation.Report;
import java.util.Optional;

/**
 * The result of one branch of a fork.
 *
 * @param alerts empty if there were no rules
 * @param audit which rules the run tested; empty if there were none
 */
public record Branch(
    Report report, AlertHistory alerts, Optional<AlertAudit> audit, ServedRequests served) {}

/**
 * Runbooks as self-updating checklists. A {@link dev.skew.rehearse.runbook.Runbook} is read from a
 * file; {@link dev.skew.rehearse.runbook.Checklists} tracks the responders' actions in a run, and
 * reports the progress as a {@link dev.skew.rehearse.runbook.Checklist}.
 *
 * <p>Steps complete only on data that a responder can see: telemetry, alerts, tables, the audit log
 * and typed lines, never injected faults or verdicts. This package must not import {@code serve},
 * read a user's files or change a run.
 */
@NullMarked
package dev.skew.rehearse.runbook;

import org.jspecify.annotations.NullMarked;

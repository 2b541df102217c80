-- Sweeps, tunings, searches and debt jobs. Valid in both SQLite and PostgreSQL.
CREATE TABLE job (
  name TEXT NOT NULL PRIMARY KEY,
  owner TEXT NOT NULL,
  finished BOOLEAN NOT NULL,
  updated_millis BIGINT NOT NULL
);

-- The response bodies of a job: one row per document, and one per run of a sweep.
CREATE TABLE job_result (
  job TEXT NOT NULL,
  resource TEXT NOT NULL,
  ordinal INTEGER NOT NULL,
  failed BOOLEAN NOT NULL,
  body TEXT NOT NULL,
  PRIMARY KEY (job, resource, ordinal)
);

-- Written by the readiness check.
CREATE TABLE journal_probe (writes BIGINT NOT NULL);
INSERT INTO journal_probe VALUES (0);

-- Version 1 named entries by Java class. The payloads stay as they are, and the number is the
-- identifier of JournalSerializer.
UPDATE event_journal SET event_ser_id = 1936419377, event_ser_manifest = CASE event_ser_manifest
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$Created' THEN 'sandbox-created'
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$CommandGiven' THEN 'sandbox-command-given'
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$PaceSet' THEN 'sandbox-pace-set'
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$Reached' THEN 'sandbox-reached'
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$Silenced' THEN 'sandbox-silenced'
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$SilenceEnded' THEN 'sandbox-silence-ended'
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$Acknowledged' THEN 'sandbox-acknowledged'
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$Said' THEN 'sandbox-said'
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$Ticked' THEN 'sandbox-ticked'
  WHEN 'dev.skew.serve.sandbox.SandboxEvent$Deleted' THEN 'sandbox-deleted'
  WHEN 'dev.skew.serve.sandbox.Directory$Entered' THEN 'directory-entered'
  WHEN 'dev.skew.serve.sandbox.Directory$Removed' THEN 'directory-removed'
  WHEN 'dev.skew.serve.team.TeamLog$Kept' THEN 'team-run-added'
  WHEN 'dev.skew.serve.team.TeamLog$Answered' THEN 'team-answered'
  WHEN 'dev.skew.serve.team.TeamLog$Scored' THEN 'team-scored'
  ELSE event_ser_manifest END;

UPDATE snapshot SET snapshot_ser_id = 1936419377, snapshot_ser_manifest = CASE snapshot_ser_manifest
  WHEN 'dev.skew.serve.sandbox.SandboxState' THEN 'sandbox-snapshot'
  WHEN 'dev.skew.serve.sandbox.Directory$Listing' THEN 'directory-snapshot'
  WHEN 'dev.skew.serve.team.Memory' THEN 'team-snapshot'
  ELSE snapshot_ser_manifest END;

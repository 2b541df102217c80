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

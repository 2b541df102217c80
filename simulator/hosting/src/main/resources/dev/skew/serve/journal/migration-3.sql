-- Incidents. Valid in both SQLite and PostgreSQL. The source and the decisions are the user's input,
-- and the document is the response body that was derived from them.
CREATE TABLE incident (
  id TEXT NOT NULL PRIMARY KEY,
  name TEXT NOT NULL,
  created_millis BIGINT NOT NULL,
  revision INTEGER NOT NULL,
  decisions TEXT NOT NULL,
  document TEXT NOT NULL,
  source TEXT NOT NULL
);

-- The latest analysis of each kind. Its server updates updated_millis while it runs.
CREATE TABLE incident_analysis (
  incident TEXT NOT NULL,
  kind TEXT NOT NULL,
  job TEXT NOT NULL,
  revision INTEGER NOT NULL,
  state TEXT NOT NULL,
  percent INTEGER NOT NULL,
  updated_millis BIGINT NOT NULL,
  body TEXT NOT NULL,
  PRIMARY KEY (incident, kind)
);

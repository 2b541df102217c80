-- The debriefs of results, by the ID of their sandbox. Valid in both SQLite and PostgreSQL.
-- The body comes last, so that SQLite reads the other columns without it.
CREATE TABLE debrief (
  id TEXT NOT NULL PRIMARY KEY,
  complete BOOLEAN NOT NULL,
  retries INTEGER NOT NULL,
  revision INTEGER NOT NULL,
  body TEXT NOT NULL
);

-- Everyone who has the result of a debrief, or can appear in it.
CREATE TABLE debrief_person (
  debrief TEXT NOT NULL REFERENCES debrief (id) ON DELETE CASCADE,
  person TEXT NOT NULL,
  has_result BOOLEAN NOT NULL,
  withdrawn BOOLEAN NOT NULL,
  PRIMARY KEY (debrief, person)
);

CREATE INDEX debrief_by_person ON debrief_person (person);

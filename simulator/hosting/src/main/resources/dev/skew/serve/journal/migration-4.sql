-- People and their personal tokens. Valid in both SQLite and PostgreSQL.
CREATE TABLE person (
  name TEXT NOT NULL PRIMARY KEY,
  role TEXT NOT NULL,
  created_millis BIGINT NOT NULL
);

CREATE TABLE person_token (
  id TEXT NOT NULL PRIMARY KEY,
  person TEXT NOT NULL REFERENCES person (name) ON DELETE CASCADE,
  hash TEXT NOT NULL,
  label TEXT NOT NULL,
  created_millis BIGINT NOT NULL
);

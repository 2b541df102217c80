-- The tables stay as they are. Earlier releases cannot read the entries of lessons.
UPDATE journal_version SET version = 6;

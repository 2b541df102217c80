-- The tables stay as they are. Earlier releases would ignore new fields, and accept withdrawn links.
UPDATE journal_version SET version = 7;

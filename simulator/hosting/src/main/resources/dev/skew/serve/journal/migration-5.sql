-- The tables stay as they are. Earlier releases cannot read the entry type sandbox-remarked.
UPDATE journal_version SET version = 5;

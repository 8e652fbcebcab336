-- How the peer was configured, as JSON, so that its next start can tell what has changed.
alter table identity add column setup text;

-- A database created by release 85e30e99 (schema 10).
-- Exported with sqlite3's .dump, without the audit entries.
PRAGMA application_id=1735357299;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE IF NOT EXISTS "flyway_schema_history" (
    "installed_rank" INT NOT NULL PRIMARY KEY,
    "version" VARCHAR(50),
    "description" VARCHAR(200) NOT NULL,
    "type" VARCHAR(20) NOT NULL,
    "script" VARCHAR(1000) NOT NULL,
    "checksum" INT,
    "installed_by" VARCHAR(100) NOT NULL,
    "installed_on" TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%f','now')),
    "execution_time" INT NOT NULL,
    "success" BOOLEAN NOT NULL
);
INSERT INTO flyway_schema_history VALUES(1,'1','peers and history','SQL','V1__peers_and_history.sql',-1326441078,'','2027-01-04 13:25:08.828',8,1);
INSERT INTO flyway_schema_history VALUES(2,'2','evidence','SQL','V2__evidence.sql',945686780,'','2027-01-04 13:25:08.845',1,1);
INSERT INTO flyway_schema_history VALUES(3,'3','state','SQL','V3__state.sql',-1623341215,'','2027-01-04 13:25:08.866',16,1);
INSERT INTO flyway_schema_history VALUES(4,'5','audit','SQL','V5__audit.sql',814296115,'','2027-01-04 13:25:08.888',0,1);
INSERT INTO flyway_schema_history VALUES(5,'6','signing key','SQL','V6__signing_key.sql',1795200771,'','2027-01-04 13:25:08.901',0,1);
INSERT INTO flyway_schema_history VALUES(6,'7','disagreements','SQL','V7__disagreements.sql',1260083885,'','2027-01-04 13:25:08.910',3,1);
INSERT INTO flyway_schema_history VALUES(7,'8','notes','SQL','V8__notes.sql',1059455485,'','2027-01-04 13:25:08.919',2,1);
INSERT INTO flyway_schema_history VALUES(8,'9','baseline','SQL','V9__baseline.sql',159865915,'','2027-01-04 13:25:08.940',12,1);
INSERT INTO flyway_schema_history VALUES(9,'10','setup','SQL','V10__setup.sql',-1241270440,'','2027-01-04 13:25:08.942',0,1);
CREATE TABLE identity (
  one integer primary key check (one = 1),
  name text not null,
  reserved integer not null,
  opened_at integer not null
, signing_key text, setup text);
INSERT INTO identity VALUES(1,'ann',1001,1799069110000,NULL,'{"nameConfigured":true,"seeds":["127.0.0.1:17941"],"ignored":[]}');
CREATE TABLE peers (
  name text primary key,
  host text not null,
  port integer not null,
  state text not null,
  incarnation integer not null,
  tags text not null,
  since integer not null,
  dialect text not null,
  away integer,
  version text,
  first_seen integer not null,
  last_seen integer not null
);
CREATE TABLE events (
  id integer primary key,
  run text not null,
  seq integer not null,
  at integer not null,
  type text not null,
  name text not null,
  host text not null,
  port integer not null,
  state text not null,
  incarnation integer not null,
  tags text not null,
  since integer not null,
  self integer not null,
  dialect text not null,
  away integer,
  version text,
  alive integer not null,
  suspect integer not null,
  leaving integer not null,
  "left" integer not null,
  failed integer not null,
  reason text not null, evidence text,
  unique (run, seq)
);
INSERT INTO events VALUES(1,'10d7e0b0fb046b79',1,1799069110695,'member-join','ann','127.0.0.1',17941,'alive',1,'{}',1799069110695,1,'serf',NULL,NULL,1,0,0,0,0,'started',NULL);
INSERT INTO events VALUES(2,'10d7e0b0fb046b79',2,1799069112464,'member-leave','ann','127.0.0.1',17941,'left',1,'{}',1799069112464,1,'serf',NULL,NULL,0,0,0,1,0,'left','{"by":"ann","health":0}');
CREATE TABLE state (
  peer text not null,
  key text not null,
  value text not null,
  generation integer not null,
  counter integer not null,
  since integer not null,
  expires_at integer,
  channel text not null,
  primary key (peer, key)
);
INSERT INTO state VALUES('ann','about','"test data"',1799069110695,1,1799069110869,NULL,'');
INSERT INTO state VALUES('ann','load','1',1799069110695,2,1799069112351,NULL,'');
CREATE TABLE audit (
  id integer primary key,
  at integer not null,
  user text,
  "from" text not null,
  via text,
  action text not null,
  about text,
  outcome text not null,
  status integer not null
);
CREATE TABLE disagreements (
  name text not null,
  since integer not null,
  until integer not null,
  primary key (name, since)
);
CREATE TABLE history_notes (
  at integer not null,
  type text not null,
  names text not null,
  text text not null,
  primary key (at, type, names, text)
);
CREATE TABLE baseline(
  id INT,
  run TEXT,
  seq INT,
  at INT,
  type TEXT,
  name TEXT,
  host TEXT,
  port INT,
  state TEXT,
  incarnation INT,
  tags TEXT,
  since INT,
  self INT,
  dialect TEXT,
  away INT,
  version TEXT,
  alive INT,
  suspect INT,
  leaving INT,
  "left" INT,
  failed INT,
  reason TEXT,
  evidence TEXT
);
CREATE INDEX "flyway_schema_history_s_idx" ON "flyway_schema_history" ("success");
CREATE INDEX events_at on events (at);
CREATE INDEX events_name on events (name, at);
CREATE VIEW current_peers as
select name,
       host || ':' || port as address,
       state,
       incarnation,
       tags,
       datetime(since / 1000, 'unixepoch') as since,
       datetime(first_seen / 1000, 'unixepoch') as first_seen,
       case last_seen when 0 then null else datetime(last_seen / 1000, 'unixepoch') end as last_seen
from peers
order by name;
CREATE VIEW history as
select datetime(at / 1000, 'unixepoch') as at,
       type,
       name,
       host || ':' || port as address,
       state,
       incarnation,
       reason,
       alive,
       failed
from events
order by events.id desc;
CREATE VIEW flaps as
select name,
       sum(type = 'member-alive') as came_back,
       sum(type = 'member-suspect') as suspected,
       sum(type = 'member-failed') as failed,
       datetime(max(at) / 1000, 'unixepoch') as last_at
from events
where type in ('member-alive', 'member-suspect', 'member-failed')
group by name
having came_back > 0
order by came_back desc, name;
CREATE VIEW suspicions as
select datetime(json_extract(evidence, '$.accusation.since') / 1000, 'unixepoch') as began,
       name,
       json_extract(evidence, '$.accusation.accuser') as accuser,
       json_extract(evidence, '$.accusation.confirmers') as confirmers,
       round((at - json_extract(evidence, '$.accusation.since')) / 1000.0, 3) as seconds,
       case type when 'member-alive' then 'refuted' when 'member-failed' then 'failed' else type end as ended
from events
where type <> 'member-suspect' and json_extract(evidence, '$.accusation') is not null
order by events.id desc;
CREATE VIEW attempts as
select datetime(json_extract(attempt.value, '$.at') / 1000, 'unixepoch') as at,
       events.name,
       json_extract(attempt.value, '$.way') as way,
       json_extract(attempt.value, '$.through') as through,
       json_extract(attempt.value, '$.outcome') as outcome,
       json_extract(attempt.value, '$.millis') as millis,
       events.type as event
from events, json_each(events.evidence, '$.attempts') as attempt
order by events.id desc, attempt.key;
CREATE VIEW current_state as
select peer,
       key,
       value,
       datetime(since / 1000, 'unixepoch') as since,
       case when expires_at is null then null else datetime(expires_at / 1000, 'unixepoch') end as expires_at,
       channel
from state
where expires_at is null or expires_at > unixepoch() * 1000
order by peer, key;
CREATE INDEX audit_at on audit (at);
CREATE INDEX audit_refused on audit (outcome) where outcome = 'refused';
CREATE VIEW timeline as
select datetime(millis / 1000, 'unixepoch') as at, what, about, user, "from", outcome
from (
  select at as millis, type as what, name as about, null as user, null as "from", reason as outcome
  from events
  union all
  select at, action, about, user, "from", outcome
  from audit
)
order by millis desc;
CREATE INDEX disagreements_until on disagreements (until);
CREATE UNIQUE INDEX baseline_name on baseline (name);
CREATE TRIGGER events_baseline after delete on events
when not exists (select 1 from baseline where name = old.name and run = old.run and seq > old.seq)
begin
  insert or replace into baseline (id, run, seq, at, type, name, host, port, state, incarnation,
    tags, since, self, dialect, away, version, alive, suspect, leaving, "left", failed, reason,
    evidence)
  values (old.id, old.run, old.seq, old.at, old.type, old.name, old.host, old.port, old.state,
    old.incarnation, old.tags, old.since, old.self, old.dialect, old.away, old.version, old.alive,
    old.suspect, old.leaving, old."left", old.failed, old.reason, old.evidence);
end;
COMMIT;

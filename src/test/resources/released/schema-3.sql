-- A database as the first release wrote it (schema 3), by sqlite3's .dump. Only the rows of the peer itself
-- are kept, so that it dials nobody.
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
INSERT INTO flyway_schema_history VALUES(1,'1','peers and history','SQL','V1__peers_and_history.sql',-1326441078,'','2026-12-17 18:26:10.990',34,1);
INSERT INTO flyway_schema_history VALUES(2,'2','evidence','SQL','V2__evidence.sql',945686780,'','2026-12-17 18:26:11.013',4,1);
INSERT INTO flyway_schema_history VALUES(3,'3','state','SQL','V3__state.sql',-1623341215,'','2026-12-17 18:26:11.027',0,1);
CREATE TABLE identity (
  one integer primary key check (one = 1),
  name text not null,
  reserved integer not null,
  opened_at integer not null
);
INSERT INTO identity VALUES(1,'ann',3003,1797532201000);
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
INSERT INTO events VALUES(1,'fb8ea063d3ead886',1,1797531975594,'member-join','ann','127.0.0.1',37253,'alive',1,'{"role":"web"}',1797531975594,1,'serf',NULL,NULL,1,0,0,0,0,'started',NULL);
INSERT INTO events VALUES(2,'447670fc074adc79',1,1797531999637,'member-join','ann','127.0.0.1',17941,'alive',1002,'{"role":"web","zone":"a"}',1797531999637,1,'serf',NULL,NULL,1,0,0,0,0,'started',NULL);
INSERT INTO events VALUES(7,'447670fc074adc79',6,1797532092428,'member-alive','ann','127.0.0.1',17941,'alive',1003,'{"role":"web","zone":"a"}',1797531999637,1,'serf',NULL,NULL,3,0,0,0,0,'refuted a suspicion raised by bob','{"by":"bob","via":"127.0.0.1:17942","health":0}');
INSERT INTO events VALUES(10,'447670fc074adc79',9,1797532109301,'member-update','ann','127.0.0.1',17941,'alive',1004,'{"role":"web","zone":"b"}',1797531999637,1,'serf',NULL,NULL,3,1,0,0,0,'',NULL);
INSERT INTO events VALUES(22,'447670fc074adc79',21,1797532172748,'member-update','ann','127.0.0.1',17941,'leaving',1004,'{"role":"web","zone":"b"}',1797531999637,1,'serf',NULL,NULL,1,0,1,1,1,'has said that it leaves',NULL);
INSERT INTO events VALUES(23,'447670fc074adc79',22,1797532172995,'member-leave','ann','127.0.0.1',17941,'left',1004,'{"role":"web","zone":"b"}',1797532172995,1,'serf',NULL,NULL,1,0,0,2,1,'left','{"by":"ann","health":1}');
INSERT INTO events VALUES(24,'c358ff9dc80ca4c2',1,1797532203078,'member-join','ann','127.0.0.1',17941,'alive',2003,'{"role":"web","zone":"a"}',1797532203078,1,'serf',NULL,NULL,1,0,0,1,1,'started',NULL);
INSERT INTO events VALUES(26,'c358ff9dc80ca4c2',3,1797532208702,'member-update','ann','127.0.0.1',17941,'leaving',2003,'{"role":"web","zone":"a"}',1797532203078,1,'serf',NULL,NULL,1,0,1,1,1,'has said that it leaves',NULL);
INSERT INTO events VALUES(27,'c358ff9dc80ca4c2',4,1797532209067,'member-leave','ann','127.0.0.1',17941,'left',2003,'{"role":"web","zone":"a"}',1797532209067,1,'serf',NULL,NULL,1,0,0,2,1,'left','{"by":"ann","health":0}');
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
INSERT INTO state VALUES('ann','load','0.5',1797531999637,5,1797532095299,NULL,'');
INSERT INTO state VALUES('ann','about','{"of":"ann","list":[1,null,"ü"]}',1797531999637,6,1797532095802,NULL,'');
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
COMMIT;

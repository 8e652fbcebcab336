-- A database created by release 17c25d2 (schema 7), which wrote flyway_schema_history without Flyway.
-- Exported with sqlite3's .dump, without the audit entries and the peer's internal keys.
PRAGMA application_id=1735357299;
PRAGMA foreign_keys=OFF;
BEGIN TRANSACTION;
CREATE TABLE IF NOT EXISTS "flyway_schema_history" (
  "installed_rank" int not null primary key,
  "version" varchar(50),
  "description" varchar(200) not null,
  "type" varchar(20) not null,
  "script" varchar(1000) not null,
  "checksum" int,
  "installed_by" varchar(100) not null,
  "installed_on" text not null default (strftime('%Y-%m-%d %H:%M:%f','now')),
  "execution_time" int not null,
  "success" boolean not null
);
INSERT INTO flyway_schema_history VALUES(1,'1','peers and history','SQL','V1__peers_and_history.sql',-1326441078,'','2026-12-25 11:15:56.056',0,1);
INSERT INTO flyway_schema_history VALUES(2,'2','evidence','SQL','V2__evidence.sql',945686780,'','2026-12-25 11:15:56.083',0,1);
INSERT INTO flyway_schema_history VALUES(3,'3','state','SQL','V3__state.sql',-1623341215,'','2026-12-25 11:15:56.102',0,1);
INSERT INTO flyway_schema_history VALUES(4,'5','audit','SQL','V5__audit.sql',814296115,'','2026-12-25 11:15:56.104',0,1);
INSERT INTO flyway_schema_history VALUES(5,'6','signing key','SQL','V6__signing_key.sql',1795200771,'','2026-12-25 11:15:56.122',0,1);
INSERT INTO flyway_schema_history VALUES(6,'7','disagreements','SQL','V7__disagreements.sql',1260083885,'','2026-12-25 11:15:56.123',0,1);
CREATE TABLE identity (
  one integer primary key check (one = 1),
  name text not null,
  reserved integer not null,
  opened_at integer not null
, signing_key text);
INSERT INTO identity VALUES(1,'ann',1001,1798197358000,NULL);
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
INSERT INTO events VALUES(1,'8c304f4890b0d77b',1,1798197358637,'member-join','ann','127.0.0.1',17941,'alive',1,'{}',1798197358637,1,'serf',NULL,NULL,1,0,0,0,0,'started',NULL);
INSERT INTO events VALUES(2,'8c304f4890b0d77b',2,1798197363896,'member-leave','ann','127.0.0.1',17941,'left',1,'{}',1798197363896,1,'serf',NULL,NULL,0,0,0,1,0,'left','{"by":"ann","health":0}');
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
INSERT INTO state VALUES('ann','about','"test data"',1798197358637,1,1798197361271,NULL,'');
INSERT INTO state VALUES('ann','load','1',1798197358637,2,1798197363784,NULL,'');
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
CREATE INDEX "flyway_schema_history_s_idx" on "flyway_schema_history" ("success");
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
COMMIT;

CREATE TABLE IF NOT EXISTS gossip_map (
  map text,
  key bytea,
  value bytea NOT NULL,
  ends timestamptz, -- expiry time, NULL without a TTL
  PRIMARY KEY (map, key)
);
CREATE INDEX IF NOT EXISTS gossip_map_ends ON gossip_map (ends);

CREATE TABLE IF NOT EXISTS gossip_counter (
  name text PRIMARY KEY,
  value bigint NOT NULL
);

CREATE TABLE IF NOT EXISTS gossip_lock (
  name text PRIMARY KEY,
  node text NOT NULL, -- ID of the node that last acquired the lock
  holder uuid NOT NULL, -- identifies one acquisition
  fence bigint NOT NULL, -- latest fencing token
  until timestamptz NOT NULL -- end of the lease
);

-- pg_dump of the tables that release 17c25d2 created and filled.
CREATE TABLE public.gossip_counter (
    name text NOT NULL,
    value bigint NOT NULL
);
CREATE TABLE public.gossip_lock (
    name text NOT NULL,
    node text NOT NULL,
    holder uuid NOT NULL,
    fence bigint NOT NULL,
    until timestamp with time zone NOT NULL
);
CREATE TABLE public.gossip_map (
    map text NOT NULL,
    key bytea NOT NULL,
    value bytea NOT NULL,
    ends timestamp with time zone
);
INSERT INTO public.gossip_counter VALUES ('c', 42);
INSERT INTO public.gossip_lock VALUES ('l', 'node-1@fb556b7ae00ae6f2', 'eb807f55-0a2e-4132-8c46-83abe22b811c', 5, '-infinity');
INSERT INTO public.gossip_map VALUES ('m', '\x0174657874', '\x016772c3bcc39f', NULL);
INSERT INTO public.gossip_map VALUES ('m', '\x0200000001', '\x030000000000000002', NULL);
INSERT INTO public.gossip_map VALUES ('m', '\x04', '\x05', NULL);
INSERT INTO public.gossip_map VALUES ('m', '\x016a736f6e', '\x070000001d696f2e76657274782e636f72652e6a736f6e2e4a736f6e4f626a656374000000077b2261223a317d', NULL);
INSERT INTO public.gossip_map VALUES ('m', '\x01736574', '\x08aced0005737200116a6176612e7574696c2e48617368536574ba44859596b8b7340300007870770c000000103f400000000000017400016178', NULL);
INSERT INTO public.gossip_map VALUES ('m', '\x016279746573', '\x060102', NULL);
INSERT INTO public.gossip_map VALUES ('m', '\x016578706972696e67', '\x0176', '2526-08-26 11:15:50.846219+00');
INSERT INTO public.gossip_map VALUES ('m', '\x017a65726f', '\x0176', NULL);
ALTER TABLE ONLY public.gossip_counter
    ADD CONSTRAINT gossip_counter_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.gossip_lock
    ADD CONSTRAINT gossip_lock_pkey PRIMARY KEY (name);
ALTER TABLE ONLY public.gossip_map
    ADD CONSTRAINT gossip_map_pkey PRIMARY KEY (map, key);
CREATE INDEX gossip_map_ends ON public.gossip_map USING btree (ends);

-- User events, partitions, name conflicts and recoveries. names is a JSON array.
create table history_notes (
  at integer not null,
  type text not null,
  names text not null,
  text text not null,
  primary key (at, type, names, text)
);

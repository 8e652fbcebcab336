/** The library is all that has to be named. */
module packed {
  requires io.gossip;
  requires java.sql; // only to write the database of an earlier version
}

/** An application needs to require only the library. */
module packed {
  requires io.gossip;
  requires java.sql; // only to write the database of an earlier version
}

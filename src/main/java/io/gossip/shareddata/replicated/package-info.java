/** Runs the Raft backend in a process: its files, its messages and its reports. Internal. */
package io.gossip.shareddata.replicated;

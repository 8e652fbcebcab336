/** What users see of a group: members, their addresses, states and events. */
package io.gossip.member;

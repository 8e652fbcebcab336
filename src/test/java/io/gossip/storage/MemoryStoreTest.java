package io.gossip.storage;

import static io.gossip.Futures.await;
import static io.gossip.bus.SampleMembers.plain;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.member.Member;
import io.gossip.member.MemberState;
import io.gossip.storage.store.MemoryStore;
import io.gossip.storage.store.PeerStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemoryStoreTest extends PeerStoreContract {
  @Override
  PeerStore openStore() {
    return new MemoryStore(Optional.empty(), List.of(), 50);
  }

  @Test
  void itBeginsWithWhatCouldBeReadElsewhere() throws Exception {
    Member known = plain("b", MemberState.ALIVE, 1);
    PeerStore begun = new MemoryStore(Optional.empty(), List.of(known), 50);
    assertEquals(List.of(known), await(begun.peers()));
  }

  @Test
  void itsHistoryIsBounded() throws Exception {
    write(joins(60));
    assertEquals(joins(60).subList(10, 60), await(store.history(100)));
  }
}

package io.gossip.core.serf;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.core.message.Signature;
import io.gossip.core.message.serf.Query;
import io.gossip.core.message.serf.QueryResponse;
import io.gossip.member.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class InquiriesTest {
  private static final long DEADLINE = 5_000;

  private final Inquiries inquiries = new Inquiries();
  private final List<String> told = new ArrayList<>();

  private final Inquiries.Listener listener =
      new Inquiries.Listener() {
        @Override
        public void acked(long token, String from, SerfEffects out) {
          told.add(token + " acked by " + from);
        }

        @Override
        public void answered(long token, String from, Bytes payload, SerfEffects out) {
          told.add(token + " answered by " + from + ": " + payload.text());
        }

        @Override
        public void ended(long now, long token, SerfEffects out) {
          told.add(token + " ended");
        }
      };

  private long ask(long id) {
    long token = inquiries.next();
    inquiries.begin(token, 7, id, DEADLINE, listener);
    return token;
  }

  private void respond(long now, long id, long flags) {
    Bytes payload = Bytes.ofText("yes");
    inquiries.responded(now, new QueryResponse(7, id, "b", flags, payload, Signature.NONE), null);
  }

  @Test
  void eachMemberIsCountedOnceForItsAckAndOnceForItsAnswer() {
    long token = ask(1);
    for (int i = 0; i < 3; i++) {
      respond(DEADLINE, 1, Query.ACK);
      respond(DEADLINE, 1, 0);
    }
    assertEquals(List.of(token + " acked by b", token + " answered by b: yes"), told);
  }

  @Test
  void queriesWithTheSameLamportTimeAreDistinguished() {
    ask(1);
    long second = ask(2);
    respond(0, 2, 0);
    assertEquals(List.of(second + " answered by b: yes"), told);
  }

  @Test
  void responsesAfterTheDeadlineAreIgnored() {
    ask(1);
    respond(DEADLINE + 1, 1, 0);
    assertEquals(List.of(), told);
  }

  @Test
  void aQueryThatIsOverIsForgotten() {
    for (int i = 0; i < 1_000; i++) {
      inquiries.over(DEADLINE, ask(i), null);
      told.clear();
      respond(0, i, 0); // a clock that was set back
      inquiries.over(DEADLINE, i + 1, null);
      assertEquals(List.of(), told);
    }
    assertEquals(0, inquiries.running());
  }
}

package io.gossip.core.message.serf;

import io.gossip.core.message.Signature;
import io.gossip.member.Bytes;
import java.util.List;

/**
 * An answer to a query, or the note that it arrived (type 5).
 *
 * @param time and {@code id} of the query
 * @param from the answering member
 * @param flags {@link Query#ACK} marks a mere acknowledgement
 * @param signature of who answers a question about keys; {@link Signature#NONE} with all others
 */
public record QueryResponse(
    long time, long id, String from, long flags, Bytes payload, Signature signature)
    implements SerfMessage {

  /** What is signed of an answer. */
  public static List<Bytes> words(long time, long id, Bytes payload) {
    return List.of(Bytes.ofText("answers"), Bytes.ofText(time + " " + id), payload);
  }

  /** Whether this only says that the query arrived. */
  public boolean acknowledges() {
    return (flags & Query.ACK) != 0;
  }

  @Override
  public void deliverTo(Receiver receiver) {
    receiver.onQueryResponse(this);
  }
}

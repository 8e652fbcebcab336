package io.gossip.services.keyed;

import io.gossip.member.Bytes;
import io.gossip.services.keyed.KeyedMessage.Claim;
import io.gossip.services.keyed.KeyedMessage.Cleared;
import io.gossip.services.keyed.KeyedMessage.Hello;
import io.gossip.services.keyed.KeyedMessage.Hint;
import io.gossip.services.keyed.KeyedMessage.Hurry;
import io.gossip.services.keyed.KeyedMessage.Redirect;
import io.gossip.services.keyed.KeyedMessage.Released;
import io.gossip.services.keyed.KeyedMessage.Request;
import io.gossip.services.keyed.KeyedMessage.Response;
import io.gossip.services.keyed.KeyedMessage.Resume;
import io.gossip.services.keyed.KeyedMessage.SentAt;
import io.gossip.services.keyed.KeyedMessage.Superseded;
import io.gossip.services.keyed.KeyedMessage.Taken;
import io.gossip.services.keyed.KeyedMessage.Waiting;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The wire format of batches and acknowledgements, as specified in the manual. Decoding throws
 * {@link IllegalArgumentException} for invalid input.
 */
public final class BatchCodec {
  private static final byte FORMAT = 1;
  private static final int HEADER_BYTES = 1 + 4 * Long.BYTES;
  private static final List<Result.Kind> KINDS = List.of(Result.Kind.values());
  private static final List<Batch.Verdict> VERDICTS = List.of(Batch.Verdict.values());

  private BatchCodec() {}

  public static Bytes encode(Batch batch) {
    int size = HEADER_BYTES;
    for (KeyedMessage message : batch.messages()) {
      size += message.size();
    }
    ByteBuffer out = ByteBuffer.allocate(size).put(FORMAT);
    out.putLong(batch.from()).putLong(batch.to()).putLong(batch.epoch()).putLong(batch.number());
    batch.messages().forEach(message -> write(out, message));
    return Bytes.copyOf(out.array(), 0, out.position());
  }

  public static Bytes encode(Batch.Ack ack) {
    ByteBuffer out = ByteBuffer.allocate(2 + 2 * Long.BYTES).put(FORMAT);
    out.put((byte) VERDICTS.indexOf(ack.verdict())).putLong(ack.epoch());
    return Bytes.wrap(out.putLong(ack.time()).array());
  }

  public static Batch decodeBatch(Bytes bytes) {
    return decode(
        bytes,
        in -> new Batch(in.getLong(), in.getLong(), in.getLong(), in.getLong(), messages(in)));
  }

  public static Batch.Ack decodeAck(Bytes bytes) {
    return decode(
        bytes, in -> new Batch.Ack(constant(in, "verdict", VERDICTS), in.getLong(), in.getLong()));
  }

  private static <T> T decode(Bytes bytes, Function<ByteBuffer, T> reader) {
    ByteBuffer in = ByteBuffer.wrap(bytes.toArray());
    try {
      byte format = in.get();
      if (format != FORMAT) {
        throw new IllegalArgumentException("format must be " + FORMAT + ", was " + format);
      }
      return reader.apply(in);
    } catch (BufferUnderflowException e) {
      throw new IllegalArgumentException("the data ends early, at " + bytes.length() + " bytes", e);
    }
  }

  private static void write(ByteBuffer out, KeyedMessage message) {
    switch (message) {
      case Request request -> {
        out.put((byte) 1).putLong(request.id()).putLong(request.receiverVersion());
        put(text(out.putLong(request.budgetMillis()), request.key()), request.payload());
      }
      case Response response -> {
        Result result = response.result();
        out.put((byte) 2).putLong(response.id()).put((byte) KINDS.indexOf(result.kind()));
        put(out.putInt(result.code()), result.payload());
      }
      case Redirect redirect -> text(out.put((byte) 3).putLong(redirect.id()), redirect.key());
      case Resume resume -> text(out.put((byte) 4), resume.key());
      case Hello hello -> out.put((byte) 5).putLong(hello.version());
      case Hint hint -> {
        Status status = hint.status();
        text(out.put((byte) 6), status.member())
            .putLong(status.session())
            .putLong(status.version());
      }
      case Cleared cleared ->
          out.put((byte) 7).putLong(cleared.senderVersion()).putLong(cleared.receiverVersion());
      case Claim claim -> text(out.put((byte) 8), claim.key());
      case Released released -> {
        text(out.put((byte) 9), released.key());
        out.putLong(released.senderVersion()).putLong(released.receiverVersion());
      }
      case Superseded _ -> out.put((byte) 10);
      case SentAt sent -> out.put((byte) 11).putLong(sent.time());
      case Waiting waiting -> {
        text(out.put((byte) 12).putLong(waiting.id()), waiting.key())
            .putInt(waiting.tasks().size());
        waiting.tasks().forEach(out::putLong);
      }
      case Hurry hurry -> text(out.put((byte) 13), hurry.key());
      case Taken taken -> text(out.put((byte) 14), taken.key());
    }
  }

  private static List<KeyedMessage> messages(ByteBuffer in) {
    List<KeyedMessage> messages = new ArrayList<>();
    while (in.hasRemaining()) {
      messages.add(message(in));
    }
    return messages;
  }

  private static KeyedMessage message(ByteBuffer in) {
    byte type = in.get();
    return switch (type) {
      case 1 -> new Request(in.getLong(), in.getLong(), in.getLong(), bytes(in).text(), bytes(in));
      case 2 ->
          new Response(
              in.getLong(), new Result(constant(in, "kind", KINDS), in.getInt(), bytes(in)));
      case 3 -> new Redirect(in.getLong(), bytes(in).text());
      case 4 -> new Resume(bytes(in).text());
      case 5 -> new Hello(in.getLong());
      case 6 -> new Hint(new Status(bytes(in).text(), in.getLong(), in.getLong()));
      case 7 -> new Cleared(in.getLong(), in.getLong());
      case 8 -> new Claim(bytes(in).text());
      case 9 -> new Released(bytes(in).text(), in.getLong(), in.getLong());
      case 10 -> new Superseded();
      case 11 -> new SentAt(in.getLong());
      case 12 -> new Waiting(in.getLong(), bytes(in).text(), numbers(in));
      case 13 -> new Hurry(bytes(in).text());
      case 14 -> new Taken(bytes(in).text());
      default -> throw new IllegalArgumentException("message type must be 1 to 14, was " + type);
    };
  }

  private static List<Long> numbers(ByteBuffer in) {
    List<Long> numbers = new ArrayList<>();
    for (int left = in.getInt(); left > 0; left--) {
      numbers.add(in.getLong());
    }
    return numbers;
  }

  private static ByteBuffer text(ByteBuffer out, String text) {
    put(out, Bytes.ofText(text));
    return out;
  }

  private static void put(ByteBuffer out, Bytes bytes) {
    out.putInt(bytes.length());
    bytes.copyTo(out.array(), out.arrayOffset() + out.position());
    out.position(out.position() + bytes.length());
  }

  private static Bytes bytes(ByteBuffer in) {
    int length = in.getInt();
    if (length < 0 || length > in.remaining()) {
      throw new IllegalArgumentException(
          "length must be 0 to " + in.remaining() + ", was " + length);
    }
    byte[] bytes = new byte[length];
    in.get(bytes);
    return Bytes.wrap(bytes);
  }

  private static <T> T constant(ByteBuffer in, String field, List<T> all) {
    int index = in.get();
    if (index < 0 || index >= all.size()) {
      throw new IllegalArgumentException(field + " must be below " + all.size() + ", was " + index);
    }
    return all.get(index);
  }
}

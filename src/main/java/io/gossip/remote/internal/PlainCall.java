package io.gossip.remote.internal;

import io.gossip.core.message.ErrorReply;
import io.gossip.core.message.GossipMessage;
import io.gossip.core.message.PushPull;
import io.gossip.core.wire.DecodeException;
import io.gossip.core.wire.StreamCodec;
import io.gossip.core.wire.StreamReader;
import io.gossip.member.Bytes;
import io.gossip.member.HostAndPort;
import io.gossip.member.Member;
import io.gossip.remote.RemoteGossipClient;
import io.gossip.remote.RemoteMembers;
import io.gossip.remote.RemoteOptions;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Fetches a peer's member list over a blocking socket, because starting an event loop would cost
 * more than the single request. For other uses, see {@link RemoteGossipClient}.
 */
public final class PlainCall {
  private static final int MOST_ADDRESSES = 8;
  private static final int CHUNK = 65_536;

  private final RemoteOptions options;

  public PlainCall(RemoteOptions options) {
    this.options = options;
  }

  /**
   * Returns the members that the peer knows. Tries each address of its host in turn.
   *
   * @throws ProbeFailure with the most informative cause
   */
  public RemoteMembers list(HostAndPort peer) {
    InetAddress[] found;
    try {
      found = InetAddress.getAllByName(peer.host());
    } catch (UnknownHostException e) {
      throw new ProbeFailure(Trouble.UNREACHABLE, "cannot resolve " + peer.host());
    }
    ProbeFailure failure = null;
    for (InetAddress address : Arrays.copyOf(found, Math.min(found.length, MOST_ADDRESSES))) {
      try {
        return list(new InetSocketAddress(address, peer.port()));
      } catch (ProbeFailure e) {
        String place = new HostAndPort(address.getHostAddress(), peer.port()).toString();
        ProbeFailure named = e.at(place + " over TCP");
        failure = failure == null ? named : failure.or(named);
      }
    }
    throw failure == null ? new ProbeFailure(Trouble.UNREACHABLE, "no address") : failure;
  }

  private RemoteMembers list(InetSocketAddress peer) {
    long askedAt = System.currentTimeMillis();
    GossipMessage answer = ask(peer, new PushPull(false, List.of(), Bytes.EMPTY));
    if (!(answer instanceof PushPull exchange)) {
      throw new ProbeFailure(Trouble.UNREADABLE, "unexpected response instead of the member list");
    }
    List<Member> members =
        exchange.nodes().stream()
            .map(node -> RemoteView.member(node, askedAt))
            .flatMap(Optional::stream)
            .toList();
    return new RemoteMembers("", 0, members);
  }

  private GossipMessage ask(InetSocketAddress peer, GossipMessage question) {
    StreamCodec codec = new StreamCodec(RemoteWire.of(options));
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(options.timeoutMillis());
    try (Socket socket = new Socket()) {
      connect(socket, peer, left(end));
      socket.getOutputStream().write(codec.sealRequest(question));
      return answer(socket, codec.replyReader(), end);
    } catch (SocketTimeoutException e) {
      throw new ProbeFailure(
          Trouble.SILENT, "no response within " + options.timeoutMillis() + " ms");
    } catch (IOException e) {
      throw new ProbeFailure(Trouble.CLOSED, "connection lost");
    } catch (DecodeException e) {
      throw ProbeFailure.undecodable(e);
    }
  }

  private static void connect(Socket socket, InetSocketAddress peer, int millis)
      throws SocketTimeoutException {
    try {
      socket.connect(peer, millis);
    } catch (SocketTimeoutException e) {
      throw e;
    } catch (IOException e) {
      throw new ProbeFailure(Trouble.UNREACHABLE, "cannot connect: " + e.getMessage());
    }
  }

  private static GossipMessage answer(Socket socket, StreamReader reader, long end)
      throws IOException, DecodeException {
    InputStream in = socket.getInputStream();
    byte[] chunk = new byte[CHUNK];
    Optional<GossipMessage> answer = Optional.empty();
    while (answer.isEmpty()) {
      socket.setSoTimeout(left(end));
      int length = in.read(chunk);
      if (length < 0) {
        throw new ProbeFailure(Trouble.CLOSED, "connection closed without a response");
      }
      answer = reader.feed(Arrays.copyOf(chunk, length));
    }
    if (answer.get() instanceof ErrorReply error) {
      throw new ProbeFailure(Trouble.REFUSED, "error response: " + error.error());
    }
    return answer.get();
  }

  private static int left(long end) throws SocketTimeoutException {
    long millis = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    if (millis <= 0) {
      throw new SocketTimeoutException();
    }
    return (int) millis;
  }
}

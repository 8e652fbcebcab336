package io.gossip.remote.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gossip.core.message.Announcement;
import io.gossip.core.message.Ping;
import io.gossip.core.message.Source;
import io.gossip.member.MemberAddress;
import io.gossip.remote.RemoteOptions;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetServer;
import io.vertx.core.net.NetSocket;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Requests to a server that responds and closes before it has read them. */
@Timeout(30)
class StreamCallTest {
  @Test
  void aConnectionThatClosedBeforeTheRequestIsNotReportedAsATimeout() throws Exception {
    Vertx vertx = Vertx.vertx();
    try {
      Promise<Void> ended = Promise.promise();
      NetServer hasty = vertx.createNetServer();
      hasty.connectHandler(
          socket -> socket.end(Buffer.buffer("HTTP/1.1 400\r\n")).onComplete(ended));
      int port = hasty.listen(0, "127.0.0.1").await(5, TimeUnit.SECONDS).actualPort();
      NetClient client = vertx.createNetClient();
      NetSocket socket = client.connect(port, "127.0.0.1").await(5, TimeUnit.SECONDS);
      ended.future().await(5, TimeUnit.SECONDS);
      Thread.sleep(100); // the client closes its side on the event loop, without a notification
      MemberAddress peer = MemberAddress.of(InetAddress.getLoopbackAddress(), port);
      StreamCall call = new StreamCall(vertx, RemoteOptions.plain(2_000), peer);
      Ping ping = new Ping(1, "a", Source.NONE, Announcement.PLAIN);
      ProbeFailure failure =
          assertThrows(
              ProbeFailure.class, () -> call.ask(socket, ping).await(10, TimeUnit.SECONDS));
      assertEquals(Trouble.CLOSED, failure.trouble(), failure.getMessage());
      client.close();
    } finally {
      vertx.close().await(5, TimeUnit.SECONDS);
    }
  }
}

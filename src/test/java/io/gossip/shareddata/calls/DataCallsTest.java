package io.gossip.shareddata.calls;

import static io.gossip.services.calls.CallKind.LOCK;
import static io.gossip.services.calls.CallKind.READ;
import static io.gossip.services.calls.CallKind.WRITE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gossip.services.calls.CallKind;
import io.gossip.services.calls.CallRecorder;
import java.net.ConnectException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class DataCallsTest {
  private final Exception refused = new ConnectException("Connection refused");

  private final DataCalls calls = new DataCalls(new CallRecorder());

  private void call(CallKind kind, long second, Throwable failure) {
    calls.ended(kind, second * 1_000, second * 1_000, failure);
  }

  private String at(long second) {
    return calls
        .failing(second * 1_000)
        .map(each -> (each.all() ? "all " : "some ") + each.kind() + ": " + each.cause().text())
        .orElse("");
  }

  @Test
  void isolatedFailuresAreNotReported() {
    for (int second = 0; second < 60; second++) {
      call(WRITE, second, second % 10 == 0 ? refused : null);
      assertEquals("", at(second));
    }
  }

  @Test
  void successfulReadsDoNotHideFailingWrites() {
    for (int second = 0; second <= 3; second++) {
      call(WRITE, second, refused);
      call(READ, second, null);
    }
    assertEquals("all WRITE: Connection refused", at(3));
    call(WRITE, 4, null);
    assertEquals("some WRITE: Connection refused", at(7));
    assertEquals("", at(8));
  }

  @Test
  void recurringFailuresAmongSuccessesAreReported() {
    for (int second = 0; second <= 4; second++) {
      call(WRITE, second, second % 2 == 0 ? refused : null);
    }
    assertEquals("some WRITE: Connection refused", at(4));
  }

  @Test
  void oneLongFailureIsReportedUntilItIsStale() {
    calls.ended(WRITE, 0, 30_000, new TimeoutException("no response"));
    assertEquals("all WRITE: no response", at(89));
    assertEquals("", at(90));
  }

  @Test
  void aKindThatIsNoLongerCalledIsClearedByOtherCalls() {
    calls.ended(LOCK, 0, 10_000, new TimeoutException("no response"));
    call(WRITE, 11, null);
    assertEquals("all LOCK: no response", at(24));
    assertEquals("", at(25));
  }

  @Test
  void aLockTimeoutIsAFailureOnlyIfTheBackendFailed() {
    calls.ended(LOCK, 0, 10_000, new TimeoutException("Timed out waiting to get lock l"));
    assertEquals("", at(10));
    calls.ended(
        LOCK,
        10_000,
        20_000,
        new TimeoutException("Timed out waiting to get lock l").initCause(refused));
    assertEquals("all LOCK: Timed out waiting to get lock l", at(20));
  }

  @Test
  void unknownMessagesAreNotPublished() {
    calls.ended(READ, 0, 5_000, new IllegalStateException("cannot decode secret"));
    assertEquals("all READ: java.lang.IllegalStateException", at(5));
  }
}

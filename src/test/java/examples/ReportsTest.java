package examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.testing.FakeGossip;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReportsTest {
  private final Vertx vertx = Vertx.vertx();

  @AfterEach
  void close() {
    vertx.close().await();
  }

  private List<String> receive(String address) {
    List<String> received = new CopyOnWriteArrayList<>();
    vertx.eventBus().<String>consumer(address, report -> report.reply(received.add(report.body())));
    return received;
  }

  @Test
  void eachReportIsSentOnce() {
    List<String> hourlyReports = receive("reports.hourly");
    List<String> dailyReports = receive("reports.daily");
    // tag::advance[]
    FakeGossip fake = FakeGossip.create(vertx);
    Instant start = fake.advance(Duration.ZERO).await(); // stops the clock
    vertx.deployVerticle(new Reports()).await();

    fake.advance(Duration.ofDays(2)).await();
    assertThat(hourlyReports).hasSize(48);
    // end::advance[]
    assertThat(dailyReports).startsWith(Reports.nextMorning(start).toString());
  }

  @Test
  void theMorningFollowsDaylightSavingTime() {
    Instant winter = Instant.parse("2026-03-28T05:00:00Z");

    assertThat(Reports.nextMorning(winter.minusMillis(1))).isEqualTo(winter);
    assertThat(Reports.nextMorning(winter)).isEqualTo("2026-03-29T04:00:00Z");
  }
}

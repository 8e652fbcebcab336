package io.gossip.web.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.monitoring.metrics.Metric;
import io.gossip.monitoring.metrics.MetricValue;
import java.util.AbstractList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RisingCountersTest {
  @Test
  void aCounterSurvivesAGarbageCollectionDuringTheScrape() {
    // Like compiled code, this list keeps no reference to a value that has been registered.
    List<MetricValue> values =
        new AbstractList<>() {
          @Override
          public MetricValue get(int index) {
            if (index == size() - 1) {
              System.gc();
            }
            return new MetricValue(new Metric("gossip.c" + index, Map.of()), true, 7);
          }

          @Override
          public int size() {
            return 3;
          }
        };
    assertThat(PrometheusText.text(values, List.of(), new ActionCounts()))
        .contains("gossip_c0_total 7.0");
  }
}

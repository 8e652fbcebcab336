package io.gossip.cli.top;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NameColumnTest {
  @Test
  void podNamesDifferAtEveryWidth() {
    List<String> names =
        Stream.of("x2x9k", "x2tqp", "b7wzn")
            .map(pod -> "checkout-service-7d9f8b6c54-" + pod + "-vertx-7946")
            .toList();
    assertThat(new NameColumn(names, 20).cell(names.get(0))).isEqualTo("checkout-se~4-x2x9k~");
    for (int width = 4; width < 50; width++) {
      List<String> cells = names.stream().map(new NameColumn(names, width)::cell).toList();
      assertThat(cells).doesNotHaveDuplicates().extracting(String::length).containsOnly(width);
    }
  }

  @Test
  void aDifferenceAtEitherEndIsKept() {
    List<String> names = List.of("laptop-vertx-7946", "laptop-vertx-7947", "server-vertx-7946");
    assertThat(names.stream().map(new NameColumn(names, 12)::cell))
        .containsExactly("lapt~tx-7946", "lapt~tx-7947", "server-vert~");
  }
}

package io.gossip.node.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SearchDomainsTest {
  @ParameterizedTest
  @CsvSource({
    "nameserver ::1, _a._tcp.b, _a._tcp.b",
    "search x.test y.test, _a._tcp.b, _a._tcp.b _a._tcp.b.x.test _a._tcp.b.y.test",
    "search x.test|options edns0 ndots:5, _a._tcp.b, _a._tcp.b.x.test _a._tcp.b",
    "search x.test|options ndots:2, _a._tcp.b, _a._tcp.b _a._tcp.b.x.test",
    "search x.test|options ndots:5, _a._tcp.b., _a._tcp.b.",
    "search x.test||domain\ty.test. # comment|;search z.test, _a, _a.y.test _a",
    "search .|options ndots:many, _a._tcp.b, _a._tcp.b"
  })
  void namesAreTriedInTheOrderOfTheSystemsResolver(String file, String name, String expected) {
    SearchDomains search = SearchDomains.parse(List.of(file.split("\\|", -1)));
    assertEquals(expected, String.join(" ", search.expand(name)));
  }
}

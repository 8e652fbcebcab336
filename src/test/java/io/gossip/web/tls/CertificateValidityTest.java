package io.gossip.web.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CertificateValidityTest {
  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
  private static final CertificateValidity LEAF = new CertificateValidity("CN=a", START, day(90));

  @Test
  void namesEachProblemWithItsDate() {
    assertEquals(
        Optional.of(
            "The TLS certificate CN=a is not valid until 2030-01-01T00:00:00Z; check the system clock"),
        LEAF.problem(day(-1)));
    assertEquals(Optional.empty(), LEAF.problem(day(76)));
    assertEquals(
        Optional.of("The TLS certificate CN=a expires at 2030-04-01T00:00:00Z; renew it"),
        LEAF.problem(day(77)));
    assertEquals(
        Optional.of("The TLS certificate CN=a expired at 2030-04-01T00:00:00Z; renew it"),
        LEAF.problem(day(91)));
  }

  @Test
  void shortLivedCertificateIsReportedOnlyInItsLastQuarter() {
    CertificateValidity brief = new CertificateValidity("CN=a", START, day(8));
    assertEquals(Optional.empty(), brief.problem(day(6)));
    assertEquals(true, brief.problem(day(7)).isPresent());
  }

  @Test
  void issuerThatExpiresFirstCounts() {
    CertificateValidity issuer = new CertificateValidity("CN=ca", START, day(30));
    List<CertificateValidity> chain = List.of(LEAF, issuer);
    assertEquals(day(30), CertificateValidity.expiry(chain));
    assertEquals(issuer.problem(day(80)), CertificateValidity.problem(chain, day(80)));
  }

  private static Instant day(int days) {
    return START.plus(Duration.ofDays(days));
  }
}

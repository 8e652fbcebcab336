package io.gossip.web.tls;

import io.gossip.member.internal.Printable;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The validity period of a certificate.
 *
 * @param subject the certificate's subject
 * @param from the start of the period
 * @param until the end of the period
 */
public record CertificateValidity(String subject, Instant from, Instant until) {
  private static final Duration NOTICE = Duration.ofDays(14);

  /** Short-lived certificates are normally renewed before the last quarter of their lifetime. */
  private static final int NOTICE_DIVISOR = 4;

  public static CertificateValidity of(X509Certificate certificate) {
    return new CertificateValidity(
        Printable.of(certificate.getSubjectX500Principal().getName()),
        certificate.getNotBefore().toInstant(),
        certificate.getNotAfter().toInstant());
  }

  /** The earliest expiry in a chain. */
  public static Instant expiry(List<CertificateValidity> chain) {
    return chain.stream()
        .map(CertificateValidity::until)
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** The most urgent problem in a chain. */
  public static Optional<String> problem(List<CertificateValidity> chain, Instant now) {
    return chain.stream()
        .sorted(
            Comparator.comparing((CertificateValidity each) -> each.validAt(now))
                .thenComparing(CertificateValidity::until))
        .flatMap(each -> each.problem(now).stream())
        .findFirst();
  }

  /** Why clients reject the certificate now, or will do so soon. */
  Optional<String> problem(Instant now) {
    String name = "The TLS certificate " + subject;
    if (now.isBefore(from)) {
      return Optional.of(name + " is not valid until " + from + "; check the system clock");
    }
    if (now.isAfter(until)) {
      return Optional.of(name + " expired at " + until + "; renew it");
    }
    Duration left = Duration.between(now, until);
    boolean soon =
        left.compareTo(NOTICE) < 0
            && left.compareTo(Duration.between(from, until).dividedBy(NOTICE_DIVISOR)) < 0;
    return soon ? Optional.of(name + " expires at " + until + "; renew it") : Optional.empty();
  }

  public boolean validAt(Instant now) {
    return !now.isBefore(from) && !now.isAfter(until);
  }
}

package io.gossip.client;

import io.gossip.assembly.LocalMember;
import io.gossip.assembly.LocalServices;
import io.gossip.assembly.OfferVerticle;
import io.gossip.bus.FailureCode;
import io.gossip.config.input.OptionRule;
import io.gossip.member.internal.Printable;
import io.gossip.services.ServiceLog;
import io.gossip.services.keyed.SharedDataRemedy;
import io.gossip.services.singleton.CandidateOffer;
import io.gossip.services.singleton.Election;
import io.gossip.services.singleton.Grant;
import io.gossip.services.singleton.Marker;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.ReplyException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.NullMarked;

/** One call of {@link GossipClient#singleton}. */
@NullMarked
record SingletonOffer(OfferVerticle deployed) implements SingletonDeployment {
  private static final int MAX_NAME_BYTES = Election.MAX_TASK_BYTES - Marker.PREFIX.length();
  private static final ServiceLog LOG = LocalServices.logOf(SingletonDeployment.class);

  /**
   * Makes the offer.
   *
   * @param verticle receives the fencing token, or 0 if the singleton is not exclusive
   */
  static Future<SingletonDeployment> open(
      Vertx vertx,
      String prefix,
      String name,
      SingletonOptions options,
      LongFunction<? extends Deployable> verticle) {
    int bytes = name.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0 || bytes > MAX_NAME_BYTES) {
      throw OptionRule.broken("name", "be 1 to " + MAX_NAME_BYTES + " bytes long", name);
    }
    boolean exclusive = options.isExclusive();
    if (exclusive && LocalMember.of(vertx, prefix).lacksSharedData()) {
      return Future.failedFuture(noSharedData(name));
    }
    Function<Grant, Deployable> checked =
        grant -> {
          if (exclusive && !grant.agreed()) { // The offer has preceded the start of its member.
            throw noSharedData(name);
          }
          return verticle.apply(grant.fence());
        };
    LocalServices services = LocalMember.servicesIn(vertx, prefix);
    var terms =
        new CandidateOffer.Terms(
            exclusive, options.getRetryMillis(), options.getTakeoverDelayMillis());
    var instances = new SingletonVerticle(services.requests(), name, options, checked);
    return OfferVerticle.open(
            vertx, () -> services.running().offerSingleton(name, terms, instances, LOG))
        .map(SingletonOffer::new);
  }

  private static ReplyException noSharedData(String name) {
    return FailureCode.CONFLICT.failure(
        "cannot run %s: an exclusive singleton requires shared data with fenced locks, and this member has none. %s"
            .formatted(Printable.of(name), SharedDataRemedy.of("SingletonOptions")));
  }

  @Override
  public Optional<String> deploymentID() {
    return deployed.offer().deploymentID();
  }

  @Override
  public Optional<String> member() {
    return deployed.offer().member();
  }

  @Override
  public Future<Void> close() {
    return deployed.close();
  }
}

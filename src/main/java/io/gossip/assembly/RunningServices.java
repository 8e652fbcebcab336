package io.gossip.assembly;

import io.gossip.bus.internal.SingletonMarker;
import io.gossip.services.Loop;
import io.gossip.services.ServiceHost;
import io.gossip.services.ServiceLog;
import io.gossip.services.jobs.JobRecord;
import io.gossip.services.jobs.JobRunner;
import io.gossip.services.jobs.JobService;
import io.gossip.services.jobs.Schedule;
import io.gossip.services.keyed.Departure;
import io.gossip.services.keyed.KeyedHost;
import io.gossip.services.keyed.KeyedMember;
import io.gossip.services.keyed.Settings;
import io.gossip.services.singleton.Candidate;
import io.gossip.services.singleton.CandidateOffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * The keyed services, singletons and jobs that one application runs on its member. It has no thread
 * or clock of its own, so that the simulation runs it too. Thread-safe.
 */
@NullMarked
public final class RunningServices {
  /** The application's process: its Vert.x instance, or a simulated one. */
  public interface Platform {
    /** Returns a thread that belongs to no verticle. */
    Loop newLoop();

    /** The clock on which the peer reports times. */
    MemberClock clock();

    long random();

    boolean stopping();
  }

  /** A singleton's candidate, for as long as it has offers that have not ended. */
  record Candidacy(Loop loop, Candidate candidate, int offers) {
    Candidacy plus(int added) {
      return new Candidacy(loop, candidate, offers + added);
    }
  }

  final Platform platform;
  final ServiceView view = new ServiceView();
  final Map<String, LocalKeyed> keyed = new ConcurrentHashMap<>();
  final Map<String, Candidacy> candidacies = new ConcurrentHashMap<>();

  /** In the order of their creation, so that a simulation stops them in a repeatable order. */
  private final Map<Long, LocalOffer> offers = new ConcurrentSkipListMap<>();

  final Set<LocalJob> jobs = ConcurrentHashMap.newKeySet();
  private final AtomicLong lastOffer = new AtomicLong();
  private final Map<String, Integer> writers = new ConcurrentHashMap<>();
  private volatile LocalMember member;

  RunningServices(Platform platform, LocalMember member) {
    this.platform = platform;
    this.member = member;
  }

  LocalMember member() {
    return member;
  }

  void moveTo(LocalMember next) {
    member.running().remove(this);
    member = next;
    next.running().add(this);
    view.listAgain();
  }

  public ServiceHost host(Loop loop, ServiceLog log) {
    return new MemberHost(this, loop, platform.clock(), log);
  }

  /**
   * Returns a keyed service, which starts with its first use.
   *
   * @param defaults see {@link KeyedMember#settings}
   */
  public LocalKeyed keyed(
      String name, Settings defaults, Function<LocalKeyed, KeyedHost> application, ServiceLog log) {
    return keyed.computeIfAbsent(
        name,
        _ -> new LocalKeyed(name, defaults, host(platform.newLoop(), log), application).start());
  }

  public LocalOffer offerSingleton(
      String name, CandidateOffer.Terms terms, CandidateOffer.Service service, ServiceLog log) {
    return offer(name, enter(name, log), new CandidateOffer(terms, service));
  }

  /**
   * Offers to run a job.
   *
   * @param work may report on any thread
   */
  public LocalJob offerJob(
      String name, Schedule schedule, MemberClock clock, JobRunner.Work work, ServiceLog log) {
    String singleton = JobRecord.PREFIX + name;
    Candidacy candidacy = enter(singleton, log);
    ServiceHost host = new MemberHost(this, candidacy.loop, clock, log);
    JobRunner runner = new JobRunner(host, name, schedule, LocalJob.holding(host, clock, work));
    CandidateOffer offer = new CandidateOffer(JobService.TERMS, new JobService(host, runner));
    LocalJob job = new LocalJob(host, runner, offer(singleton, candidacy, offer));
    jobs.add(job);
    job.offer()
        .ended()
        .onComplete(
            _ -> {
              jobs.remove(job);
              host.later(runner::close);
            });
    return job;
  }

  private Candidacy enter(String name, ServiceLog log) {
    return candidacies.compute(
        name,
        (_, known) -> {
          if (known != null) {
            return known.plus(1);
          }
          Loop loop = platform.newLoop();
          return new Candidacy(loop, new Candidate(host(loop, log), SingletonMarker.JSON, name), 1);
        });
  }

  private LocalOffer offer(String name, Candidacy candidacy, CandidateOffer offer) {
    long number = lastOffer.incrementAndGet();
    Runnable remove =
        () -> {
          offers.remove(number);
          if (candidacies.computeIfPresent(
                  name, (_, known) -> known.offers == 1 ? null : known.plus(-1))
              == null) {
            candidacy.candidate.close();
          }
        };
    LocalOffer added = new LocalOffer(candidacy.candidate, offer, platform, remove);
    candidacy.candidate.add(offer);
    offers.put(number, added);
    return added;
  }

  /** The offers of singletons and jobs that have not ended. */
  public List<LocalOffer> offers() {
    return List.copyOf(offers.values());
  }

  /** The keyed services, which report on the given thread. Equal for equal threads. */
  public List<Departure.Service> departing(Executor callbacks) {
    return keyed.values().stream().map(service -> service.departing(callbacks)).toList();
  }

  int countWriters(String key, int change) {
    Integer count =
        writers.merge(key, change, (before, added) -> before + added == 0 ? null : before + added);
    return count == null ? 0 : count;
  }
}

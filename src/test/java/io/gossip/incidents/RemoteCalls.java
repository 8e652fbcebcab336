package io.gossip.incidents;

import io.gossip.services.calls.CallKind;
import java.util.List;

/** The classification of the public API's asynchronous methods; see {@link RemoteCallsTest}. */
final class RemoteCalls {
  /**
   * Methods whose failure an incident test causes.
   *
   * @param kind how they are recorded
   * @param application the program that the test runs
   * @param witness the call of this kind that the program makes
   */
  record Covered(
      CallKind kind, Class<?> test, Class<?> application, String witness, String methods) {}

  /** Methods that need no incident test of their own. */
  record Exempt(String reason, String methods) {}

  static final List<Covered> COVERED =
      List.of(
          sharedData(
              CallKind.READ,
              "AsyncMap.get",
              """
              AsyncMap.get(Object) AsyncMap.size() AsyncMap.keys() AsyncMap.values()
              AsyncMap.entries() Counter.get()
              """),
          sharedData(
              CallKind.WRITE,
              "AsyncMap.put",
              """
              AsyncMap.put(Object,Object) AsyncMap.put(Object,Object,long)
              AsyncMap.putIfAbsent(Object,Object) AsyncMap.putIfAbsent(Object,Object,long)
              AsyncMap.replace(Object,Object) AsyncMap.replace(Object,Object,long)
              AsyncMap.replaceIfPresent(Object,Object,Object)
              AsyncMap.replaceIfPresent(Object,Object,Object,long)
              AsyncMap.remove(Object) AsyncMap.removeIfPresent(Object,Object) AsyncMap.clear()
              Counter.incrementAndGet() Counter.getAndIncrement() Counter.decrementAndGet()
              Counter.addAndGet(long) Counter.getAndAdd(long) Counter.compareAndSet(long,long)
              """),
          sharedData(
              CallKind.LOCK,
              "SharedData.withLock",
              "GossipClusterManager.getLockWithTimeout(String,long,Completable)"),
          sharedData(
              CallKind.BUS_PROBE,
              "EventBus.request",
              "EventBus.request(String,Object) EventBus.request(String,Object,DeliveryOptions)"),
          service(
              CallKind.REQUEST,
              "GossipClient.request",
              """
              GossipClient.request(String,String,Buffer)
              GossipClient.request(String,String,Buffer,long)
              GossipClient.request(String,String,JsonObject)
              GossipClient.request(String,String,JsonObject,long)
              LiveGroup.requestAll(String,Buffer) LiveGroup.requestAll(String,Buffer,long)
              LiveGroup.requestAll(String,JsonObject) LiveGroup.requestAll(String,JsonObject,long)
              """),
          service(
              CallKind.REQUEST,
              "KeyOwnership.request",
              """
              KeyOwnership.request(String,String,JsonObject)
              KeyOwnership.request(String,String,Buffer,long)
              """),
          service(
              CallKind.KEYED_REQUEST,
              "KeyedService.request",
              """
              KeyedService.request(String,Object)
              KeyedService.request(String,Object,DeliveryOptions)
              """),
          service(
              CallKind.REQUEST_HANDLER,
              "GossipClient.onQuery",
              """
              GossipClient.onQuery(String,Function)
              GossipClient.onRequest(String,Function) GossipClient.onRequestBuffer(String,Function)
              """),
          service(
              CallKind.KEYED_HANDLER, "KeyedService.serve", "KeyedInstance.handle(KeyedRequest)"),
          service(
              CallKind.KEYED_TIMER,
              "KeyedContext.setPeriodic",
              "KeyedContext.setTimer(long,Supplier) KeyedContext.setPeriodic(long,Supplier)"),
          service(
              CallKind.KEYED_LOAD,
              "KeyedService.serve",
              """
              KeyedService.serve(Function) KeyedService.serve(KeyedOptions,Function)
              KeyedService.serve(Function,BiFunction,BiFunction)
              KeyedService.serve(KeyedOptions,Function,BiFunction,BiFunction)
              """),
          service(
              CallKind.KEYED_RELEASE,
              "Registration.close",
              "Registration.close() KeyedInstance.release(ReleaseReason)"),
          service(
              CallKind.SINGLETON_START,
              "GossipClient.singleton",
              """
              GossipClient.singleton(String,Supplier)
              GossipClient.singleton(String,Supplier,SingletonOptions)
              GossipClient.exclusiveSingleton(String,LongFunction)
              GossipClient.exclusiveSingleton(String,LongFunction,SingletonOptions)
              """));

  static final List<Exempt> EXEMPT =
      List.of(
          new Exempt(
              "Reads the memory or the store of its own peer.",
              """
              GossipClient.members() GossipClient.self() GossipClient.stats()
              GossipClient.agreement() GossipClient.why(String)
              GossipClient.why(String,long) GossipClient.rttMillis(String)
              GossipClient.rttMillis(String,String) LiveGroup.ready()
              StateClient.get(String) StateClient.get(String,String) StateClient.list()
              StateClient.listLive(String) StateClient.registers(String)
              SharedRegister.get() SharedSet.elements()
              GossipClusterManager.getNodeInfo(String,Completable) GossipClusterManager.ready()
              GossipClusterManager.getRegistrations(String,Completable)
              """),
          new Exempt(
              "Waits for the join, which membership health covers.", "GossipClient.inStep()"),
          new Exempt(
              "Adds or removes a handler in its own process.",
              """
              GossipClient.follow(MemberFollower) GossipClient.group()
              GossipClient.group(String,String) GossipClient.onMembers(Handler)
              GossipClient.onEvents(Handler) GossipClient.onMessages(Handler)
              GossipClient.onEvent(String,Handler) GossipClient.onEventBuffer(String,Handler)
              GossipClient.onConflict(Handler) GossipClient.onPartition(Handler)
              GossipClient.onRecovery(Handler)
              LiveGroup.onChange(Handler) LiveGroup.close()
              Leadership.onChange(Handler) StateClient.onChange(Handler)
              SharedRegister.onChange(Handler) SharedSet.onChange(Handler)
              """),
          new Exempt(
              "Returns a handle, whose methods are classified themselves.",
              """
              GossipClusterManager.getAsyncMap(String,Completable)
              GossipClusterManager.getCounter(String,Completable)
              """),
          new Exempt(
              "Implements methods of the cluster manager, which are classified themselves.",
              """
              Agreement.map(String) Agreement.counter(String) Agreement.lock(String,long)
              Agreement.leave() PostgresAgreement.map(String) PostgresAgreement.counter(String)
              PostgresAgreement.lock(String,long) PostgresAgreement.leave()
              Agreement.increment(String,long) PostgresAgreement.increment(String,long)
              """),
          new Exempt(
              "Completes on its own peer. Gossip spreads it, which membership health covers.",
              """
              GossipClient.away(long) GossipClient.tags(Map) GossipClient.setTag(String,String)
              GossipClient.removeTag(String) GossipClient.updateTags(TagUpdate)
              GossipClient.event(String) GossipClient.event(String,Buffer)
              GossipClient.event(String,JsonObject) GossipClient.event(String,Bytes,boolean)
              GossipClient.message(Buffer) GossipClient.message(Bytes)
              GossipClient.messageToChannel(Bytes,String) GossipClient.forceLeave(String,boolean)
              StateClient.set(String,Object) StateClient.set(String,Object,long,String)
              StateClient.setTransient(String,JsonObject) StateClient.delete(String)
              StateClient.setAll(Map)
              SharedRegister.set(Object) SharedSet.add(String) SharedSet.remove(String)
              """),
          new Exempt(
              "Waits a bounded time for other peers, not for their applications, and then completes"
                  + " with those that responded. Membership health reports the silent ones.",
              """
              GossipClient.join(List) GossipClient.rejoin() GossipClient.leave()
              GossipClient.everywhere() GossipClient.everywhere(long) GossipClient.listKeys()
              GossipClient.installKey(String) GossipClient.useKey(String)
              GossipClient.useKey(String,boolean) GossipClient.removeKey(String,boolean)
              GossipClient.removeKey(String) GossipClient.whyOthers(String)
              SingletonDeployment.close()
              GossipClusterManager.join(Completable) GossipClusterManager.leave(Completable)
              GossipClusterManager.setNodeInfo(NodeInfo,Completable)
              GossipClusterManager.addRegistration(String,RegistrationInfo,Completable)
              GossipClusterManager.removeRegistration(String,RegistrationInfo,Completable)
              """),
          new Exempt(
              "Only its handlers are recorded. It succeeds with any number of responses, and only the caller knows"
                  + " how many it expects. Membership health reports unreachable members.",
              "GossipClient.query(QueryRequest) GossipClient.query(QueryRequest,Handler)"),
          new Exempt(
              "Not recorded. The receiving peer acknowledges it, not its application. Membership"
                  + " health reports a peer that is unreachable.",
              "GossipClient.message(Buffer,String) GossipClient.message(Bytes,String)"),
          new Exempt(
              "Not recorded. It depends on membership alone, or on the backend of the locks, whose"
                  + " own findings report a lost quorum or database.",
              "GossipClient.leader(String) Leadership.close() FencedLock.held() Lock.release()"),
          new Exempt(
              "A single action of an operator, who receives its failure.",
              """
              GossipClient.recover() GossipClient.recover(String)
              GossipClusterManager.decommission()
              """));

  private RemoteCalls() {}

  private static Covered sharedData(CallKind kind, String witness, String methods) {
    return new Covered(kind, ClientIncidentsIT.class, ClientApp.class, witness, methods);
  }

  private static Covered service(CallKind kind, String witness, String methods) {
    return new Covered(kind, ServiceIncidentsIT.class, ShopApp.class, witness, methods);
  }
}

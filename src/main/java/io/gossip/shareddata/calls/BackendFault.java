package io.gossip.shareddata.calls;

/** Why a backend cannot serve calls. The texts have no final period, and quote no key or value. */
public record BackendFault(String problem, String advice, boolean stopsAllCalls) {}

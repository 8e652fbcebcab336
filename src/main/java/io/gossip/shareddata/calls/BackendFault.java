package io.gossip.shareddata.calls;

/**
 * Why a backend cannot serve calls. The texts have no final period, and quote no key or value.
 *
 * @param misconfigured whether it lasts until an operator corrects a setting
 */
public record BackendFault(
    String problem, String advice, boolean stopsAllCalls, boolean misconfigured) {}

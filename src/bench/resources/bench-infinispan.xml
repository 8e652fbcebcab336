<?xml version="1.0" encoding="UTF-8"?>
<infinispan>
  <jgroups>
    <stack name="bench" extends="tcp">
      <!-- Nagle's algorithm would delay some calls by 40 ms. -->
      <TCP tcp_nodelay="true" stack.combine="COMBINE"/>
      <TCPPING initial_hosts="${jgroups.tcpping.initial_hosts}" port_range="0"
               stack.combine="REPLACE" stack.position="MPING"/>
    </stack>
  </jgroups>
  <!-- The caches that vertx-infinispan requires. -->
  <cache-container default-cache="distributed-cache">
    <transport stack="bench"/>
    <distributed-cache name="distributed-cache"/>
    <replicated-cache name="__vertx.subs"/>
    <replicated-cache name="__vertx.haInfo"/>
    <replicated-cache name="__vertx.nodeInfo"/>
    <distributed-cache-configuration name="__vertx.distributed.cache.configuration"/>
  </cache-container>
</infinispan>

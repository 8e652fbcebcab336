# One file for all copies, with and without -cluster.
gossip:
  seeds: ${SEEDS}
  encrypt: ${CLUSTER_KEY}
storage:
  file: ${DATA_DIR}/gossip.db
expectNodes: 2 # only the cluster manager uses this setting

# One file for all copies, with and without -cluster.
gossip:
  seeds: ${SEEDS}
  encrypt: ${CLUSTER_KEY}
storage:
  file: ${DATA_DIR}/gossip.db
expectNodes: 2 # for GOSSIP_SHARED_DATA=memory, which the copies with -cluster set

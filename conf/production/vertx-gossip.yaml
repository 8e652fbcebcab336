# One file for all three nodes. Startup fails if a variable without a default is not set.
gossip:
  name: ${NODE_NAME}
  host: ${NODE_ADDRESS}
  seeds: ${SEEDS}
  encrypt: ${CLUSTER_KEY}
  keyring: ${DATA_DIR}/keyring    # keeps rotated keys across restarts
storage:
  file: ${DATA_DIR}/gossip.db     # known members and their history
dataDirectory: ${DATA_DIR}/raft   # maps, locks and counters
dataId: ${DATA_ID:-}              # set it after the first deployment
expectNodes: 2                    # more than half of the nodes
maxDataBytes: 268435456           # 256 MiB, for a heap of 1 GiB
web:
  port: 8081                      # the dashboard, on loopback

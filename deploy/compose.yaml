# Starts three agents and publishes the dashboard of the first at http://127.0.0.1:8080
#   mvn package && export GOSSIP_ENCRYPT=$(java -jar target/gossip.jar keygen)
#   docker compose -f deploy/compose.yaml up --build
# To see failure detection in the dashboard, kill an agent:
#   docker compose -f deploy/compose.yaml kill -s SIGKILL gossip-3
name: gossip

x-peer: &peer
  image: vertx-gossip
  environment:
    GOSSIP_ENCRYPT: ${GOSSIP_ENCRYPT:?set it to a key from gossip keygen}
  restart: unless-stopped
  stop_grace_period: 20s
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

services:
  gossip-1:
    <<: *peer
    build: # only here, because concurrent builds of the same tag can fail
      context: ..
      dockerfile: deploy/Dockerfile
    command: [agent, --name, gossip-1, --join, "gossip-2:7946", --join, "gossip-3:7946"]
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["data-1:/data"]
  gossip-2:
    <<: *peer
    pull_policy: never
    command: [agent, --name, gossip-2, --join, "gossip-1:7946", --join, "gossip-3:7946"]
    volumes: ["data-2:/data"]
  gossip-3:
    <<: *peer
    pull_policy: never
    command: [agent, --name, gossip-3, --join, "gossip-1:7946", --join, "gossip-2:7946"]
    volumes: ["data-3:/data"]

volumes:
  data-1:
  data-2:
  data-3:

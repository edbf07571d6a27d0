# Three nodes of Raft; docs/guides/operating.md covers backups, growth and recovery. In the repository's root:
#   export LOCKSTEP_SECRET=$(openssl rand -hex 32) COMPOSE_FILE=deploy/compose.yaml
#   for node in n1 n2 n3; do docker compose run --rm --entrypoint touch $node /data/bootstrap; done
#   docker compose up
# The second line lets the nodes bootstrap a cluster. Run it only before the first start.
name: lockstep

x-node: &node
  build:
    context: ..
    dockerfile: deploy/Dockerfile
  entrypoint:
    - bootstrap-once
    - /data/bootstrap
    - with-secret
    - lockstep
    - node
    - raft
    - --nodes=3
    - --dir=/data/node
    - --listen=0.0.0.0:7001
    - --metrics-host=0.0.0.0
    - --metrics-port=9464
  environment:
    LOCKSTEP_SECRET: ${LOCKSTEP_SECRET:?Set a secret for the cluster}
    LOCKSTEP_PEERS: n1=ws://n1:7001/link,n2=ws://n2:7001/link,n3=ws://n3:7001/link
  healthcheck:
    test:
      - CMD
      - node
      - --eval
      - fetch('http://127.0.0.1:9464/ready').then(({ ok }) => process.exit(Number(!ok)))
    interval: 10s
    start_period: 30s
  restart: unless-stopped

services:
  n1:
    <<: *node
    command: [--id=n1]
    volumes: ['n1:/data']
    ports: ['127.0.0.1:7001:7001', '127.0.0.1:9461:9464']
  n2:
    <<: *node
    command: [--id=n2]
    volumes: ['n2:/data']
    ports: ['127.0.0.1:7002:7001', '127.0.0.1:9462:9464']
  n3:
    <<: *node
    command: [--id=n3]
    volumes: ['n3:/data']
    ports: ['127.0.0.1:7003:7001', '127.0.0.1:9463:9464']
  # A later member. `docker compose up --detach n4` starts it, and `lockstep kv member add` takes it in.
  n4:
    <<: *node
    profiles: [grown]
    command: [--id=n4, --join]
    volumes: ['n4:/data']
    ports: ['127.0.0.1:7004:7001', '127.0.0.1:9464:9464']

volumes:
  n1:
  n2:
  n3:
  n4:

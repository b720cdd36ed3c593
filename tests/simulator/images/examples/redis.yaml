services:
  primary:
    image: redis:1
    command: /etc/redis.conf
    volumes: ["primary:/data", "./redis.conf:/etc/redis.conf:ro"]
    ports: ["6379"]
    healthcheck: {test: [CMD, redis-cli, ping], interval: 1s}
  replica:
    image: redis:1
    command: /etc/redis.conf --replicaof primary 6379
    environment: [WAIT_FOR=primary]
    volumes: ["./redis.conf:/etc/redis.conf:ro"]
    ports: ["6379"]
    deploy: {replicas: 2}
    depends_on:
      primary: {condition: service_healthy}
volumes: {primary: }

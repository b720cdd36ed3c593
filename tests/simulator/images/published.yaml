# For published.sh. The images have no shell, musl and glibc respectively.
services:
  etcd:
    profiles: [etcd]
    image: quay.io/coreos/etcd:v3.5.21
    command: etcd --data-dir /data --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
    ports: ["2379"]
  redis:
    profiles: [redis]
    image: redis:7-alpine
    command: --appendonly yes --appendfsync always
    ports: ["6379"]
  postgres:
    profiles: [postgres]
    image: postgres:17
    environment: {POSTGRES_HOST_AUTH_METHOD: trust}
    ports: ["5432"]

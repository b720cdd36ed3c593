x-etcd: &etcd
  image: etcd:${TAG:-1}
x-env: &env
  ETCD_DATA_DIR: /data/etcd
  ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
  ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
  ETCD_INITIAL_CLUSTER: a=http://etcd1:2380,b=http://etcd2:2380,c=http://etcd3:2380
services:
  etcd1:
    <<: *etcd
    command: --name a --initial-advertise-peer-urls http://etcd1:2380 --advertise-client-urls http://etcd1:2379
    environment: *env
    volumes: ["data1:/data"]
    ports: ["12379:2379"]
  etcd2:
    <<: *etcd
    command: --name b --initial-advertise-peer-urls http://etcd2:2380 --advertise-client-urls http://etcd2:2379
    environment: *env
    volumes: ["data2:/data"]
    ports: ["22379:2379"]
  etcd3:
    <<: *etcd
    command: --name c --initial-advertise-peer-urls http://etcd3:2380 --advertise-client-urls http://etcd3:2379
    environment: *env
    volumes: ["data3:/data"]
    ports: ["32379:2379"]
volumes: {data1: , data2: , data3: }

# SYNC=no plants a missing fsync. DATA=/var/lib/kv or DATA=/tmp/kv moves the data from the volume to the writable layer.
services:
  store:
    image: kv:1
    environment: {SYNC: "${SYNC:-yes}", DATA: "${DATA:-/data}", CRASH_AT_KEY: }
    volumes: ["store:/data"]
    ports: ["7001:7000"]
  front1: &front
    image: kv:1
    environment: {PRIMARY: store}
    user: store
    ports: ["7000"]
  front2: *front
volumes: {store: }

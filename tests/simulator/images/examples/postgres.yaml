services:
  db:
    image: postgres:1
    volumes: ["db:/data"]
    ports: ["5432"]
volumes: {db: }

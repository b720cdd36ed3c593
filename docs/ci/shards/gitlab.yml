# Runs the gate in eight jobs, each with its own server. Use this file instead of .gitlab-ci.yml.
stages: [clio, shards, gate]
default:
  image:
    name: mambaorg/micromamba:2-debian13  # micromamba is only needed to build Clio from source
    docker: {user: root}
    kubernetes: {user: 0}
  before_script:
    - clio/install.sh https://example.org/clio.git  # or a release's tarball, see clio/install.sh
clio:  # builds or fetches Clio; jobs in later stages receive the package and only install it
  stage: clio
  cache: {key: clio-1, paths: [clio.deb, clio.tar.gz]}  # change the key to get a newer Clio
  script: clio --version
  artifacts: {paths: [clio.deb, clio.tar.gz]}
shard:
  stage: shards
  parallel: 8
  script: clio/with-server.sh clio gate clio/gate.json --shard $CI_NODE_INDEX/$CI_NODE_TOTAL --out shards/$CI_NODE_INDEX
  artifacts:
    when: always
    paths: [shards/, server-*.log]
    exclude: ['shards/**/*.pcapng']  # packet captures may contain secrets
gate:
  stage: gate
  when: always  # the merge fails if a shard is missing or unfinished, and reports which one
  script: clio gate --merge shards
  artifacts:
    when: always
    paths: [clio-gate/]
    exclude: ['clio-gate/**/*.pcapng']  # packet captures may contain secrets
    reports: {junit: clio-gate/latest/junit.xml}

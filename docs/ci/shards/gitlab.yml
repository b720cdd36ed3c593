# The gate in eight jobs, each with its own server. Use it in place of .gitlab-ci.yml.
stages: [clio, shards, gate]
default:
  image: debian:12
  before_script:
    - clio/install.sh https://example.org/clio.git  # or a release's tarball, see clio/install.sh
clio:  # builds or fetches Clio; the jobs of later stages get its package, and only install it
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
    exclude: ['shards/**/*.pcapng']  # captures hold secrets
gate:
  stage: gate
  when: always  # the merge fails if a shard is missing or unfinished, and names it
  script: clio gate --merge shards
  artifacts:
    when: always
    paths: [clio-gate/]
    exclude: ['clio-gate/**/*.pcapng']  # captures hold secrets
    reports: {junit: clio-gate/latest/junit.xml}

gate:
  image: debian:12
  rules: [{if: $CI_PIPELINE_SOURCE == "merge_request_event"}]
  cache: {key: clio-1, paths: [clio.deb, clio.tar.gz], when: always}  # change the key to get a newer Clio
  script:
    - clio/install.sh https://example.org/clio.git  # or a release's tarball, see clio/install.sh
    - clio/with-server.sh clio gate clio/gate.json
  artifacts:
    when: always
    paths: [clio-gate/, server-*.log]
    exclude: ['clio-gate/**/*.pcapng']  # packet captures may contain secrets
    reports: {junit: clio-gate/latest/junit.xml}

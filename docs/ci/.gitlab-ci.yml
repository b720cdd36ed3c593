gate:
  image:
    name: mambaorg/micromamba:2-debian13  # micromamba is only needed to build Clio from source
    docker: {user: root}
    kubernetes: {user: 0}
  rules: [{if: $CI_PIPELINE_SOURCE == "merge_request_event"}]
  cache: {key: clio-1, paths: [clio.deb, clio.tar.gz], when: always}  # change the key to get a newer Clio
  script:
    - clio/install.sh https://example.org/clio.git  # or a release's tarball, see clio/install.sh
    - apt-get update && apt-get install --yes git  # and anything else that your build needs
    # Runs clio gate --base. The first variable is the target commit in a merged results pipeline. It is empty if the pipeline tests the branch itself.
    - clio/against-base.sh "${CI_MERGE_REQUEST_TARGET_BRANCH_SHA:-$CI_MERGE_REQUEST_DIFF_BASE_SHA}"
  artifacts:
    when: always
    paths: [clio-gate/, server-*.log]
    exclude: ['clio-gate/**/*.pcapng']  # packet captures may contain secrets
    reports: {junit: clio-gate/latest/junit.xml}

# Runs .ci/run on each push, and on pull requests from forks.
name: ci
on: {push: {branches: ['**']}, pull_request: {}}
permissions: {contents: read}
concurrency: {group: 'ci-${{ github.ref }}', cancel-in-progress: "${{ github.ref != 'refs/heads/main' }}"}
jobs:
  run:
    if: github.event_name == 'push' || github.event.pull_request.head.repo.full_name != github.repository
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      options: --init --security-opt seccomp=unconfined  # the simulator turns off address randomisation
    steps:
      - run: |
          apt-get update -qq
          apt-get install -qq --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"  # the program names its commit
      - {uses: actions/checkout@v7, with: {persist-credentials: false, fetch-depth: 0}}
      - {uses: mamba-org/setup-micromamba@v2, with: {init-shell: none}}  # for scripts/install-test-tools.sh
      - run: .ci/run

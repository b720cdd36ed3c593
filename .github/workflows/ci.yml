# Runs the stages of .ci/run side by side on each push, and on pull requests from forks.
name: ci
on: {push: {branches: ['**']}, pull_request: {}}
permissions: {contents: read}
concurrency: {group: 'ci-${{ github.ref }}', cancel-in-progress: "${{ github.ref != 'refs/heads/main' }}"}
jobs:
  run:
    if: github.event_name == 'push' || github.event.pull_request.head.repo.full_name != github.repository
    strategy:
      fail-fast: false
      matrix: {stages: [tests, mutants, fuzz, gate instructions arm64, playground site, lint]}  # stages of one job share a build
    runs-on: ubuntu-24.04
    env:
      XDG_CACHE_HOME: /cache  # ccache and scripts/tidy.py keep their results there
      CCACHE_MAXSIZE: 600M
      CCACHE_COMPILERCHECK: '%compiler% --version'  # each job installs the compiler, so its date differs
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
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}
      - run: scripts/install-toolchain.sh
      - uses: actions/cache/restore@v6
        id: cache
        with: {path: /cache, key: 'ci-${{ matrix.stages }}-${{ github.sha }}', restore-keys: 'ci-${{ matrix.stages }}-'}
      - run: .ci/run ${{ matrix.stages }}
      - uses: actions/cache/save@v6
        if: ${{ !cancelled() && steps.cache.outputs.cache-hit != 'true' }}
        with: {path: /cache, key: '${{ steps.cache.outputs.cache-primary-key }}'}

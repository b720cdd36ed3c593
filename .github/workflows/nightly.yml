# Runs .ci/nightly, each of its parts on a machine of its own. A release runs it too.
name: nightly
on:
  schedule: [{cron: '17 1 * * *'}]
  workflow_dispatch: {}
  workflow_call: {}
permissions: {contents: read}
env: {CCACHE_MAXSIZE: 2G, CCACHE_COMPILERCHECK: '%compiler% --version'}  # each job installs the compiler, so its date differs
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs: {parts: '${{ steps.list.outputs.parts }}'}
    steps:
      - {uses: actions/checkout@v7, with: {persist-credentials: false}}
      - id: list
        run: |
          mark='(  # weekly)?'
          if [ "$GITHUB_EVENT_NAME" = schedule ] && [ "$(date +%u)" != 7 ]; then mark=; fi
          echo "parts=$(sed -nE "s/^part=([a-z]+)$mark\$/\1/p" .ci/nightly | jq -Rcn '[inputs]')" >>"$GITHUB_OUTPUT"
  readme:
    strategy:
      fail-fast: false
      matrix: {runner: [ubuntu-24.04, ubuntu-24.04-arm]}
    runs-on: ${{ matrix.runner }}
    continue-on-error: ${{ matrix.runner == 'ubuntu-24.04-arm' }}  # the port is experimental
    steps:
      - {uses: actions/checkout@v7, with: {persist-credentials: false}}
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}
      - run: scripts/install-toolchain.sh
      - run: scripts/demo.sh
      - run: scripts/test.sh
  build:  # fills the compiler's cache, so that the parts only link
    runs-on: ubuntu-24.04
    container: debian:12
    env: {XDG_CACHE_HOME: /cache, CLIO_PART: tests}
    steps:
      - run: |
          apt-get update -qq
          apt-get install -qq --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"  # the program names its commit
      - {uses: actions/checkout@v7, with: {persist-credentials: false}}
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}
      - run: scripts/install-toolchain.sh
      - {uses: actions/cache@v6, with: {path: /cache, key: 'nightly-${{ github.sha }}', restore-keys: nightly-}}
      - run: .ci/nightly '^(packages|release build)$'
  run:
    needs: [list, build]
    strategy:
      fail-fast: false
      matrix: {part: '${{ fromJSON(needs.list.outputs.parts) }}'}
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      options: --init --privileged  # the simulator turns off address randomisation, and the disk's tests mount images
    env: {XDG_CACHE_HOME: /cache, CLIO_PART: '${{ matrix.part }}'}
    steps:
      - run: |
          apt-get update -qq
          apt-get install -qq --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"  # the program names its commit
      - {uses: actions/checkout@v7, with: {persist-credentials: false, fetch-depth: 0}}
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}
      - run: scripts/install-toolchain.sh
      - {uses: actions/cache/restore@v6, with: {path: /cache, key: 'nightly-${{ github.sha }}'}}
      - run: .ci/nightly

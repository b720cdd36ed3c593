# Runs the gate in eight jobs, each with its own server. Use this file instead of .github/workflows/gate.yml.
name: gate
on: {pull_request: {}, push: {branches: [main]}}  # pull requests can use the cache from main
permissions: {contents: read}
env:
  CLIO_FROM: https://example.org/clio.git  # or a release's tarball, see clio/install.sh
jobs:
  clio:  # builds or fetches Clio for the other jobs
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - uses: actions/cache@v6
        with: {path: "clio.deb\nclio.tar.gz", key: clio-1}  # change the key to get a newer Clio
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}  # only needed to build Clio from source
      - run: sudo env "PATH=$PATH" clio/install.sh "$CLIO_FROM"
      - uses: actions/upload-artifact@v7
        with: {name: clio, path: "clio.deb\nclio.tar.gz", overwrite: true}
  shard:
    needs: clio
    runs-on: ubuntu-24.04
    strategy: {fail-fast: false, matrix: {shard: [1, 2, 3, 4, 5, 6, 7, 8]}}
    steps:
      - uses: actions/checkout@v7
      - {uses: actions/download-artifact@v8, with: {name: clio}}
      - run: sudo clio/install.sh "$CLIO_FROM"
      - run: clio/with-server.sh clio gate clio/gate.json --shard ${{ matrix.shard }}/${{ strategy.job-total }} --out shard
      - uses: actions/upload-artifact@v7
        if: always()
        # Do not upload all of shard/: the upload follows the link `latest`, so it would contain the shard twice.
        with: {name: 'shard-${{ matrix.shard }}', path: "shard/latest/\nserver-*.log\n!**/*.pcapng", overwrite: true}  # packet captures may contain secrets
  gate:
    needs: shard
    if: always()  # the merge fails if a shard is missing or unfinished, and reports which one
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - {uses: actions/download-artifact@v8, with: {name: clio}}
      - run: sudo clio/install.sh "$CLIO_FROM"
      - {uses: actions/download-artifact@v8, with: {pattern: 'shard-*', path: shards}}
      - run: clio gate --merge shards
      - run: cat clio-gate/latest/summary.md >>"$GITHUB_STEP_SUMMARY"
        if: always()
      - uses: actions/upload-artifact@v7
        if: always()
        with: {name: gate, path: "clio-gate/\n!**/*.pcapng", overwrite: true}  # packet captures may contain secrets

name: gate
on: {pull_request: {}, push: {branches: [main]}}  # pull requests can use the cache from main
permissions: {contents: read, actions: read, security-events: write}  # upload-sarif needs the last two
env:
  CLIO_FROM: https://example.org/clio.git  # or a release's tarball, see clio/install.sh
jobs:
  gate:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 2}  # fetch the pull request's merge commit and its parents
      - uses: actions/cache/restore@v6
        id: cache
        with: {path: "clio.deb\nclio.tar.gz", key: clio-1}  # change the key to get a newer Clio
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}  # only needed to build Clio from source
      - run: sudo env "PATH=$PATH" clio/install.sh "$CLIO_FROM"
      - uses: actions/cache/save@v6
        if: steps.cache.outputs.cache-hit != 'true'
        with: {path: "clio.deb\nclio.tar.gz", key: '${{ steps.cache.outputs.cache-primary-key }}'}
      - run: clio/against-base.sh ${GITHUB_BASE_REF:+HEAD^1}  # in a pull request, runs clio gate --base
      - run: cat clio-gate/latest/summary.md >>"$GITHUB_STEP_SUMMARY"
        if: always()
      - uses: github/codeql-action/upload-sarif@v4
        if: always()
        continue-on-error: true  # it fails in a private repository without code scanning
        with: {sarif_file: clio-gate/latest/results.sarif}
      - uses: actions/upload-artifact@v7
        if: always()
        with: {name: gate, path: "clio-gate/\nserver-*.log\n!**/*.pcapng", overwrite: true}  # packet captures may contain secrets

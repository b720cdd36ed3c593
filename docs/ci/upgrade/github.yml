name: upgrade
on: {pull_request: {}, push: {branches: [main]}}  # pull requests can use the cache from main
permissions: {contents: read}
jobs:
  upgrade:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 2}  # fetch the pull request's merge commit and its parents
      - uses: actions/cache/restore@v6
        id: cache
        with: {path: "clio.deb\nclio.tar.gz", key: clio-1}  # change the key to get a newer Clio
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}  # only needed to build Clio from source
      - run: sudo env "PATH=$PATH" clio/install.sh https://example.org/clio.git  # or a release's tarball, see clio/install.sh
      - uses: actions/cache/save@v6
        if: steps.cache.outputs.cache-hit != 'true'
        with: {path: "clio.deb\nclio.tar.gz", key: '${{ steps.cache.outputs.cache-primary-key }}'}
      - run: clio/build-versions.sh HEAD^1 make  # the command that builds your server
      - run: clio gate clio/upgrade.json
      - run: cat clio-gate/latest/summary.md >>"$GITHUB_STEP_SUMMARY"
        if: always()
      - uses: actions/upload-artifact@v7
        if: always()
        with: {name: upgrade, path: "clio-gate/\n!**/*.pcapng", overwrite: true}  # packet captures may contain secrets

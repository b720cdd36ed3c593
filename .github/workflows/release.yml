# Builds the packages of a tag and tries them on an old Linux. If the nightly checks pass too, it attaches them to the tag's release.
name: release
on: {push: {tags: ['v*']}}
permissions: {}
jobs:
  playground:  # one page for both architectures, because conda-forge has no Emscripten for Linux on arm64
    runs-on: ubuntu-24.04
    container: debian:12
    permissions: {contents: read}
    steps:
      - &install-git
        run: |
          apt-get update -qq
          apt-get install -qq --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"  # the program names its commit
      - {uses: actions/checkout@v7, with: {persist-credentials: false}}
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}
      - run: scripts/install-toolchain.sh
      - run: scripts/playground.sh
      - {uses: actions/upload-artifact@v7, with: {name: playground, path: build/clio.html, if-no-files-found: error, overwrite: true}}
  build:
    needs: playground
    strategy: {matrix: {runner: [ubuntu-24.04, ubuntu-24.04-arm]}}
    runs-on: ${{ matrix.runner }}
    container: debian:12  # the .deb is for this release
    permissions: {contents: read}
    steps:
      - *install-git
      - {uses: actions/checkout@v7, with: {persist-credentials: false}}
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}
      - run: scripts/install-toolchain.sh
      - {uses: actions/download-artifact@v8, with: {name: playground, path: build-page}}
      - run: CLIO_PAGE=build-page/clio.html scripts/release.sh build-packages "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v7
        with: {name: 'release-${{ matrix.runner }}', path: build-packages/, if-no-files-found: error, overwrite: true}
  try:
    needs: build
    strategy: {matrix: {runner: [ubuntu-24.04, ubuntu-24.04-arm]}}
    runs-on: ${{ matrix.runner }}
    container: almalinux:8  # glibc 2.28, no compiler, and none of Clio's libraries
    steps:
      - run: dnf install -y -q gzip python3.11 tar
      - {uses: actions/download-artifact@v8, with: {name: 'release-${{ matrix.runner }}'}}
      - name: Judge a stale read with the tarball and with the wheel
        run: |
          sha256sum --check SHA256SUMS
          mkdir tarball
          tar -xzf clio-*.tar.gz -C tarball --strip-components=1
          python3.11 -m venv venv
          venv/bin/pip install --no-index clio_check-*.whl
          cat >stale.jsonl <<'END'
          {"process":1,"op":"write","key":"x","value":5,"call":0,"return":10}
          {"process":2,"op":"read","key":"x","value":null,"call":20,"return":30}
          END
          for clio in tarball/bin/clio venv/bin/clio; do
            "$clio" check -m sequential stale.jsonl
            status=0
            "$clio" check -m linearizable stale.jsonl || status=$?
            test "$status" = 1
          done
          venv/bin/python -c 'import clio; assert clio.check("stale.jsonl", "linearizable").answer == "violated"'
  nightly:
    permissions: {contents: read}
    uses: ./.github/workflows/nightly.yml
  publish:
    needs: [try, nightly]
    runs-on: ubuntu-24.04
    permissions: {contents: write}  # this job runs none of the project's code
    env:
      GH_TOKEN: ${{ github.token }}
      GH_REPO: ${{ github.repository }}
    steps:
      - {uses: actions/download-artifact@v8, with: {pattern: 'release-*', path: parts}}
      - run: |
          mkdir release
          for part in parts/*; do cp "$part"/clio* release; done
          (cd release && sha256sum clio* >SHA256SUMS)
          if gh release view "$GITHUB_REF_NAME" >/dev/null 2>&1; then
            gh release upload "$GITHUB_REF_NAME" release/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" release/* --verify-tag --generate-notes
          fi

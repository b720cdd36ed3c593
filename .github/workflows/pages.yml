# Publishes the manual and the playground with GitHub Pages.
# In the repository's settings, under Pages, choose "GitHub Actions" as the source.
name: site
on: {push: {branches: [main]}, workflow_dispatch: {}}
permissions: {contents: read}
concurrency: pages  # one deployment at a time
jobs:
  build:
    runs-on: ubuntu-24.04
    container: debian:12
    steps:
      - run: |
          apt-get update -qq
          apt-get install -qq --no-install-recommends ca-certificates git
          git config --global --add safe.directory "$GITHUB_WORKSPACE"  # the page names its commit
      - uses: actions/checkout@v7
      - {uses: mamba-org/setup-micromamba@v3, with: {init-shell: none}}
      - run: scripts/install-toolchain.sh
      - run: scripts/site.sh
      - {uses: actions/upload-pages-artifact@v5, with: {path: build-site}}
  deploy:
    needs: build
    runs-on: ubuntu-24.04
    permissions: {pages: write, id-token: write}
    environment: {name: github-pages, url: '${{ steps.deployment.outputs.page_url }}'}
    steps:
      - {uses: actions/deploy-pages@v5, id: deployment}

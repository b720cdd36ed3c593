# The manual as a site: scripts/site.sh. Its pages are the repository's Markdown files, which site/hooks.py adds.
site_name: Clio
docs_dir: site/assets
site_dir: build-site
use_directory_urls: false
strict: true
hooks: [site/hooks.py]
extra_css: [manual.css]
theme:
  name: material
  font: false  # no request to another host
  features: [navigation.sections, navigation.top, search.highlight]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: indigo}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: indigo}
markdown_extensions:
  - toc: {permalink: true}
nav:
  - Overview: README.md
  - All pages: docs/README.md
  - docs/install.md
  - docs/troubleshooting.md
  - Playground: playground.html
  - Tutorials:
      - docs/try.md
      - docs/compose.md
      - docs/own-server.md
      - docs/application.md
      - docs/red-gate.md
      - docs/objects.md
      - docs/lecture.md
  - How-to guides for histories:
      - docs/usage.md
      - adapters/table/README.md
      - docs/library.md
      - docs/version-order.md
      - docs/watch.md
      - docs/certificates.md
      - docs/elle-cli.md
      - docs/playground.md
  - How-to guides for servers:
      - docs/gate.md
      - docs/story.md
      - docs/debug.md
      - docs/known.md
      - docs/races.md
      - docs/assertions.md
      - docs/changes.md
      - docs/recipes.md
      - docs/deployments.md
      - docs/jepsen.md
      - docs/maelstrom.md
  - Explanation:
      - docs/simulator.md
      - docs/swarm.md
      - docs/disks.md
      - docs/tested.md
      - docs/findings.md
      - docs/differences.md
  - Reference:
      - docs/options.md
      - docs/exit-status.md
      - docs/models.md
      - docs/semantics.md
      - GLOSSARY.md
      - docs/lint.md
      - docs/runs.md
      - docs/formats/gate.md
      - docs/formats/server-file.md
      - docs/clients.md
      - docs/store.md
      - histories/README.md
      - File formats:
          - adapters/formats/README.md
          - adapters/formats/native/README.md
          - adapters/formats/lecture/README.md
          - docs/formats/scenario.md
          - docs/formats/maelstrom-scenario.md
          - docs/formats/trace.md
          - docs/formats/report.md
          - docs/output-files.md
          - docs/formats/model-pipe.md
          - docs/formats/store-wire.md
      - docs/speed.md
      - CHANGELOG.md
      - docs/compatibility.md
  - For contributors:
      - CONTRIBUTING.md
      - ARCHITECTURE.md

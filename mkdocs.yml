# The manual as a site: scripts/site.sh. Its pages are the repository's Markdown files, which site/hooks.py adds.
site_name: Clio
docs_dir: site/assets
site_dir: build-site
use_directory_urls: false
strict: true
exclude_docs: '!.*'  # pages link to the CI templates, which are dot files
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
  - Guide:
      - Overview: README.md
      - docs/install.md
      - docs/usage.md
      - docs/models.md
      - docs/try.md
      - docs/gate.md
      - docs/red-gate.md
      - docs/simulator.md
  - Lecture:
      - docs/lecture.md
      - docs/store.md
      - docs/protocols.md
      - docs/playground.md
      - Open the playground: playground.html
  - Reference:
      - All pages: docs/README.md
      - General:
          - docs/options.md
          - docs/exit-status.md
          - docs/troubleshooting.md
          - GLOSSARY.md
          - docs/speed.md
          - CHANGELOG.md
          - docs/compatibility.md
      - Checking histories:
          - adapters/table/README.md
          - docs/library.md
          - docs/objects.md
          - docs/version-order.md
          - docs/anomalies.md
          - docs/causes.md
          - docs/watch.md
          - docs/certificates.md
          - docs/lint.md
          - docs/semantics.md
          - histories/README.md
      - Running servers:
          - docs/compose.md
          - docs/own-server.md
          - docs/clients.md
          - docs/application.md
          - docs/recipes.md
          - docs/findings.md
          - docs/deployments.md
      - Faults and checks:
          - docs/runs.md
          - docs/swarm.md
          - docs/disks.md
          - docs/races.md
          - docs/changes.md
          - docs/assertions.md
          - docs/tested.md
      - Failures:
          - docs/story.md
          - docs/debug.md
          - docs/known.md
      - Other tools:
          - docs/jepsen.md
          - docs/maelstrom.md
          - docs/elle-cli.md
          - docs/differences.md
      - File formats:
          - adapters/formats/README.md
          - adapters/formats/native/README.md
          - adapters/formats/lecture/README.md
          - docs/formats/gate.md
          - docs/formats/saved-run.md
          - docs/formats/server-file.md
          - docs/formats/scenario.md
          - docs/formats/protocol-script.md
          - docs/formats/maelstrom-scenario.md
          - docs/formats/trace.md
          - docs/formats/report.md
          - docs/output-files.md
          - docs/formats/model-pipe.md
          - docs/formats/store-wire.md
      - For contributors:
          - CONTRIBUTING.md
          - ARCHITECTURE.md

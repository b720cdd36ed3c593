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
  - Install: docs/install.md
  - Troubleshooting: docs/troubleshooting.md
  - Playground: playground.html
  - Check histories:
      - Check a history: docs/usage.md
      - Your own logs: adapters/table/README.md
      - Library: docs/library.md
      - Use version numbers: docs/version-order.md
      - Your own objects: docs/objects.md
      - Watch a test: docs/watch.md
      - Replace elle-cli: docs/elle-cli.md
  - Test servers:
      - With one command: docs/try.md
      - In ten minutes: docs/own-server.md
      - Test an application: docs/application.md
      - If you know Jepsen: docs/jepsen.md
      - From a red gate to the fix: docs/red-gate.md
      - Read a failing run: docs/story.md
      - Runs, faults and replays: docs/runs.md
      - Swarm: docs/swarm.md
      - Races in memory: docs/races.md
      - What else fails a run: docs/assertions.md
      - Clusters that change: docs/changes.md
      - The gate: docs/gate.md
      - Known failures: docs/known.md
      - What green has tested: docs/tested.md
      - Look inside a failure: docs/debug.md
      - Clients: docs/clients.md
      - The simulator: docs/simulator.md
      - Disks: docs/disks.md
      - Maelstrom: docs/maelstrom.md
  - Real stores:
      - Findings: docs/findings.md
      - Recipes: docs/recipes.md
      - Running deployments: docs/deployments.md
  - Study:
      - The lecture: docs/lecture.md
      - Using the playground: docs/playground.md
      - The included store: docs/store.md
      - Sample histories: histories/README.md
  - Reference:
      - Options: docs/options.md
      - Exit status: docs/exit-status.md
      - Models: docs/models.md
      - Definitions: docs/semantics.md
      - Glossary: GLOSSARY.md
      - Warnings: docs/lint.md
      - Formats of histories: adapters/formats/README.md
      - The native format: adapters/formats/native/README.md
      - The gate's configuration: docs/formats/gate.md
      - Server files: docs/formats/server-file.md
      - Other files:
          - docs/formats/scenario.md
          - docs/formats/maelstrom-scenario.md
          - docs/formats/trace.md
          - docs/formats/report.md
          - docs/certificates.md
          - docs/output-files.md
          - docs/formats/model-pipe.md
          - docs/formats/store-wire.md
      - Other tools' verdicts: docs/differences.md
      - Speed: docs/speed.md
      - Changelog: CHANGELOG.md
      - Compatibility: docs/compatibility.md
  - Work on Clio:
      - CONTRIBUTING.md
      - ARCHITECTURE.md

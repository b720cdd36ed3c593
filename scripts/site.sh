#!/usr/bin/env bash
# Builds the manual as a site with search and the playground, in build-site. Fails on a broken link. Installs missing dependencies.
# To read it: python3 -m http.server --bind 127.0.0.1 --directory build-site
set -euo pipefail
cd "$(dirname "$0")/.."
scripts/install-test-tools.sh site
scripts/playground.sh
PYTHONDONTWRITEBYTECODE=1 build-tools/site/bin/mkdocs build --quiet

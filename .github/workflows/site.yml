name: site

# CONTRIBUTING.md says how to publish, under "The site".
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
    inputs:
      publish:
        description: Publish the site on GitHub Pages
        type: boolean
        default: false

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    container:
      image: debian:13
      options: --init --shm-size=1g
    timeout-minutes: 20
    env:
      SITE_BASE: /${{ github.event.repository.name }}/
    steps:
      - name: Install the programs
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates chromium curl git libatomic1 unzip
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - run: scripts/site
      - run: npm --prefix site test
      - uses: actions/upload-pages-artifact@v4
        with:
          path: target/site

  publish:
    if: inputs.publish
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.pages.outputs.page_url }}
    steps:
      - id: pages
        uses: actions/deploy-pages@v4

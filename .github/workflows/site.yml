# Publishes the website to GitHub Pages after each release, so that it describes packages that exist.
name: site

on:
  # A run for the tag itself would be refused, because Pages only accepts the default branch.
  workflow_run:
    workflows: [release]
    types: [completed]
  workflow_dispatch:

permissions:
  contents: read
  pages: read

concurrency: site

jobs:
  # A prerelease or a backport leaves the site as it is.
  latest:
    if: github.event_name == 'workflow_dispatch' || (github.event.workflow_run.event == 'push' && github.event.workflow_run.conclusion == 'success')
    runs-on: ubuntu-24.04
    outputs:
      tag: ${{ steps.npm.outputs.tag }}
    steps:
      - id: npm
        run: echo "tag=v$(npm view conflux-wasm@latest version)" >> "$GITHUB_OUTPUT"

  build:
    needs: latest
    if: github.event_name == 'workflow_dispatch' || needs.latest.outputs.tag == github.event.workflow_run.head_branch
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.event.workflow_run.head_sha || github.sha }}
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: cargo xtask site
      - id: pages
        uses: actions/configure-pages@v6
      - name: Keep the files that cached and open pages still load
        run: node www/site/assets.mjs target/site "${{ steps.pages.outputs.base_url }}"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/site

  deploy:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5

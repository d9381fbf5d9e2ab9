# The full tests, with one job for each stage. release.yml runs them before it publishes.
name: full

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  stage:
    strategy:
      fail-fast: false
      matrix:
        stage:
          - optimized
          - previous-release
          - bundlers
          - site
          - operators
          - seeds
          - chromium
          - firefox
          - webkit
    name: ${{ matrix.stage }}
    runs-on: ubuntu-24.04
    container:
      image: rust:trixie
      # Privileged, for the tests that mount a small disk and for WebKit's sandbox.
      options: --init --shm-size=1g --privileged
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          # The previous release is built from the history.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.stage }}
      # After rust-cache, so that this is saved before that one cleans the target folder.
      - if: matrix.stage == 'previous-release'
        uses: actions/cache@v6
        with:
          path: target/releases
          key: ${{ matrix.stage }}-${{ hashFiles('xtask/src/releases.rs') }}
      # Firefox refuses to run as root in another user's home folder.
      - run: chown root "$HOME"
      - run: cargo xtask test --full --strict ${{ matrix.stage }}

name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  gate:
    runs-on: ubuntu-24.04
    # As root on Debian, the build installs the browser and the servers that the tests need.
    container:
      image: rust:trixie
      # Privileged, for the tests that mount a small disk.
      options: --init --shm-size=1g --privileged
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup component add clippy rustfmt
      - uses: Swatinem/rust-cache@v2
      - run: .ci/run

  # The README's commands, for a user without root who installs nothing else.
  laptop:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: Swatinem/rust-cache@v2
      - run: cargo xtask test
      - name: Run cargo xtask demo and cargo xtask example
        run: cargo xtask test --strict tests/demo
      - run: cargo xtask build --relay

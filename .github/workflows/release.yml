# Publishes a release when its tag is pushed, such as v0.2.0. Started by hand, it only makes the packages.
# `cargo xtask release` makes the same on one machine, with the relay for that platform.
name: release

on:
  push:
    tags: ['v*']
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/full.yml

  relay:
    strategy:
      matrix:
        include:
          - { platform: linux-x64, runner: ubuntu-24.04 }
          - { platform: linux-arm64, runner: ubuntu-24.04-arm }
          - { platform: darwin-x64, runner: macos-15-intel }
          - { platform: darwin-arm64, runner: macos-15 }
          - { platform: win32-x64, runner: windows-2025 }
          - { platform: win32-arm64, runner: windows-11-arm }
    name: relay for ${{ matrix.platform }}
    runs-on: ${{ matrix.runner }}
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - if: runner.os == 'Linux'
        run: sudo apt-get update && sudo apt-get install --yes musl-tools
      - run: cargo xtask release --relay
      - uses: actions/upload-artifact@v7
        with:
          name: relay-${{ matrix.platform }}
          path: target/release-files/*conflux-relay-${{ matrix.platform }}-*.tgz
          if-no-files-found: error

  packages:
    runs-on: ubuntu-24.04
    steps:
      # The release installs from this clone, and Cargo cannot fetch from a shallow one.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: sudo apt-get update && sudo apt-get install --yes musl-tools
      - run: cargo xtask release
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            target/release-files/conflux-wasm-*.tgz
            target/release-files/conflux-relay-[0-9]*.tgz
            target/release-files/create-conflux-*.tgz
          if-no-files-found: error

  publish:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [tests, relay, packages]
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      # For npm's trusted publishing.
      id-token: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/download-artifact@v8
        with:
          # Ignored by git, or Cargo would refuse to publish.
          path: target/packages
          merge-multiple: true
      - run: node xtask/publish.mjs target/packages "${GITHUB_REF_NAME#v}" --crates
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}

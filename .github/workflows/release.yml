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
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - if: runner.os == 'Linux'
        run: sudo apt-get install --yes musl-tools
      - run: cargo xtask release --relay
      - uses: actions/upload-artifact@v4
        with:
          name: relay-${{ matrix.platform }}
          path: target/release-files/conflux-relay-${{ matrix.platform }}-*.tgz
          if-no-files-found: error

  packages:
    runs-on: ubuntu-24.04
    steps:
      # The release installs from this clone, and Cargo cannot fetch from a shallow one.
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: cargo xtask release
      - uses: actions/upload-artifact@v4
        with:
          name: packages
          path: |
            target/release-files/conflux-wasm-*.tgz
            target/release-files/conflux-relay-[0-9]*.tgz
            target/release-files/create-conflux-*.tgz
          if-no-files-found: error

  publish:
    if: startsWith(github.ref, 'refs/tags/v')
    needs: [relay, packages]
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
          registry-url: https://registry.npmjs.org
      - uses: actions/download-artifact@v4
        with:
          path: packages
          merge-multiple: true
      - name: The tag names the version that was built
        run: ls "packages/conflux-wasm-${GITHUB_REF_NAME#v}.tgz"
      # What is there already is left out, so that a run that failed half-way can be repeated.
      - name: Publish to npm, each package after those that it needs
        run: |
          for package in packages/conflux-relay-[a-z]*.tgz packages/conflux-relay-[0-9]*.tgz packages/conflux-wasm-*.tgz packages/create-conflux-*.tgz; do
            name=$(tar --extract --to-stdout --file "$package" package/package.json | jq --raw-output '.name + "@" + .version')
            npm view "$name" version || npm publish --access public "./$package"
          done
        env:
          NODE_AUTH_TOKEN: ${{ secrets.NPM_TOKEN }}
      - name: Publish to crates.io
        run: |
          for crate in conflux-wasm conflux-relay; do
            cargo info --registry crates-io "$crate@${GITHUB_REF_NAME#v}" || cargo publish -p "$crate"
          done
        env:
          CARGO_REGISTRY_TOKEN: ${{ secrets.CARGO_REGISTRY_TOKEN }}

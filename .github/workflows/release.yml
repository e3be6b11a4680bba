name: release
on:
  push:
    tags: ["v*"]
  # A trial run keeps its files as artifacts and publishes nothing.
  workflow_dispatch:
permissions:
  contents: read
defaults:
  run:
    shell: bash
jobs:
  page:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
      - name: Check that the tag names the version
        if: github.ref_type == 'tag'
        run: |
          test "$GITHUB_REF_NAME" = "v$(node -p 'require("./tools/npm/package.json").version')"
          grep -qx "version = \"${GITHUB_REF_NAME#v}\"" Cargo.toml
      - run: .ci/run
      - name: Check that the start-up profile is fresh
        run: .ci/run start-up-profile
      # Links that the single file makes lead to the repository's own site, if it has one.
      - name: Pack the very page that the tests have passed
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if address=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .html_url); then
            cargo xtask package --no-build --address "$address"
          else
            cargo xtask package --no-build
          fi
      - uses: actions/upload-artifact@v7
        with:
          name: page
          path: target/download/
          if-no-files-found: error
  command-line:
    runs-on: ${{ matrix.runner }}
    container: ${{ matrix.container }}
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          # A program that is built on the runner itself would need a newer C library than Debian 12 has.
          - { name: linux-x86_64, runner: ubuntu-24.04, container: "rust:bookworm" }
          - { name: macos-arm64, runner: macos-15 }
          - { name: macos-x86_64, runner: macos-15-intel }
          - { name: windows-x86_64, runner: windows-2025 }
    env:
      NAME: consensus-cli-${{ matrix.name }}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/set-up
        with:
          key: ${{ matrix.name }}
      - run: cargo build --locked --release --package consensus-cli --features png
      - name: Check that it gives a golden hash
        run: |
          hash=$(awk '$2 == "raft-split-brain" { print $5 }' tests/support/testdata/golden.txt | tr -d '\r')
          target/release/consensus run raft-split-brain > report.json
          grep "\"trace_hash\": \"$hash\"" report.json
      - name: Pack it
        run: |
          mkdir "$NAME" download
          if [ "$RUNNER_OS" = Windows ]; then cp target/release/consensus.exe "$NAME"; else cp target/release/consensus "$NAME"; fi
          node tools/bundler/licences/cli.mjs "$NAME" png
          if [ "$RUNNER_OS" = Windows ]; then 7z a "download/$NAME.zip" "$NAME"; else tar -czf "download/$NAME.tar.gz" "$NAME"; fi
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.name }}
          path: download/
          if-no-files-found: error
  publish:
    if: github.ref_type == 'tag'
    needs: [page, command-line]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          merge-multiple: true
      - env:
          GH_TOKEN: ${{ github.token }}
          NOTES: >-
            To try the playground, open `consensus-playground.html` in a browser.
            The command line, `consensus`, is in the `consensus-cli-` archive for your system.
        run: |
          sha256sum -- * > "$RUNNER_TEMP/SHA256SUMS"
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --notes "$NOTES" --generate-notes \
            ./* "$RUNNER_TEMP/SHA256SUMS"

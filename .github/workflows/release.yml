name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  build:
    name: Build on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        # Node does not support single executables on Intel Macs, which take the package.
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 26
          package-manager-cache: false
      - name: Check that the tag names the version
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - run: npm run release -- --skip-build
      - name: Run the quickstart with the executable
        run: |
          unzip -q dist/release/*.zip -d dist/unzipped
          node scripts/quickstart.ts dist/unzipped/landform*
      - uses: actions/upload-artifact@v6
        with:
          name: ${{ matrix.os }}
          path: |
            dist/release/*
            !dist/release/*_SHA256SUMS
          if-no-files-found: error

  draft:
    name: Draft the release
    needs: build
    # A system whose build has failed lacks its executable, and the release has the files of the others.
    if: ${{ !cancelled() }}
    runs-on: ubuntu-24.04
    permissions:
      contents: write
      id-token: write
      attestations: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          path: built
      - name: Collect the files, and write their checksums
        run: |
          mkdir release
          # Every system builds the package and the bill of materials. Those of Linux on x64 are
          # preferred, and those of Windows, whose files have no modes, come last.
          shopt -s nullglob
          for file in built/ubuntu-24.04/landform* built/*/landform* built/landform*; do
            [ -e "release/${file##*/}" ] || cp "$file" release/
          done
          cd release
          files=(landform*)
          [ "${#files[@]}" -gt 0 ] || { echo "::error::No system has built the release."; exit 1; }
          sha256sum "${files[@]}" >"landform_${GITHUB_REF_NAME#v}_SHA256SUMS"
      - name: Upload the draft
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          BUILDS: ${{ needs.build.result }}
        run: |
          notes="See CHANGELOG.md."
          [ "$BUILDS" = success ] || notes+=" The build failed on some systems, whose executables and extensions are missing."
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "$notes" release/*
      - uses: actions/attest-build-provenance@v3
        with:
          subject-path: release/*

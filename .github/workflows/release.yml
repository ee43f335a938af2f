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
      matrix:
        os: [ubuntu-24.04, ubuntu-24.04-arm, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          package-manager-cache: false
      - name: Check that the tag names the version
        run: test "$GITHUB_REF_NAME" = "v$(node -p 'require("./package.json").version')"
      - run: npm ci
      - run: npm run release -- --skip-build
      - name: Run the quickstart with the executable
        run: |
          unzip -q dist/release/*.zip -d dist/unzipped
          node scripts/quickstart.mjs dist/unzipped/landform*
      - name: Keep the tarball, the extension and the bill of materials of one system
        if: matrix.os != 'ubuntu-24.04'
        run: rm dist/release/*.tgz dist/release/*.vsix dist/release/*.cdx.json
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
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v7
        with:
          merge-multiple: true
      - name: Write the checksums of all systems, and upload
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          files=(landform*)
          sha256sum "${files[@]}" >"landform_${GITHUB_REF_NAME#v}_SHA256SUMS"
          gh release create "$GITHUB_REF_NAME" --draft --verify-tag --notes "See CHANGELOG.md." landform*

# Publishes a release: the newest at the root of the pages host, and each one for ever at
# `v/<id>/`, so that a link opens in the release that made it. The archives go with the release.
name: publish

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

# Two releases at once would each publish without the other.
concurrency:
  group: publish

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      # Where the newest release is; previews on other sites name it.
      FAULTLINE_SITE_URL: ${{ vars.FAULTLINE_SITE_URL || format('https://{0}.github.io/{1}/', github.repository_owner, github.event.repository.name) }}
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-node@49933ea5288caeca8642d1e84afbd3f7d6820020 # v4.4.0
        with:
          node-version: 20
      - run: cargo xtask size
      - run: cargo xtask package
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: archives
          path: target/archives
          if-no-files-found: error
      - name: Say which version of each lab's model this release has
        run: |
          set -euo pipefail
          target/package/release/faultline labs --json \
            | jq --raw-output '.[] | "\(.slug)-\(.version)"' > dist/models.txt
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: site
          path: dist
          if-no-files-found: error

  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      # The branch of the pages host is written; nothing else of the repository is.
      contents: write
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          ref: ${{ github.event.repository.default_branch }}
          fetch-depth: 0
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          name: site
          path: site
      - uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          name: archives
          path: archives
      - name: Put the release beside the older ones
        env:
          RELEASE: ${{ github.ref_name }}
        run: |
          set -euo pipefail
          git config user.name "github-actions[bot]"
          git config user.email "41898282+github-actions[bot]@users.noreply.github.com"
          if git ls-remote --exit-code --heads origin gh-pages; then
            git worktree add pages gh-pages
          else
            git worktree add --orphan -b gh-pages pages
          fi
          cd pages
          id="${RELEASE#v}"
          if [ -e "v/$id" ]; then
            echo "release $id is published already, and a published release never changes" >&2
            exit 1
          fi
          # The root is the newest release alone; the archive and the host's own name stay.
          find . -mindepth 1 -maxdepth 1 ! -name v ! -name .git ! -name CNAME -exec rm -rf {} +
          cp -R ../site/. .
          mkdir -p "v/$id"
          cp -R ../site/. "v/$id/"
          # A link names the version of its model: by this the page finds the release.
          mkdir -p v/by-model
          while read -r model; do
            echo "$id" > "v/by-model/$model.txt"
          done < "v/$id/models.txt"
          # Without this file the host would leave out names that begin with a dot or underscore.
          touch .nojekyll
          git add --all
          git commit --message "Release $RELEASE"
          git push origin gh-pages
      - name: Attach the archives
        env:
          GH_TOKEN: ${{ github.token }}
          RELEASE: ${{ github.ref_name }}
        run: gh release create "$RELEASE" --verify-tag --title "Faultline $RELEASE" archives/*

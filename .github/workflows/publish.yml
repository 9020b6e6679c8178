# Publishes a release: the newest at the root of the pages host, and each one for ever at
# `v/<id>/`, so that a link opens in the release that made it. The archives go with the release.
# docs/hosting.md names the settings that the repository needs.
name: publish

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

# Two releases at once would each publish without the other.
concurrency:
  group: publish

defaults:
  run:
    # In a container the default is sh.
    shell: bash

env:
  RELEASE: ${{ github.ref_name }}
  # Where the newest release is; previews on other sites name it.
  FAULTLINE_SITE_URL: ${{ vars.FAULTLINE_SITE_URL || format('https://{0}.github.io/{1}/', github.repository_owner, github.event.repository.name) }}
  # The manual links to the source code of this release.
  FAULTLINE_SOURCE_URL: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.sha }}/

jobs:
  test:
    uses: ./.github/workflows/all.yml

  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # A program needs the glibc that it was built with. The runner's is newer than Debian 12's.
    container:
      image: rust:1.100-bookworm
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: cargo xtask size
      - run: cargo xtask package
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: archives
          path: target/archives
          if-no-files-found: error
          overwrite: true

  build-other-systems:
    name: build on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 120
    strategy:
      matrix:
        os: [windows-2025, macos-15]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: cargo xtask package
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: programs-${{ matrix.os }}
          # The site of the release is the one that the job `build` has made.
          path: |
            target/archives
            !target/archives/faultline-site-*
          if-no-files-found: error
          overwrite: true

  start:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    # The build's container has many libraries that a user may lack. Install nothing here.
    container: debian:12
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: archives
      - name: Check the archives, and start the programs
        run: |
          sha256sum --check --strict SHA256SUMS
          name="faultline-${RELEASE#v}-x86_64-unknown-linux-gnu"
          if [ ! -f "$name.tar.gz" ]; then
            echo "error: there is no $name.tar.gz; the tag must be v and the version in Cargo.toml" >&2
            exit 1
          fi
          tar --extract --file "$name.tar.gz"
          "$name/faultline" --version
          "$name/faultline" labs
          "$name/faultline" labs --json > labs.json
          small="faultline-design-${name#faultline-}"
          tar --extract --file "$small.tar.gz"
          "$small/faultline-design" --version
          "$small/faultline-design" problems designs
          companion="faultline-companion-${name#faultline-}"
          tar --extract --file "$companion.tar.gz"
          "$companion/faultline-companion" --version
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: labs
          path: labs.json
          if-no-files-found: error
          overwrite: true

  # A deployment replaces the whole site, so the branch gh-pages keeps the older releases.
  keep:
    needs: [test, start, build-other-systems]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          path: pages
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: archives
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: labs
      - name: Put the release beside the older ones
        run: |
          id="${RELEASE#v}"
          mkdir site
          tar --extract --file "faultline-site-$id.tar.gz" --directory site --strip-components 1
          jq --raw-output '.[] | "\(.slug)-\(.version)"' labs.json > site/models.txt
          echo "$GITHUB_SHA" > site/commit.txt

          cd pages
          branch="$(git ls-remote origin refs/heads/gh-pages)"
          if [ -n "$branch" ]; then
            git fetch --depth 1 origin refs/heads/gh-pages
            git switch --create gh-pages FETCH_HEAD
          else
            git switch --orphan gh-pages
          fi
          if cmp --silent ../site/commit.txt "v/$id/commit.txt"; then
            echo "An earlier attempt has kept release $id."
            exit 0
          elif [ -e "v/$id" ]; then
            echo "error: release $id was made from another commit, and a release never changes" >&2
            exit 1
          fi

          # The root is the newest release alone.
          find . -mindepth 1 -maxdepth 1 ! -name v ! -name .git -exec rm -rf {} +
          cp -R ../site/. .
          mkdir -p "v/$id" v/by-model
          cp -R ../site/. "v/$id/"
          # A link names the version of its model: by this the page finds the release.
          while read -r model; do
            echo "$id" > "v/by-model/$model.txt"
          done < models.txt
          git config user.name "github-actions[bot]"
          git config user.email "41898282+github-actions[bot]@users.noreply.github.com"
          git add --all
          git commit --quiet --message "Release $RELEASE"
          git push origin gh-pages

  # A push with the workflow's token starts no Pages build. This job deploys the branch as it
  # stands, so a late re-run loses no newer release.
  deploy:
    needs: keep
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    env:
      # deploy-pages fails when two attempts of a run have left artifacts of the same name.
      ARTIFACT: pages-${{ github.run_attempt }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          ref: gh-pages
          persist-credentials: false
      - uses: actions/upload-pages-artifact@fc324d3547104276b827a68afc52ff2a11cc49c9 # v5.0.0
        with:
          name: ${{ env.ARTIFACT }}
          path: .
          # The host gets every file of the branch. The action still leaves out `.git`.
          include-hidden-files: true
      - id: deploy
        uses: actions/deploy-pages@cd2ce8fcbc39b97be8ca5fce6e763baed58fa128 # v5.0.0
        with:
          artifact_name: ${{ env.ARTIFACT }}

  release:
    needs: deploy
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: archives
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          pattern: programs-*
          path: others
      - name: Add the programs for Windows and macOS
        run: |
          mv others/*/*.tar.gz .
          grep --no-filename --invert-match faultline-site- others/*/SHA256SUMS >> SHA256SUMS
          sha256sum --check --strict SHA256SUMS
      - name: Create the release with the archives and their digests
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release create "$RELEASE" --verify-tag --title "Faultline $RELEASE" ./*.tar.gz SHA256SUMS

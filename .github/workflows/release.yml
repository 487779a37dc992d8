name: release

# CONTRIBUTING.md lists the secrets, under "Releases".
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  verify:
    uses: ./.github/workflows/verify.yml

  publish:
    needs: verify
    runs-on: ubuntu-latest
    environment: release
    timeout-minutes: 40
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # No cache, so that nothing from another run gets into the release.
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Check that the manual is that of this release
        if: ${{ !contains(github.ref_name, '-') }}
        run: |
          if git grep -n -e '^## .*(unreleased)' -e '[0-9]-SNAPSHOT' -- CHANGELOG.md README.md docs; then
            echo "Follow the steps under 'Releases' in CONTRIBUTING.md, and then tag again." >&2
            exit 1
          fi
      - name: Import the key
        env:
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
        run: printenv GPG_PRIVATE_KEY | gpg --batch --import
      - name: Build and sign
        env:
          GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
        run: scripts/release "${GITHUB_REF_NAME#v}"
      - name: Upload to Maven Central
        env:
          CENTRAL_USERNAME: ${{ secrets.CENTRAL_USERNAME }}
          CENTRAL_PASSWORD: ${{ secrets.CENTRAL_PASSWORD }}
        run: |
          version="${GITHUB_REF_NAME#v}"
          token="$(printf '%s:%s' "$CENTRAL_USERNAME" "$CENTRAL_PASSWORD" | base64 -w 0)"
          echo "::add-mask::$token"
          curl --fail-with-body --silent --show-error --header "Authorization: Bearer $token" \
            --form "bundle=@target/release-$version/reactive-raft-$version-bundle.zip" \
            "https://central.sonatype.com/api/v1/publisher/upload?name=reactive-raft-$version&publishingType=USER_MANAGED"
      - name: Draft the release with the programs
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          cd "target/release-${GITHUB_REF_NAME#v}"
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --draft --verify-tag \
            --prerelease=${{ contains(github.ref_name, '-') }} \
            --title "${GITHUB_REF_NAME#v}" --notes "See CHANGELOG.md for what to do when you upgrade." \
            raft.jar raft-server.jar SHA256SUMS SHA256SUMS.asc

# A tag v1.2.3 releases that version everywhere. CONTRIBUTING.md, *Release Foretell*, has the steps before that.
name: release
on:
  push: { tags: ["v*.*.*"] }
permissions: { contents: write, id-token: write, packages: write }
jobs:
  release:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 22, cache: npm }
      - name: The tag is the version of the package
        run: test "v$(node -p 'require("./package.json").version')" = "$GITHUB_REF_NAME"
      - run: npm ci
      - run: npm test
      # Provenance wants to know where the package comes from.
      - run: npm pkg set repository.type=git repository.url="git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm run package
      # `private` in package.json prevents an accidental publish from a workstation.
      - run: npm pkg delete private
      # This workflow is the package's trusted publisher: npm takes its identity, and there is no token to lose.
      - run: npx --yes npm@11 publish --provenance --access public
      - run: npx --no -- vsce publish --packagePath foretell-*.vsix
        env: { VSCE_PAT: "${{ secrets.VSCE_PAT }}" }
      - run: npx --yes ovsx@1.4.0 publish foretell-*.vsix
        env: { OVSX_PAT: "${{ secrets.OVSX_PAT }}" }
      - name: Container image
        env: { GH_TOKEN: "${{ github.token }}" }
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          echo "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker build --tag "$image:${GITHUB_REF_NAME#v}" --tag "$image:latest" .
          docker push --all-tags "$image"
      - name: Release notes are the changes of this version
        env: { GH_TOKEN: "${{ github.token }}" }
        run: |
          awk -v heading="## ${GITHUB_REF_NAME#v}" '/^## / { within = index($0, heading) == 1; next } within' CHANGELOG.md > notes.md
          test -s notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md foretell-*.vsix dist/sbom.cdx.json

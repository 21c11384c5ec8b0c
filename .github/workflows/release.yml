# A tag v1.2.3 releases that version everywhere. docs/recipes.md, *Release Foretell*, has the steps before that.
#
# The GitHub environment `release` needs these secrets:
# - NPM_TOKEN, for the first release only. Afterward, make this workflow the package's trusted publisher and delete it.
# - AZURE_CLIENT_ID and AZURE_TENANT_ID, of a Microsoft Entra ID identity that is a member of the Marketplace publisher
#   and has a federated credential for that environment.
# - OVSX_PAT, for Open VSX.
name: release
on:
  push: { tags: ["v*.*.*"] }
permissions: { contents: write, id-token: write, packages: write }
jobs:
  release:
    runs-on: ubuntu-latest
    # The identity in Microsoft Entra ID trusts this environment, whatever the tag is.
    environment: release
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 22, cache: npm }
      - name: The tag is the version of the package
        run: test "v$(node -p 'require("./package.json").version')" = "$GITHUB_REF_NAME"
      - run: npm ci
      - run: npm run test:all
      # Provenance requires the repository's address.
      - run: npm pkg set repository.type=git repository.url="git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - id: package
        run: npm run package
      # Each of the remaining steps runs even if an earlier one fails.
      - name: npm
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        # npm trusts this workflow only for a package that exists, so the first release needs a token.
        env: { NPM_TOKEN: "${{ secrets.NPM_TOKEN }}" }
        run: |
          # `private` in package.json prevents an accidental publish from a workstation.
          npm pkg delete private
          if [ -n "$NPM_TOKEN" ]; then npm config set "$(npm config get registry | sed 's/^https://'):_authToken" "$NPM_TOKEN"; fi
          npx --yes npm@11 publish --provenance --access public
      - name: Sign in to the Visual Studio Marketplace
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        uses: azure/login@v2
        with:
          client-id: ${{ secrets.AZURE_CLIENT_ID }}
          tenant-id: ${{ secrets.AZURE_TENANT_ID }}
          allow-no-subscriptions: true
      - name: Visual Studio Marketplace
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        run: npx --no -- vsce publish --azure-credential --packagePath foretell-*.vsix
      - name: Open VSX
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        env: { OVSX_PAT: "${{ secrets.OVSX_PAT }}" }
        run: npx --yes ovsx@1.4.0 publish foretell-*.vsix
      - name: Container image
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        env: { GH_TOKEN: "${{ github.token }}" }
        run: |
          image="ghcr.io/${GITHUB_REPOSITORY,,}"
          echo "$GH_TOKEN" | docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin
          docker build --tag "$image:${GITHUB_REF_NAME#v}" --tag "$image:latest" .
          docker push --all-tags "$image"
      - name: GitHub release
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        env: { GH_TOKEN: "${{ github.token }}" }
        run: |
          awk -v heading="## ${GITHUB_REF_NAME#v}" '/^## / { within = index($0, heading) == 1; next } within' CHANGELOG.md > notes.md
          test -s notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "$GITHUB_REF_NAME" --notes-file notes.md foretell-*.vsix dist/sbom.cdx.json

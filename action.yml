name: Foretell
description: Checks the configuration of Cassandra clusters and WireGuard meshes, and shows how a pull request affects running clusters.
branding: { icon: activity, color: purple }

inputs:
  path:
    description: The folder to check.
    default: .
  fail-on:
    description: The lowest severity that fails the job (error, warning, info, hint or never).
    default: error
  version:
    description: Has no effect.
    deprecationMessage: The action builds Foretell from its own checkout. Select the version with the ref in `uses`.
  sarif:
    description: Whether to upload the findings to code scanning. Needs write permission for security-events.
    default: "true"
  comment:
    description: Whether to comment on how a pull request affects running clusters. Needs write permission for pull-requests, and a checkout with fetch-depth 0.
    default: "true"

outputs:
  status:
    description: The exit status of the check. 0 means no findings at or above fail-on, 1 means findings, and 2 means that the check could not run.
    value: ${{ steps.check.outputs.status }}

runs:
  using: composite
  steps:
    - name: Build
      shell: bash
      run: |
        cd "$GITHUB_ACTION_PATH"
        npm ci --include=dev --ignore-scripts --no-audit --no-fund
        npm run build -- cli
        mkdir -p "$RUNNER_TEMP/foretell"
        ln -sf "$PWD/dist/cli.cjs" "$RUNNER_TEMP/foretell/foretell"
        echo "$RUNNER_TEMP/foretell" >> "$GITHUB_PATH"
    - name: Check
      id: check
      shell: bash
      env: { FOLDER: "${{ inputs.path }}", FAIL_ON: "${{ inputs.fail-on }}", SARIF: "${{ inputs.sarif }}" }
      run: |
        status=0
        if [ "$SARIF" = true ]; then
          foretell check --format sarif --output-file foretell.sarif --fail-on "$FAIL_ON" -- "$FOLDER" || status=$?
        else
          foretell check --format github --fail-on "$FAIL_ON" -- "$FOLDER" || status=$?
        fi
        echo "status=$status" >> "$GITHUB_OUTPUT"
        foretell check --format markdown --fail-on never -- "$FOLDER" >> "$GITHUB_STEP_SUMMARY" || true
    - name: Upload to code scanning
      if: inputs.sarif == 'true'
      uses: github/codeql-action/upload-sarif@v4
      with: { sarif_file: foretell.sarif, category: foretell }
    - name: Comment on the pull request
      if: inputs.comment == 'true' && github.event_name == 'pull_request'
      shell: bash
      env:
        FOLDER: ${{ inputs.path }}
        BASE: ${{ github.event.pull_request.base.sha }}
        COMMENTS: repos/${{ github.repository }}/issues/${{ github.event.pull_request.number }}/comments
        COMMENT: repos/${{ github.repository }}/issues/comments
        GH_TOKEN: ${{ github.token }}
      run: |
        mark='<!-- foretell diff -->'
        if git merge-base "$BASE" HEAD >/dev/null 2>&1; then BASE="$BASE..."; fi
        changes=$(foretell diff --base "$BASE" --format markdown --fail-on never -- "$FOLDER")
        before=$(gh api --paginate "$COMMENTS" --jq ".[] | select(.body | startswith(\"$mark\")) | .id" | head -n 1)
        if [ -n "$before" ]; then
          gh api --method PATCH "$COMMENT/$before" --raw-field body="$mark
        ${changes:-This pull request no longer changes the configuration of a cluster.}"
        elif [ -n "$changes" ]; then
          gh api --method POST "$COMMENTS" --raw-field body="$mark
        $changes"
        fi
    - name: Set the exit status
      shell: bash
      env: { STATUS: "${{ steps.check.outputs.status }}" }
      run: exit "$STATUS"

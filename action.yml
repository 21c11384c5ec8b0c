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
    description: Whether to comment on how a pull request affects running clusters. Needs write permission for pull-requests.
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
      id: upload
      if: inputs.sarif == 'true'
      # A private repository may have no code scanning.
      continue-on-error: true
      uses: github/codeql-action/upload-sarif@v4
      with: { sarif_file: foretell.sarif, category: foretell }
    - name: Annotate instead
      if: steps.upload.outcome == 'failure'
      shell: bash
      env: { FOLDER: "${{ inputs.path }}" }
      run: foretell check --format github --fail-on never -- "$FOLDER" || true
    - name: Comment on the pull request
      if: inputs.comment == 'true' && github.event_name == 'pull_request'
      shell: bash
      env:
        FOLDER: ${{ inputs.path }}
        TARGET: ${{ github.event.pull_request.base.sha }}
        API: repos/${{ github.repository }}
        NUMBER: ${{ github.event.pull_request.number }}
        GH_TOKEN: ${{ github.token }}
      run: |
        find_base() {
          # The default checkout is a merge into the target branch. Its first parent is known even without history.
          if [ "$(git rev-parse HEAD)" = "$GITHUB_SHA" ]; then git cat-file commit HEAD | sed -n '2s/^parent //p'
          else git merge-base "$TARGET" HEAD 2>/dev/null || gh api "$API/compare/$TARGET...$(git rev-parse HEAD)" --jq .merge_base_commit.sha
          fi
        }
        compare() {
          base=$(find_base) || return
          git cat-file -e "$base^{commit}" 2>/dev/null ||
            git -c 'credential.helper=!gh auth git-credential' fetch --quiet --no-tags --depth 1 origin "$base" || return
          foretell diff --base "$base" --format markdown --fail-on never -- "$FOLDER"
        }
        post() {
          mark='<!-- foretell diff -->'
          ids=$(gh api --paginate "$API/issues/$NUMBER/comments" --jq ".[] | select(.body | startswith(\"$mark\")) | .id") || return
          body=$(printf '%s\n%s' "$mark" "${changes:-This pull request no longer changes the configuration of a cluster.}")
          if [ -n "$ids" ]; then gh api --silent --method PATCH "$API/issues/comments/${ids%%[!0-9]*}" --raw-field body="$body"
          elif [ -n "$changes" ]; then gh api --silent --method POST "$API/issues/$NUMBER/comments" --raw-field body="$body"
          fi
        }
        if ! changes=$(compare); then
          failure='Foretell could not review all of this pull request. The job log has the reason.'
          echo "::warning::$failure"
          changes=$(printf '%s\n\n%s' "$failure" "$changes")
        fi
        printf '\n%s\n' "$changes" >> "$GITHUB_STEP_SUMMARY"
        post || echo '::warning::Foretell could not comment, which is normal for a pull request from a fork. The review is in the job summary.'
    - name: Set the exit status
      shell: bash
      env: { STATUS: "${{ steps.check.outputs.status }}" }
      run: exit "$STATUS"

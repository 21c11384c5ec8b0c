# A GitLab CI/CD component. docs/ci.md describes it.
#   include:
#     - component: $CI_SERVER_FQDN/GROUP/foretell/foretell@REF
#       inputs: { project: GROUP/foretell, version: REF }
spec:
  inputs:
    project: { description: The path of the Foretell project on this GitLab instance }
    version: { default: HEAD, description: "The branch, tag or commit of that project to build" }
    path: { default: ., description: The folder to check }
    fail-on: { default: error, options: [error, warning, info, hint, never] }
    stage: { default: test }
---
foretell:
  stage: $[[ inputs.stage ]]
  image: node:22
  # Inputs reach the script as variables, so that the shell never interprets them.
  variables:
    FORETELL_PROJECT: $[[ inputs.project ]]
    FORETELL_VERSION: $[[ inputs.version ]]
    FORETELL_PATH: $[[ inputs.path ]]
    FORETELL_FAIL_ON: $[[ inputs.fail-on ]]
  script:
    # The build is outside the project's folder, where Foretell's own samples would be checked too.
    - source_dir=$(mktemp -d)
    - git -C "$source_dir" init --quiet
    - git -C "$source_dir" fetch --quiet --depth 1 "$CI_SERVER_PROTOCOL://gitlab-ci-token:$CI_JOB_TOKEN@$CI_SERVER_FQDN/$FORETELL_PROJECT.git" "$FORETELL_VERSION"
    - git -C "$source_dir" checkout --quiet FETCH_HEAD
    - (cd "$source_dir" && npm ci --include=dev --ignore-scripts --no-audit --no-fund && npm run build -- cli)
    - node "$source_dir/dist/cli.cjs" check --format gitlab --output-file foretell-quality.json --fail-on "$FORETELL_FAIL_ON" -- "$FORETELL_PATH"
  artifacts:
    when: always
    reports: { codequality: foretell-quality.json }

# Each sample, fixture and generated folder is a workspace of its own, and the code only quotes configuration.
exclude:
  - samples/*
  - test/conformance/*
  - test/e2e/workspace
  - test/scenarios/cases/*/*
  - test/support/fixtures/*/*
  - test/unit/deployments/cases/*/*
  - .cache/bench/*
  - .cache/corpus/*
  - .cache/e2e/workspaces/*
  - .cache/lab/*/*
  - "**/*.ts"
  - client
  - docs
  - server
  - site
  - tasks
  - templates

# Each sample and fixture is a workspace of its own, and the code only quotes configuration.
exclude:
  - samples/*
  - test/conformance/*
  - test/e2e/workspace
  - test/scenarios/cases/*/*
  - test/support/fixtures/*/*
  - test/unit/deployments/cases/*/*
  - .cache/*
  - "**/*.ts"
  - client
  - docs
  - server
  - site
  - tasks
  - templates

name: Missed problem
description: Foretell did not report a real problem, or predicted that a failing request would succeed.
labels: [missed]
body:
  - type: textarea
    id: files
    attributes:
      label: The smallest files that reproduce it, with their paths
      description: Replace keys and passwords before you paste any file.
    validations:
      required: true
  - type: textarea
    id: happened
    attributes:
      label: What happened
      description: The error from Cassandra, wg or the client, or the effect that you observed.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Versions
      description: The output of `foretell --version`, and your version of Cassandra or wireguard-tools.

# Both hooks read the whole repository instead of the staged files, because any file can change a node:
# an edit of group_vars causes a finding in a template. docs/ci.md describes them.
- id: foretell
  name: Cassandra and WireGuard configuration
  description: Reports errors and warnings in the configuration of clusters and meshes.
  language: node
  entry: foretell check --fail-on warning --allow-empty
  pass_filenames: false
  always_run: true
- id: foretell-diff
  name: Effect on running Cassandra clusters
  description: Reports the errors and warnings that a commit adds, such as a node that will not start.
  language: node
  entry: foretell diff --base HEAD --fail-on warning
  pass_filenames: false
  always_run: true

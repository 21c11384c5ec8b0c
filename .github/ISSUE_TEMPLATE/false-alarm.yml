name: False alarm
description: Foretell reports a problem in a configuration that is correct.
labels: [false alarm]
body:
  - type: markdown
    attributes:
      value: |
        Replace keys and passwords before you paste any file. Dummy values of the same length reproduce the finding.
  - type: input
    id: rule
    attributes:
      label: Rule
      description: The rule id that the finding shows.
      placeholder: seeds/too-few
    validations:
      required: true
  - type: textarea
    id: files
    attributes:
      label: The smallest files that reproduce it, with their paths
      description: Paths matter, because Foretell uses folder names to group files into nodes.
      placeholder: |
        hosts/db1/cassandra.yaml
        …
    validations:
      required: true
  - type: textarea
    id: truth
    attributes:
      label: Actual behavior
      description: What Cassandra, wg or Java does with these files.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Versions
      description: The output of `foretell --version`, and your version of Cassandra or wireguard-tools.

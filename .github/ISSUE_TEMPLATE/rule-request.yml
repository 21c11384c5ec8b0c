name: Rule request
description: Suggest a configuration mistake that Foretell should detect.
labels: [rule]
body:
  - type: textarea
    id: mistake
    attributes:
      label: Example
      description: The files with the mistake, and the corrected version.
    validations:
      required: true
  - type: textarea
    id: effect
    attributes:
      label: Effect
      description: For example, the node will not start, or requests will fail while one node is down.
    validations:
      required: true
  - type: textarea
    id: source
    attributes:
      label: Source
      description: Every rule needs one, such as a class in Cassandra, a page of its documentation or a measurement.
    validations:
      required: true

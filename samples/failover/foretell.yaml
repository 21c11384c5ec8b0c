# The applications under apps/ use datacenter us-east and fail over to us-west. Foretell reads that from their own files.
cassandra: "5.0"
assertions:
  - orders survives any 1 datacenter

# One tunnel is configured on one side only, and one peer's AllowedIPs include another peer's address.
cassandra: "5.0"
suppress:
  - { rule: security/committed-key, reason: the keys in this sample protect nothing }

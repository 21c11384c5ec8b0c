cassandra: "5.0"
network:
  underlayMtu: 1492        # datacenter plant connects over PPPoE
suppress:
  - { rule: security/committed-key, reason: the keys in this sample protect nothing }

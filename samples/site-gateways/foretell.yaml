# Three sites, each behind one WireGuard gateway. The gateway of east lacks the subnet of west.
cassandra: "5.0"
network:
  underlayMtu: 1500

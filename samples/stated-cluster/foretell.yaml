datacenters:
  london: { nodes: 6, racks: 3 }
  dublin: { nodes: 4, racks: 2 }
authentication: false
assertions:
  - shop survives any 1 node

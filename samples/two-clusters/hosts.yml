# Two clusters, whose datacenters have the same two names.
cassandra:
  vars:
    cassandra_version: 5.0.9
  children:
    billing:
      vars: { cluster: billing, seeds: "10.1.1.11,10.1.1.12,10.2.1.11,10.2.1.12" }
      hosts:
        billing-ams1: { ansible_host: 10.1.1.11, dc: amsterdam, rack: r1 }
        billing-ams2: { ansible_host: 10.1.1.12, dc: amsterdam, rack: r2 }
        billing-ams3: { ansible_host: 10.1.1.13, dc: amsterdam, rack: r3 }
        billing-fra1: { ansible_host: 10.2.1.11, dc: frankfurt, rack: r1 }
        billing-fra2: { ansible_host: 10.2.1.12, dc: frankfurt, rack: r2 }
        billing-fra3: { ansible_host: 10.2.1.13, dc: frankfurt, rack: r3 }
    search:
      vars: { cluster: search, seeds: "10.1.2.11,10.1.2.12,10.2.2.11,10.2.2.12" }
      hosts:
        search-ams1: { ansible_host: 10.1.2.11, dc: amsterdam, rack: r1 }
        search-ams2: { ansible_host: 10.1.2.12, dc: amsterdam, rack: r2 }
        search-ams3: { ansible_host: 10.1.2.13, dc: amsterdam, rack: r3 }
        search-fra1: { ansible_host: 10.2.2.11, dc: frankfurt, rack: r1 }
        search-fra2: { ansible_host: 10.2.2.12, dc: frankfurt, rack: r2 }
        search-fra3: { ansible_host: 10.2.2.13, dc: frankfurt, rack: r3 }

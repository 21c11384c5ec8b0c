- hosts: cassandra
  tasks:
    - name: Configure Cassandra
      ansible.builtin.template:
        src: "templates/{{ item }}.j2"
        dest: "/etc/cassandra/{{ item }}"
      loop: [cassandra.yaml, cassandra-rackdc.properties]
    - name: Remove the topology file that the package installs
      ansible.builtin.file:
        path: /etc/cassandra/cassandra-topology.properties
        state: absent

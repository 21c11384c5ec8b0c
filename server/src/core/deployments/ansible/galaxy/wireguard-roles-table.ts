/** How the most used WireGuard roles turn their variables into a wg-quick file. */
import type { RoleDefinition } from './role-definition.ts'

/** Writes a line for a variable if it is defined. */
const optionalLine = (key: string, variable: string): string =>
  `{% if ${variable} is defined %}\n${key} = {{ ${variable} }}\n{% endif %}`

/** Writes a line for each item of a list. */
const repeatedLine = (key: string, variable: string): string =>
  `{% for entry in ${variable} | default([]) %}\n${key} = {{ entry }}\n{% endfor %}`

/** Writes each key from the variable `wireguard_KEY`. */
const linesForKeys = (keys: readonly string[], createLine: typeof optionalLine): string =>
  keys.map(key => createLine(key, `wireguard_${key.toLowerCase()}`)).join('\n')

/**
 * Describes versions 10 to 18.3. Since 17.1, a host without an endpoint has no fixed port, and two such hosts are not
 * peers. Since 18.2, two spokes are not peers.
 */
const githubixx: RoleDefinition = {
  pattern: /githubixx[./]ansible[_-]role[_-]wireguard/,
  minVersion: '10.0.0',
  prefix: 'wireguard_',
  defaults: `
wireguard_port: "51820"
wireguard_interface: wg0
wireguard_conf_filename: "{{ wireguard_interface }}.conf"
wireguard_remote_directory: /etc/wireguard
wireguard_as_spoke: false`,
  tasks: `
- { command: wg pubkey, register: wireguard__fact_public_key }
- template: { src: wg.conf, dest: "/etc/wireguard/{{ wireguard_conf_filename }}" }`,
  templates: {
    'wg.conf': `[Interface]
{% set connects_all = pinned_role_version is version('17.1', '<') %}
{% set listens = connects_all or wireguard_endpoint | default('') != '' %}
{% set is_spoke = wireguard_as_spoke == true and pinned_role_version is version('18.2', '>=') %}
{% if wireguard_addresses is not defined or wireguard_address is defined %}
Address = {{ wireguard_address }}
{% endif %}
${repeatedLine('Address', 'wireguard_addresses')}
PrivateKey = {{ wireguard_private_key }}
{% if listens %}
ListenPort = {{ wireguard_port }}
{% endif %}
${linesForKeys(['DNS', 'FwMark', 'MTU', 'Table'], optionalLine)}
${linesForKeys(['PreUp', 'PostUp', 'PreDown', 'PostDown'], repeatedLine)}
${optionalLine('SaveConfig', 'wireguard_save_config')}
{% for name in ansible_play_hosts if name != inventory_hostname %}
{% set peer = hostvars[name] %}
{% set has_endpoint = peer.wireguard_endpoint | default('') != '' %}
{% if (listens or has_endpoint) and not (is_spoke and peer.wireguard_as_spoke | default(false) == true) %}
[Peer]
PublicKey = {{ peer.wireguard__fact_public_key }}
{% if peer.wireguard_allowed_ips is defined %}
AllowedIPs = {{ peer.wireguard_allowed_ips }}
{% else %}
{% if wireguard_address is defined %}
AllowedIPs = {{ peer.wireguard_address.split('/')[0] }}/32
{% endif %}
{% for address in (peer.wireguard_addresses if wireguard_addresses is defined else []) %}
AllowedIPs = {{ address.split('/')[0] }}/{{ 128 if ':' in address else 32 }}
{% endfor %}
{% endif %}
{% if connects_all or has_endpoint %}
${optionalLine('PersistentKeepalive', 'peer.wireguard_persistent_keepalive')}
{% endif %}
{% if wireguard_dc is defined and peer.wireguard_dc is defined and wireguard_dc.name != peer.wireguard_dc.name %}
Endpoint = {{ peer.wireguard_dc.endpoint }}:{{ peer.wireguard_dc.port }}
{% elif has_endpoint or peer.wireguard_port is defined or peer.wireguard_endpoint is not defined %}
Endpoint = {{ peer.wireguard_endpoint if has_endpoint else name }}:{{ peer.wireguard_port | default(wireguard_port) }}
{% endif %}
{% endif %}
{% endfor %}
{% for name, peer in (wireguard_unmanaged_peers | default({})).items() %}
[Peer]
# Name = {{ name }}
PublicKey = {{ peer.public_key }}
${optionalLine('PresharedKey', 'peer.preshared_key')}
${optionalLine('AllowedIPs', 'peer.allowed_ips')}
${optionalLine('Endpoint', 'peer.endpoint')}
${optionalLine('PersistentKeepalive', 'peer.persistent_keepalive')}
{% endfor %}
`,
  },
  inertPattern:
    /^(?:conf_|service_|ubuntu_|centos|rockylinux|interface_restart|flush_handlers|update_cache|install_kernel_module)/,
  unsupported: ['wireguard_ubuntu_use_netplan'],
}

const mawalu: RoleDefinition = {
  pattern: /mawalu[./]wireguard[_-]private[_-]networking/,
  prefix: 'wireguard_',
  defaults: `
wireguard_port: "5888"
wireguard_path: /etc/wireguard
wireguard_network_name: private
wireguard_additional_peers: false
wireguard_post_up: false
wireguard_post_down: false
client_vpn_ip: ""
client_wireguard_dns: false`,
  tasks: `
- { command: wg pubkey, register: public }
- template: { src: wg.conf, dest: "/etc/wireguard/{{ wireguard_network_name }}.conf" }`,
  templates: {
    'wg.conf': `[Interface]
Address = {{ vpn_ip }}
PrivateKey = {{ public }}
ListenPort = {{ wireguard_port }}
{% set options = {'PostUp': wireguard_post_up, 'PostDown': wireguard_post_down, 'DNS': client_wireguard_dns} %}
{% for key, value in options.items() if value %}
{{ key }} = {{ value }}
{% endfor %}
${optionalLine('MTU', 'wireguard_mtu')}
{% for name in play_hosts if name != inventory_hostname %}
{% set peer = hostvars[name] %}
[Peer]
PublicKey = {{ peer.public }}
AllowedIPs = {{ peer.vpn_ip }}
Endpoint = {{ peer.public_addr | default(peer.ansible_host) | default(name) }}:{{ wireguard_port }}
{% endfor %}
{% if client_vpn_ip %}
[Peer]
# Name = client
PublicKey = {{ public }}
AllowedIPs = {{ client_vpn_ip }}
{% endif %}
{% for peer in wireguard_additional_peers or [] %}
[Peer]
PublicKey = {{ peer.key }}
AllowedIPs = {{ peer.ip }}
${optionalLine('Endpoint', 'peer.endpoint')}
${optionalLine('PersistentKeepalive', 'peer.keepalive')}
{% endfor %}
`,
  },
  inertPattern: /^sources_path$/,
}

export const wireGuardRoles: readonly RoleDefinition[] = [githubixx, mawalu]

/** The errors of wg and wg-quick, and of the commands that wg-quick runs. */

import { nameCommand } from '../../../format/commands.ts'
import { bySurface, capitalizeText, text } from '../../../format/text.ts'
import { cause, type KnownError } from '../known-error.ts'

const noModule = cause(
  'The running kernel has no WireGuard module, as before Linux 5.6 or after an update without a reboot.',
  'Run `modprobe wireguard` on the host. If that fails, reboot into the installed kernel, or install the module.',
)

/** Shows that an error of the system comes from WireGuard's tools. wg-quick prints each command that it runs. */
const tools = ['wg', 'wg0', 'wg1', 'wireguard', 'Configuration parsing error', 'ip link delete dev']
const wgQuickKeys = ['Address', 'DNS', 'MTU', 'Table', 'PreUp', 'PostUp', 'PreDown', 'PostDown', 'SaveConfig']
const amneziaKeys = ['Jc', 'Jmin', 'Jmax', 'S1', 'S2', 'H1', 'H2', 'H3', 'H4']

export const wireGuardErrors: readonly KnownError[] = [
  {
    kind: 'wireguard',
    messages: wgQuickKeys.map(key => `Line unrecognized: \`${key}=`),
    meaning: '`wg` rejected a key that only wg-quick understands, and only in `[Interface]`.',
    causes: [
      {
        ...cause('A file for wg-quick was given to `wg setconf` or `wg syncconf`.', 'Start it with `wg-quick up`.'),
        reloadsTunnel: true,
      },
      cause('The line is below a `[Peer]` heading.', 'Move it into `[Interface]`.', 'wireguard/refused-line'),
    ],
  },
  {
    kind: 'wireguard',
    messages: amneziaKeys.map(key => `Line unrecognized: \`${key}=`),
    meaning: '`wg` rejected a key of AmneziaWG.',
    causes: [
      cause(
        'The file was made for AmneziaWG.',
        'Use `awg-quick`, or ask for a file for plain WireGuard.',
        'wireguard/other-implementation',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['Line unrecognized'],
    meaning: '`wg` rejected a line of the file.',
    causes: [
      cause(
        'The key is misspelled, has no value, or is outside its section.',
        'Correct the quoted line, which `wg` prints without its spaces.',
        'wireguard/refused-line',
        'wireguard/unfilled-values',
      ),
      cause(
        'The file is UTF-16, or has a byte order mark or other invisible characters.',
        'Save it as plain UTF-8.',
        'syntax/unsupported-encoding',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['Key is not the correct length or format', 'Trailing characters found after key'],
    meaning: 'A key is not 44 characters of base64.',
    causes: [
      cause(
        'It is a placeholder or a file name, or lost a character such as the final `=`.',
        'Paste the whole output of `wg genkey` or `wg pubkey`.',
        'wireguard/refused-value',
        'wireguard/unfilled-values',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      'Unable to parse IP address',
      'AllowedIP is not in the correct format',
      'Unable to find port of endpoint',
      'Unable to find matching brace of endpoint',
      'Servname not supported for ai_socktype',
      'A peer is missing a public key',
      'is neither 0/off nor',
    ],
    meaning: '`wg` rejected a value of the file.',
    causes: [
      cause(
        'The value is incomplete or malformed.',
        text`${capitalizeText(nameCommand('check'))} shows the line. Separate ranges by commas, and write an endpoint as \`host:port\`.`,
        'wireguard/refused-value',
        'wireguard/refused-line',
        'wireguard/unfilled-values',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      'Name or service not known',
      'Name does not resolve',
      'Temporary failure in name resolution',
      'No address associated with hostname',
      'Try again',
    ].flatMap(reason => [`${reason} … Configuration parsing error`, `${reason} … Trying again in`]),
    meaning: '`wg` cannot resolve the host name of an `Endpoint`.',
    causes: [
      cause(
        'DNS does not work yet, or works only through the tunnel.',
        'Try `getent hosts NAME` with the tunnel down. Start the tunnel after the network, or use an IP address.',
        'wireguard/named-endpoint',
      ),
      cause('The name is wrong.', 'Write it as `host:port`, without a scheme.', 'wireguard/refused-value'),
    ],
  },
  {
    kind: 'wireguard',
    precedence: 'wrapper',
    messages: ['Configuration parsing error'],
    meaning: '`wg` rejected the file.',
    causes: [
      cause(
        'The line before this message has the reason.',
        bySurface(
          text`Run ${nameCommand('check')} on the file.`,
          text`Open the file, and see ${nameCommand('check')}.`,
        ),
        'wireguard/refused-line',
        'wireguard/refused-value',
      ),
    ],
  },
  {
    kind: 'wireguard',
    // wg-quick also prints these beside a later or more specific error.
    precedence: 'broad',
    messages: [
      'Unable to access interface: Protocol not supported',
      'Unable to modify interface: Protocol not supported',
      'type wireguard … Operation not supported',
      'Error: Unknown device type',
      'Module wireguard not found',
    ],
    meaning: 'The kernel cannot create a WireGuard interface.',
    causes: [noModule],
  },
  {
    kind: 'wireguard',
    precedence: 'broad',
    messages: ['RTNETLINK answers: Operation not supported', 'RTNETLINK answers: Not supported'],
    meaning: 'The kernel lacks a feature that the command needs.',
    causes: [
      noModule,
      cause(
        'It has no policy routing or no IPv6, which a default route needs.',
        'Look at the command before the message, and list narrower `AllowedIPs`.',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      'RTNETLINK answers: Operation not permitted',
      'Unable to access interface: Operation not permitted',
      'Unable to modify interface: Operation not permitted',
    ],
    meaning: 'The process may not configure the network.',
    causes: [cause('It is not root, or its container lacks `NET_ADMIN`.', 'Use sudo, or add that capability.')],
  },
  {
    kind: 'wireguard',
    messages: ['RTNETLINK answers: Permission denied', 'IPv6 is disabled on'],
    meaning: 'The kernel refused an address or a route.',
    causes: [
      cause(
        'The file has IPv6 addresses, and IPv6 is disabled.',
        'Remove them, or set `net.ipv6.conf.all.disable_ipv6` and `net.ipv6.conf.default.disable_ipv6` to 0.',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['RTNETLINK answers: File exists'],
    meaning: 'A route or an address that was to be added already exists.',
    causes: [
      cause(
        'A range in `AllowedIPs` is already routed through another interface, such as the LAN.',
        'Compare it with `ip route`, and remove or narrow it.',
        'mesh/two-interfaces-one-prefix',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      'RTNETLINK answers: Address already in use',
      'RTNETLINK answers: Address in use',
      'Unable to modify interface: Address already in use',
    ],
    meaning: 'The UDP port of the interface is taken.',
    causes: [
      cause(
        'Another interface or program has the same `ListenPort`.',
        'Find it with `wg show all listen-port` or `ss -lunp`.',
        'mesh/two-interfaces-one-port',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['wg-quick: * already exists', 'wg-quick: *-* already exists'],
    meaning: 'An interface with this name is already there.',
    causes: [
      cause(
        'It was started by hand, or by another service.',
        'Run `wg-quick down` and start it once. That interrupts the tunnel, so do not do it over the tunnel.',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      'is not a WireGuard interface',
      'Unable to access interface: No such device',
      'Unable to modify interface: No such device',
    ],
    meaning: 'No WireGuard interface with this name is up.',
    causes: [
      cause(
        'It was never started, or its start failed.',
        'Check `wg show interfaces`, and read the output of `wg-quick up`.',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['The config file must be a valid interface name', 'wg-quick: … conf does not exist'],
    meaning: 'wg-quick finds no usable file under this name.',
    causes: [
      cause(
        'The file is elsewhere, or its name is no interface name.',
        'Save it as /etc/wireguard/NAME.conf, with a name of at most 15 letters, digits or hyphens.',
        'wireguard/refused-value',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: ['resolvconf: command not found'],
    meaning: 'wg-quick stopped, because it needs resolvconf to apply `DNS`.',
    causes: [
      cause('resolvconf is not installed.', 'Install it, or remove the `DNS` line.', 'wireguard/needs-resolvconf'),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      'resolvconf: signature mismatch',
      'Failed to set DNS configuration',
      'could not detect a useable init system',
    ],
    meaning: 'wg-quick stopped, because resolvconf could not apply `DNS`.',
    causes: [
      cause(
        'This resolvconf does not fit the program that manages /etc/resolv.conf.',
        'Enable systemd-resolved, or run `resolvconf -u` for openresolv, or remove the `DNS` line.',
      ),
    ],
  },
  {
    kind: 'wireguard',
    precedence: 'broad',
    messages: ['wg-quick … status=127', 'wg-quick … command not found'],
    meaning: 'wg-quick stopped, because a command that it runs is not installed.',
    causes: [
      cause(
        'iptables, resolvconf or a command of a hook is missing.',
        'Install the one that the output or the journal of the unit names.',
        'wireguard/needs-resolvconf',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      "can't initialize * table",
      'unable to initialize table',
      'Could not fetch rule set generation id',
      "Couldn't load match",
      'revision 0 not supported, missing kernel module',
    ],
    within: tools,
    meaning: 'iptables failed in wg-quick or in one of its hooks.',
    causes: [
      cause(
        "The host's kernel lacks the module, or has nftables where the image uses legacy iptables.",
        'Load the module on the host, such as `iptable_nat` or `iptable_raw`, or use the same variant of iptables as the host.',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      'sysctl: … src_valid_mark … Read-only file system',
      'sysctl: permission denied on key net.ipv4.conf.all.src_valid_mark',
    ],
    precedence: 'outer',
    meaning: 'wg-quick must set `src_valid_mark` for a default route, and the container may not.',
    causes: [
      cause(
        '`AllowedIPs` has 0.0.0.0/0 in an unprivileged container.',
        "Set `net.ipv4.conf.all.src_valid_mark=1` in the container's `sysctls`. An old wg-quick still tries, and needs an update.",
        'wireguard/default-route',
      ),
    ],
  },
  {
    kind: 'wireguard',
    precedence: 'notice',
    messages: ['is world accessible'],
    meaning: 'Every user of the host can read the private key. The tunnel still starts.',
    causes: [cause('The file has the default permissions.', 'Run `chmod 600` on it.')],
  },
  {
    kind: 'wireguard',
    messages: ['dev/net/tun does not exist', 'Failed to create TUN device'],
    meaning: 'wireguard-go cannot create its interface.',
    causes: [cause('The container lacks /dev/net/tun or `NET_ADMIN`.', 'Pass it the device and that capability.')],
  },
  {
    kind: 'wireguard',
    messages: ['Error: ipv4: Address already assigned', 'Error: ipv6: address already assigned'],
    meaning: 'The interface already has this address.',
    causes: [
      cause('`Address` lists it twice, or a hook adds it again.', 'Remove one of them.', 'wireguard/refused-value'),
    ],
  },
  {
    kind: 'wireguard',
    precedence: 'wrapper',
    messages: [
      'wg setconf … ip link delete dev',
      'Failed to start WireGuard via wg-quick',
      'Job for wg-quick … failed',
      'wg-quick … Failed with result',
    ],
    meaning: 'wg-quick undid its start, because one of its commands failed.',
    causes: [
      cause(
        'The reason is the line before `ip link delete`.',
        'Run `wg-quick up` by hand, or read `journalctl -u wg-quick@NAME`.',
      ),
    ],
  },
  {
    kind: 'wireguard',
    messages: [
      'could not insert * Required key not available',
      'could not insert wireguard: Key was rejected by service',
    ],
    meaning: 'The kernel refuses to load a module that is not signed.',
    causes: [
      cause(
        'Secure Boot is on, and the module was built on this host.',
        'Sign it, or use Linux 5.6 or later, which includes WireGuard.',
      ),
    ],
  },
]

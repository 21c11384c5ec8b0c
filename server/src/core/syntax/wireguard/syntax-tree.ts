/**
 * Types for a parsed WireGuard configuration file, as wg-quick and wg interpret it. Secret keys never leave the parser:
 * only their spans are stored.
 */

import type { IpAddress, IpPrefix } from '../../ip/ip-network.ts'
import type { Fact } from '../../source/fact.ts'
import type { NotAnalyzed } from '../../source/not-analyzed.ts'
import type { SourceFile } from '../../source/source-file.ts'
import type { Located, Span } from '../../source/span.ts'
import type { MergeConflict } from '../merge-conflict.ts'

/** The keys that wg reads. */
export type WgSettingName =
  | 'PrivateKey'
  | 'ListenPort'
  | 'FwMark'
  | 'PublicKey'
  | 'PresharedKey'
  | 'AllowedIPs'
  | 'Endpoint'
  | 'PersistentKeepalive'
/** The keys that wg-quick removes from [Interface] before it passes the rest to wg. */
export type WgQuickKey =
  'Address' | 'DNS' | 'MTU' | 'Table' | 'PreUp' | 'PostUp' | 'PreDown' | 'PostDown' | 'SaveConfig'
export type WireGuardSettingName = WgSettingName | WgQuickKey

/** The section that contains a line, as wg sees it. */
export type WireGuardSection = 'none' | 'interface' | 'peer' | 'other'

/** A line that sets a known key, whether or not its value is valid. */
export interface WireGuardSetting {
  readonly key: WireGuardSettingName
  readonly section: WireGuardSection
  readonly keySpan: Span
  /** An empty span after the equals sign if there is no value. */
  readonly valueSpan: Span
  /** From the key to the end of the value, without indentation or comment. */
  readonly lineSpan: Span
  /**
   * The value as the tool reads it: wg removes all whitespace, and wg-quick trims it. Always empty for PrivateKey and
   * PresharedKey.
   */
  readonly value: string
  /** The line has no value. Unlike `value`, this is also reliable for secrets. */
  readonly empty: boolean
  /** The value contains a placeholder. */
  readonly placeholder: boolean
  /** The placeholder is only a word in place of a key, such as `REDACTED`. */
  readonly withheld: boolean
}

/** A network prefix in the file: the address as written, including host bits, and the prefix length. */
export interface WireGuardPrefix extends IpAddress {
  readonly length: number
  /** The source text, without whitespace. */
  readonly text: string
  /** The prefix length is explicit. Without one, wg uses /32 or /128. */
  readonly hasLength: boolean
  /** A leading `+` or `-`, which wireguard-tools accepts since 1.0.20250521. */
  readonly sign: '+' | '-' | undefined
  readonly span: Span
}

export interface WireGuardEndpoint {
  /** The host as written, without brackets. */
  readonly host: string
  /** The IP address that wg parses, or undefined for a host name. */
  readonly address: IpAddress | undefined
  /**
   * The form of the host. `short-ipv4` is an inet_aton form such as `192.0.2`, `010` or `0x7f.1`. `any` is `*`, which
   * resolves to the loopback address.
   */
  readonly form: 'ipv4' | 'short-ipv4' | 'ipv6' | 'bare-ipv6' | 'name' | 'any'
  /** The port that wg uses, truncated to 16 bits. */
  readonly port: number
  readonly portText: string
  readonly portKind: 'number' | 'service' | 'any'
  readonly span: Span
  readonly hostSpan: Span
  readonly portSpan: Span
}

/** The location of a secret key, whose text is not copied out of the file. */
export interface WireGuardSecretLocation {
  readonly span: Span
  /** The key is all zeros, which wg treats as no key. */
  readonly isZero: boolean
}

export interface WireGuardPeer {
  /** The `[Peer]` header. */
  readonly header: Span
  /** From the header to the end of the peer's last line. */
  readonly block: Span
  /** The key in base64. If it is set more than once, the last value wins. */
  readonly publicKey: Fact<string>
  readonly publicKeySpan: Span | undefined
  readonly presharedKey: Fact<WireGuardSecretLocation>
  /** The entries that wg can parse, in order. */
  readonly allowedIps: readonly WireGuardPrefix[]
  /**
   * AllowedIPs contains a placeholder or an invalid entry, so an address that no listed prefix covers may still be
   * allowed.
   */
  readonly allowedIpsUnknown: boolean
  readonly endpoint: Fact<WireGuardEndpoint>
  /** The interval in seconds, or 0 for off. */
  readonly keepalive: Fact<number>
  /** The name from a comment above the header, on its line or directly below it. */
  readonly name: string | undefined
  readonly settings: readonly WireGuardSetting[]
}

export interface WireGuardHook {
  readonly key: 'PreUp' | 'PostUp' | 'PreDown' | 'PostDown'
  /** The command as wireguard-tools before 1.0.20260223 runs it, truncated at the first `#`. */
  readonly command: string
  /** The command as newer versions run it. */
  readonly fullCommand: string
  readonly setting: WireGuardSetting
}

/** All [Interface] sections of a file, merged as the tools merge them. */
export interface WireGuardInterface {
  /** The section headers, in order. Later sections are merged into the first. */
  readonly headers: readonly Span[]
  /** The end of the first section's last line, where a new line is inserted. */
  readonly insertAt: Span
  readonly privateKey: Fact<WireGuardSecretLocation>
  /** The port that wg uses, truncated to 16 bits. 0 means a random port. */
  readonly listenPort: Fact<number>
  readonly fwMark: Fact<number>
  /** The addresses with their prefix lengths, as ip(8) parses them. */
  readonly addresses: readonly WireGuardPrefix[]
  /** Address contains a placeholder or an invalid entry. */
  readonly addressesUnknown: boolean
  /** The entries that ip(8) rejects when the interface comes up. */
  readonly invalidAddresses: readonly { readonly text: string; readonly span: Span }[]
  readonly dns: readonly { readonly value: string; readonly isAddress: boolean; readonly span: Span }[]
  /** Absent if not set or empty. Unknown if the value is a placeholder or not a number. */
  readonly mtu: Fact<number>
  /** `off`, `auto`, a number or a name. Absent if not set or empty. */
  readonly table: Fact<string>
  readonly saveConfig: Fact<boolean>
  readonly hooks: readonly WireGuardHook[]
  readonly settings: readonly WireGuardSetting[]
}

/** The reason why wg or wg-quick rejects a line or value. The rules provide the explanation and the fix. */
export type WireGuardErrorKind =
  | 'unknown-section'
  | 'no-section'
  | 'unknown-key'
  | 'other-section'
  | 'spaced-section'
  | 'spaced-key'
  | 'no-equals'
  | 'empty-value'
  | 'wrong-comment'
  | 'invisible-character'
  | 'peer-without-public-key'
  | 'key-format'
  | 'listen-port'
  | 'fwmark'
  | 'keepalive'
  | 'endpoint-without-port'
  | 'endpoint-without-bracket'
  | 'endpoint-host'
  | 'endpoint-port'
  | 'allowed-address'
  | 'allowed-length'
  | 'allowed-sign'
  | 'save-config'
  | 'merge-conflict'

export interface WireGuardError {
  readonly kind: WireGuardErrorKind
  readonly span: Span
  /** The tool that reports the error: `wg-quick strip` for an invalid SaveConfig, and `wg setconf` otherwise. */
  readonly tool: 'wg-quick' | 'wg'
  /** The line's key as the tools read it, or else its section header or first word. Never a secret. */
  readonly word: string
  /** The value as the tool reads it. Omitted for secrets. */
  readonly value?: string
  /** The first version of wireguard-tools that accepts the line. */
  readonly acceptedFrom?: string
}

/** A warning that does not stop wg. Currently only for host bits in AllowedIPs. */
export interface WireGuardWarning {
  readonly kind: 'host-bits'
  readonly prefix: WireGuardPrefix
}

export type NetworkTool = 'systemd-networkd' | 'netplan'

/** Something that systemd-networkd ignores or netplan rejects. The rules provide the explanation. */
export interface ManagedIssue {
  readonly kind:
    | 'header'
    | 'section'
    | 'line'
    | 'key'
    | 'value'
    | 'comment'
    | 'no-public-key'
    | 'no-port'
    | 'no-length'
    | 'not-a-list'
    | 'incomplete-route'
    | 'mixed-families'
  readonly span: Span
  /** What has no effect as a result. Only netplan discards the whole `configuration` of a host. */
  readonly ignores: 'entry' | 'line' | 'section' | 'peer' | 'file' | 'interface' | 'configuration'
  /** The key or section as written, if it resembles a known one. Never a value. */
  readonly word: string
  readonly suggestion?: string
}

/** The facts about an interface that systemd-networkd or netplan manages, beyond those that wg-quick has too. */
export interface ManagedInterface {
  readonly tool: NetworkTool
  readonly name: string
  /** The main file, followed by drop-ins and the .network file. Spans of the interface may be in any of them. */
  readonly files: readonly SourceFile[]
  /** Another interface in the folder has the same name, so the folder holds the files of several hosts. */
  readonly hasNamesakes: boolean
  /** The routes into the interface in the main table, other than those to the networks of its addresses. */
  readonly routes: readonly Located<IpPrefix>[]
  readonly hasUnknownRoutes: boolean
  /** Where routes can be added. For netplan, with the indentation and whether the key `routes` is missing. */
  readonly routeInsertion: { readonly span: Span; readonly indent?: string; readonly needsKey?: boolean } | undefined
  readonly issues: readonly ManagedIssue[]
  /** The first Address of the .network file that is invalid, and so is not among the addresses. */
  readonly ignoredAddress: Span | undefined
  readonly notAnalyzed: readonly NotAnalyzed[]
}

export interface ParsedWireGuard {
  readonly kind: 'wireguard'
  readonly file: SourceFile
  /**
   * The file is a template and stands for an unknown number of nodes. It has a template suffix, control structures, or
   * a placeholder in Address.
   */
  readonly template: boolean
  /**
   * The file has loops, includes or whole-line expressions, so it is unknown whether a line is missing or duplicated.
   */
  readonly linesMayBeElsewhere: boolean
  /**
   * The file has [Peer] sections but no [Interface]. It is a fragment for `wg addconf` or for appending to another
   * host's file, not a host itself.
   */
  readonly isPeersOnly: boolean
  /**
   * The keys that only AmneziaWG has, in file order. Such a file is meant for `awg`, which accepts them, so they are
   * not listed in `errors`.
   */
  readonly amneziaKeys: readonly Located<string>[]
  /** See `ParsedFile`. */
  readonly isMounted?: true
  /** Set unless wg-quick runs the file. */
  readonly managed?: ManagedInterface
  readonly interface: WireGuardInterface
  /** In the order in which the kernel gets them, which for wg-quick is file order. */
  readonly peers: readonly WireGuardPeer[]
  /** Every setting in file order. */
  readonly settings: readonly WireGuardSetting[]
  /** Every header in file order. */
  readonly headers: readonly { readonly section: WireGuardSection; readonly span: Span }[]
  /** The validation errors, in the order in which the tools encounter them. The tools stop at the first one. */
  readonly errors: readonly WireGuardError[]
  readonly warnings: readonly WireGuardWarning[]
  /** Lines of more than 4,096 characters. */
  readonly longLines: readonly { readonly span: Span; readonly key: WireGuardSettingName | undefined }[]
  /** Private and preshared keys in comments. */
  readonly commentedKeys: readonly Span[]
  readonly problems: readonly MergeConflict[]
}

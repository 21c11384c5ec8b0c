/**
 * In-memory operations on WireGuard keys: deriving a public key from a private key (X25519), and comparing preshared
 * keys. Only public keys are ever returned.
 */
import { edwards } from '@noble/curves/abstract/edwards.js'
import { lazy, memoize } from '../../cache/memoize.ts'
import { getSpanText } from '../../source/span.ts'
import { removeWireGuardWhitespace } from './line-parser.ts'
import type { ParsedWireGuard, WireGuardPeer } from './syntax-tree.ts'

// Browsers and Node.js both have these functions, but the core is compiled without the types of either.
declare function atob(base64: string): string
declare function btoa(bytes: string): string

/**
 * Returns the base64 public key for a file's PrivateKey, or undefined if the file has no known private key. Memoized
 * per parsed file.
 */
export const findPublicKey: (parsed: ParsedWireGuard) => string | undefined = memoize(parsed => {
  const secret = parsed.interface.privateKey
  if (secret.kind !== 'known' || secret.value.isZero) return undefined
  return derivePublicKey(removeWireGuardWhitespace(getSpanText(secret.value.span)))
})

const fieldPrime = 2n ** 255n - 19n

/**
 * The points of Ed25519, with the parameters of RFC 8032, section 5.1. The library's own `ed25519` is built when it is
 * imported, which would add a twentieth to every short command, with or without keys.
 */
const getPointClass = lazy(() =>
  edwards({
    p: fieldPrime,
    a: fieldPrime - 1n,
    d: 0x52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3n,
    n: 2n ** 252n + 0x14def9dea2f79cd65812631a5cf5d3edn,
    h: 8n,
    Gx: 0x216936d3cd6e53fec0a4e231fdd6dc5c692cc7609525a7b2c9562d608f25d51an,
    Gy: 0x6666666666666666666666666666666666666666666666666666666666666658n,
  }),
)

/**
 * The base point, precomputed with a 4-bit window. The library's default 8-bit tables take longer to build than the
 * keys of a hundred hosts take to derive, and save only a fifth of the time for a thousand hosts.
 */
const getBasePoint = lazy(() => getPointClass().BASE.precompute(4))

/** Derives the base64 public key from a private key. Returns undefined if the text is not a key. */
export function derivePublicKey(privateKey: string): string | undefined {
  const bytes = decodeKey(privateKey)
  if (!bytes) return undefined
  bytes[0]! &= 248
  bytes[31] = (bytes[31]! & 127) | 64
  let scalar = 0n
  for (let i = 31; i >= 0; i--) scalar = (scalar << 8n) | BigInt(bytes[i]!)
  const Point = getPointClass()
  const point = getBasePoint().multiply(scalar % Point.Fn.ORDER)
  const { y } = point.toAffine()
  // Map the point to Curve25519: u = (1 + y) / (1 - y). This is faster than the Montgomery ladder, because multiples of
  // the base point are precomputed.
  let u = Point.Fp.div(Point.Fp.add(1n, y), Point.Fp.sub(1n, y))
  const key = new Uint8Array(32)
  for (let i = 0; i < 32; i++, u >>= 8n) key[i] = Number(u & 255n)
  return btoa(String.fromCharCode(...key))
}

/** Checks the five bits that `wg genkey` fixes in every private key. One in 16 public keys has them too. */
export function hasPrivateKeyForm(key: string): boolean {
  const bytes = decodeKey(key)
  return bytes !== undefined && (bytes[0]! & 7) === 0 && (bytes[31]! & 192) === 64
}

/** Checks whether some private key has this public key. That is true of one in 16 other values of 255 bits. */
export function canBePublicKey(key: string): boolean {
  const u = decodeKey(key)?.reduceRight((sum, byte) => (sum << 8n) | BigInt(byte), 0n)
  if (u === undefined || u === 0n || u >= fieldPrime - 1n) return false

  // A public key is a multiple of the base point, so it lies on the curve, and in the subgroup of prime order.
  const Point = getPointClass()
  const y = Point.Fp.div(u - 1n, u + 1n)
  try {
    return Point.fromBytes(
      Uint8Array.from({ length: 32 }, (_, i) => Number((y >> BigInt(8 * i)) & 255n)),
    ).isTorsionFree()
  } catch {
    return false
  }
}

/**
 * Returns whether two peers have the same PresharedKey, or undefined if that is unknown. An all-zero key counts as no
 * key.
 */
export function haveSamePresharedKey(a: WireGuardPeer, b: WireGuardPeer): boolean | undefined {
  const keyA = readPresharedKey(a)
  const keyB = readPresharedKey(b)
  return keyA === undefined || keyB === undefined ? undefined : keyA === keyB
}

function readPresharedKey(peer: WireGuardPeer): string | undefined {
  const { presharedKey } = peer
  if (presharedKey.kind === 'unknown') return undefined
  if (presharedKey.kind === 'absent' || presharedKey.value.isZero) return ''
  return removeWireGuardWhitespace(getSpanText(presharedKey.value.span))
}

/**
 * Creates a lookup from a private key to the file that owns it, to detect a private key pasted in place of a public
 * key. The lookup does not expose the keys.
 */
export function createPrivateKeyLookup(
  files: readonly ParsedWireGuard[],
): (key: string) => ParsedWireGuard | undefined {
  const owners = new Map<string, ParsedWireGuard>()
  for (const file of files) {
    const secret = file.interface.privateKey
    if (secret.kind === 'known') owners.set(removeWireGuardWhitespace(getSpanText(secret.value.span)), file)
  }
  return key => owners.get(key)
}

/** Abbreviates a public key for messages, keeping enough of it to search for. */
export function abbreviatePublicKey(publicKey: string): string {
  return `${publicKey.slice(0, 8)}…`
}

function decodeKey(text: string): Uint8Array | undefined {
  if (!/^[A-Za-z\d+/]{43}=$/.test(text)) return undefined
  return Uint8Array.from(atob(text), character => character.charCodeAt(0))
}

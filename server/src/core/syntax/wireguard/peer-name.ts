/** Extracts the name of a peer from a comment above or below `[Peer]`, where generators and people usually write it. */
import { trimEndChars } from '../../strings/trim.ts'

const labelPattern =
  /^(?:friendly_name|(?:client|peer|node|host|server|machine)(?:[ _-]?name)?|name|hostname)\s*[:=]\s*(\S+)/i
const hostNamePattern = /^[A-Za-z0-9](?:[A-Za-z0-9_.-]{0,61}[A-Za-z0-9])?$/
const stopWordPattern =
  /^(?:privatekey|publickey|presharedkey|allowedips?|endpoint|address|listenport|dns|mtu|table|persistentkeepalive|saveconfig|pre-?up|post-?up|pre-?down|post-?down|peers?|interface|begin|end|todo|note|the|this|for|from|to|see|clients?|servers?|nodes?|default|end-of-file|foretell:?)$/i

/** Returns the host name in a comment (given with its `#`), or undefined. Never returns text that might be a key. */
export function extractPeerName(comment: string): string | undefined {
  const content = trimEndChars(comment.replace(/^[#\s>*=-]+/, ''), ' \t\r\n#*=<-')
  const labeledName = labelPattern.exec(content)?.[1]
  if (labeledName !== undefined) return toHostName(labeledName)
  const [first = '', ...rest] = content.split(/\s+/, 4)
  if (content.length > 60 || rest.length > 2 || (rest.length > 0 && !/^[([-]/.test(rest[0]!))) return undefined
  return toHostName(first)
}

function toHostName(word: string): string | undefined {
  const name = trimEndChars(word, ':,;')
  if (
    !hostNamePattern.test(name) ||
    stopWordPattern.test(name) ||
    !/[A-Za-z]/.test(name) ||
    /[A-Za-z0-9+/]{26}/.test(name)
  )
    return undefined
  return name
}

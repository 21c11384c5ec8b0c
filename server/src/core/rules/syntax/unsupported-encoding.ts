/**
 * Reports a file that is saved in an encoding that its program does not read. The other rules check the decoded
 * text, as it will be once the file is saved correctly.
 */

import { joinParagraphs, joinSentences, msg } from '../../format/message-template.ts'
import { fileEntity } from '../../model/entity.ts'
import { getLineText } from '../../source/line-index.ts'
import { createSpan } from '../../source/span.ts'
import type { ParsedFile } from '../../syntax/parsed-file.ts'
import { defineRule, type FindingEffect } from '../rule.ts'

type Consequence = readonly [effect: FindingEffect, clause: string, detail?: string]

const wgRejects: Consequence = ['refuses', 'wg will reject it', 'The interface will not come up.']
const topologyRejected: Consequence = ['never-works', 'Cassandra will not load the node locations in it']

function describeUtf16({ kind, file }: ParsedFile): Consequence | undefined {
  const hasBom = file.encoding === 'utf-16'
  switch (kind) {
    case 'cassandra-yaml':
      return hasBom ? undefined : ['refuses', 'Cassandra will not start']
    case 'cql':
      return hasBom ? undefined : ['refuses', 'cqlsh will reject its statements']
    case 'rackdc':
      return [
        'never-works',
        'Cassandra will not find dc and rack in it',
        'A node whose snitch needs them will not start.',
      ]
    case 'topology':
      return topologyRejected
    case 'wireguard':
      return wgRejects
    case 'jvm-options':
      return ['never-works', 'Cassandra will start without the options in it']
    case 'cassandra-env':
      return ['breaks-later', 'the shell that starts Cassandra may skip its first line or refuse to read it']
    default:
      return undefined
  }
}

/** A byte order mark becomes part of the first line, which is harmless where that line is ignored anyway. */
function describeBom({ kind, file }: ParsedFile): Consequence | undefined {
  const firstLine = getLineText(file, 0).trim()
  switch (kind) {
    case 'rackdc': {
      const key = /^\w+/.exec(firstLine)?.[0]
      if (key === undefined) return undefined
      const clause = msg`Cassandra will not find the key "${key}" on the first line`
      return key === 'dc' || key === 'rack'
        ? ['never-works', clause, 'A node whose snitch needs that key will not start.']
        : ['breaks-later', clause]
    }
    case 'topology':
      return topologyRejected
    case 'wireguard':
      return wgRejects
    case 'jvm-options':
      return firstLine.startsWith('-')
        ? ['breaks-later', 'Cassandra will ignore the option on the first line']
        : undefined
    case 'cassandra-env':
      return [
        'breaks-later',
        'the shell will fail on the first line',
        'It prints "not found" each time Cassandra starts.',
      ]
    default:
      return undefined
  }
}

const encodingDescriptions = {
  'utf-8-bom': 'begins with a byte order mark (BOM)',
  'utf-16': 'is saved as UTF-16',
  'utf-16-no-bom': 'is saved as UTF-16 without a byte order mark',
} as const

export default defineRule({
  id: 'syntax/unsupported-encoding',
  scope: 'file',
  effects: ['refuses', 'never-works', 'breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  title: 'file saved as UTF-16 or with a byte order mark',
  description: joinParagraphs(
    joinSentences(
      'Reports a file that Cassandra, cqlsh or WireGuard will misread because it is saved as UTF-16 or starts with a',
      'byte order mark (BOM).',
    ),
    joinSentences(
      'UTF-8 without a BOM works for every file.',
      'For cassandra.yaml and CQL scripts, UTF-8 with a BOM and UTF-16 with a BOM also work.',
    ),
  ),
  rationale: joinSentences(
    'Cassandra, cqlsh or WireGuard rejects the file or misses settings in it.',
    'The encoding adds bytes that an editor does not show.',
    'Some Windows editors and PowerShell 5 save files this way.',
  ),
  remedy: 'Save the file as UTF-8 without a byte order mark. In VS Code, use the command "Change File Encoding".',
  errorMessages: ['Line unrecognized: …', 'DC or rack not found in snitch properties, check your configuration in: …'],
  sources: [
    'Java documentation: Properties.load reads ISO 8859-1',
    'Measured: dash and bash source a script with a byte order mark, and one in UTF-16',
  ],
  invalid: `
#- db1/cassandra-rackdc.properties (utf-16)
dc=dc1
#^^^^^ error[syntax/unsupported-encoding]: saved as UTF-16
rack=r1
`,
  moreInvalid: [
    `
#- db1/wg0.conf (utf-8-bom)
[Interface]
#^^^^^^^^^^ error[syntax/unsupported-encoding]: wg will reject it
Address = 10.20.1.11/24
PostUp = wg set %i private-key /etc/wireguard/wg0.key
`,
    `
#- db1/jvm-server.options (utf-8-bom)
-Xss256k
#^^^^^^^ warning[syntax/unsupported-encoding]: option on the first line
`,
  ],
  valid: { replace: '#- db1/cassandra-rackdc.properties (utf-16)', with: '#- db1/cassandra-rackdc.properties' },
  *check({ parsed }) {
    const { file } = parsed
    if (file.encoding === undefined || parsed.encryption || (parsed.kind === 'wireguard' && parsed.managed)) return
    const consequence = file.encoding === 'utf-8-bom' ? describeBom(parsed) : describeUtf16(parsed)
    if (!consequence) return
    const [effect, clause, detail] = consequence
    yield {
      span: createSpan(file, 0, getLineText(file, 0).length),
      effect,
      preventsStart: parsed.kind === 'rackdc' || parsed.kind === 'topology',
      headline: `This file ${encodingDescriptions[file.encoding]}, so ${clause}`,
      detail,
      help: 'Save the file as UTF-8 without a byte order mark',
      entities: [fileEntity(file)],
    }
  },
})

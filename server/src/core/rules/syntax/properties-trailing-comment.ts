/** A comment behind a value of a properties file is part of the value. */

import { sentences } from '../../format/say.ts'
import {
  datacenterOfPlace,
  type FileThing,
  fileThing,
  type Location,
  rackOfPlace,
  settingIn,
} from '../../model/thing.ts'
import { rule } from '../rule.ts'

export default rule({
  id: 'syntax/properties-trailing-comment',
  scope: 'file',
  effects: ['breaks-later'],
  certainty: 'proven',
  releases: 'all',
  title: 'comment behind a value in a properties file',
  why: 'In a properties file # and ! begin a comment only at the start of a line. Behind a value they belong to it: the datacenter is then called "dc1 # Berlin", and no keyspace names it so.',
  remedy:
    'Put the comment on a line of its own. On a node that holds data this changes the name of its datacenter or rack, which it refuses.',
  sources: ['Java: java.util.Properties.load'],
  bad: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
rack=r3 # next to the door
#    ^^^^^^^^^^^^^^^^^^^^^ 💡 warning[syntax/properties-trailing-comment]: r3 # next to the door
`,
  good: `
#- cluster: 1x3
#- dc1/db3/cassandra-rackdc.properties
dc=dc1
# next to the door
rack=r3
`,
  *check({ parsed }) {
    if (parsed.kind !== 'rackdc' && parsed.kind !== 'topology') return
    for (const entry of parsed.entries) {
      const cut = entry.placeholder ? undefined : commentIn(entry.value)
      if (!cut) continue
      const what = parsed.kind === 'topology' ? `place of ${entry.key}` : (named[entry.key] ?? `value of ${entry.key}`)
      const file = parsed.file
      const written = file.text.slice(entry.valueSpan.start, entry.valueSpan.end)
      const inFile = commentIn(written)
      yield {
        at: entry.valueSpan,
        message: sentences(
          `${cut.sign} starts a comment only at the start of a line:`,
          `here the ${what} is "${shortened(entry.value.trimEnd())}". Put the comment on its own line.`,
        ),
        about: [settingIn(parsed, entry.key)],
        concerns: locationsOf(fileThing(file), entry.key),
        fixes: () => {
          if (!inFile) return []
          const value = written.slice(0, inFile.start)
          const comment = written.slice(inFile.start).trim()
          return [
            {
              title: `Move the comment to its own line (the ${what} becomes ${shortened(value)})`,
              safe: false,
              edits: [
                { at: { file, start: entry.span.start, end: entry.span.start }, newText: `${comment}\n` },
                { at: { file, start: entry.valueSpan.start + inFile.start, end: entry.valueSpan.end }, newText: '' },
              ],
            },
          ]
        },
      }
    }
  },
})

const named: { readonly [key: string]: string | undefined } = { dc: 'datacenter', rack: 'rack' }

/** The datacenter or rack that a line of a rackdc file names. */
function locationsOf(file: FileThing, key: string): readonly Location[] {
  if (key === 'dc') return [datacenterOfPlace(file)]
  return key === 'rack' ? [rackOfPlace(file)] : []
}

/** Where blanks and the sign of a comment begin behind a value. Looks at each blank once. */
function commentIn(value: string): { readonly start: number; readonly sign: string } | undefined {
  const found = /[ \t][#!]/.exec(value)
  if (!found) return undefined
  let start = found.index
  while (start > 0 && (value[start - 1] === ' ' || value[start - 1] === '\t')) start--
  return { start, sign: found[0].slice(1) }
}

function shortened(text: string): string {
  return text.length > 80 ? `${text.slice(0, 77)}…` : text
}

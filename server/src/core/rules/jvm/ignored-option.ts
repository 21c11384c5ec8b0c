import { memoizeByText } from '../../cache/lru-cache.ts'
import { isVersionCertainlySince } from '../../catalog/cassandra-version.ts'
import { bulletList, code, joinParagraphs, joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { fileEntity, settingEntity } from '../../model/entity.ts'
import { getJvmFacts, isJvmOptionsFileReadByNode } from '../../model/node/jvm-facts.ts'
import type { Node } from '../../model/node/node.ts'
import { outlineScript } from '../../model/node/shipped-script.ts'
import { baseName } from '../../source/source-file.ts'
import { isTypoOf } from '../../strings/closest-name.ts'
import { defineRule, type Violation } from '../rule.ts'
import { getJavaOptionName, quoteJavaOption } from '../shared/java-option-name.ts'
import { findWordSpan, offerReplacement } from '../shared/line-edits.ts'

export default defineRule({
  id: 'jvm/ignored-option',
  scope: 'node',
  effects: ['breaks-later'],
  certainty: 'proven',
  warnsOfOutage: false,
  fixGround: 'repair',
  title: 'JVM option that has no effect',
  description: joinParagraphs(
    'Reports a JVM option that has no effect, for one of these reasons:',
    bulletList(
      'Its line does not start with `-`.',
      'A later line in the same file sets the option to another value.',
      'It is a typo of a common `-Dcassandra.*` property, such as `-Dcassandra.replace_adress`.',
      'It is a MAX_HEAP_SIZE below the line of cassandra-env.sh that passes it to Java.',
      'It is in jvm.options, which Cassandra 4.0 and later do not read.',
      'It is a `-Dcassandra.settings.*` property, but `-Dcassandra.config.allow_system_properties=true` is not set.',
    ),
  ),
  rationale: joinSentences(
    'The node starts without the option that you set.',
    'The startup script skips lines that do not start with `-`.',
    'It also skips JVM options files that belong to another Cassandra version.',
    'If an option is set twice, Java uses the last value.',
  ),
  remedy: joinParagraphs(
    'The fix depends on the cause:',
    bulletList(
      'Line does not start with `-`: remove any indentation, and add the `-` if it is missing.',
      'Misspelled property: correct the name.',
      'Option set twice: remove one of the lines.',
      'MAX_HEAP_SIZE too far down: move it to the top of the script, together with HEAP_NEWSIZE.',
      'Option in jvm.options: move it to jvm-server.options (Cassandra 4.0 and later).',
      '`-Dcassandra.settings.*` property: also add `-Dcassandra.config.allow_system_properties=true`.',
    ),
  ),
  sources: ['cassandra.in.sh (grep "^-")', 'Cassandra: YamlConfigurationLoader (cassandra.settings.)'],
  supersededBy: [{ rule: 'jvm/startup-refused', sharing: 'setting' }],
  invalid: `
#- cluster: 1x1
#- dc1/db1/jvm-server.options
Xss1m
#^^^^ 💡 warning[jvm/ignored-option]: dash
`,
  valid: { replace: 'Xss1m', with: '-Xss1m' },
  *check(node) {
    for (const file of node.jvmOptions) {
      if (file.audience === 'clients') continue
      if (!isJvmOptionsFileReadByNode(file, node)) {
        yield* checkUnreadFile(node, file)
        continue
      }

      for (const line of file.lines) {
        if (line.passedToJvm || line.placeholder || !line.unconditional) continue

        const isIndented = line.text.startsWith('-')
        if (!isIndented && !/^(?:X|D|XX:|ea\b|javaagent)/.test(line.text)) {
          yield {
            span: line.span,
            headline: `"${quoteJavaOption(line.span)}" has no effect because the line does not start with a dash`,
            detail: 'The startup script reads only lines that do.',
            help: 'Write an option that starts with `-`, or turn the line into a comment with `#`',
            entities: [settingEntity(node, getJavaOptionName(line.span))],
            relatedEntities: [node],
          }
          continue
        }

        yield {
          span: line.span,
          headline: `"${quoteJavaOption(line.span)}" has no effect because the line does not start with a dash`,
          help: isIndented ? 'Remove the indentation' : 'Add `-` before the option',
          entities: [settingEntity(node, getJavaOptionName(line.span))],
          relatedEntities: [node],
          fixes: () => {
            const { file: source, start } = line.span
            const lineStart = source.text.lastIndexOf('\n', start - 1) + 1
            return [
              {
                title: isIndented ? 'Remove the indentation' : 'Add the missing `-` before the option',
                safe: true,
                edits: [{ span: { file: source, start: lineStart, end: start }, newText: isIndented ? '' : '-' }],
              },
            ]
          },
        }
      }
    }

    yield* checkOverriddenFlags(node)
    yield* checkLateHeapSize(node)
    yield* checkSettingProperties(node)
    yield* checkPropertyNames(node)
  },
})

function* checkUnreadFile(node: Node, file: Node['jvmOptions'][number]): Generator<Violation> {
  const line = file.lines.find(candidate => candidate.passedToJvm && candidate.unconditional)
  if (!line || node.version.candidates.length === 0) return
  const isLegacyFile = /^jvm\.options/.test(baseName(file.file.path))
  if (!isLegacyFile || !isVersionCertainlySince(node.version, '4.0')) return
  yield {
    span: line.span,
    headline: text`Cassandra 4.0 and later do not read ${baseName(file.file.path)}, so its options have no effect`,
    help: 'Move the options that your Java version supports to jvm-server.options',
    entities: [fileEntity(file.file)],
    relatedEntities: [node],
  }
}

function* checkLateHeapSize(node: Node): Generator<Violation> {
  const outline = node.environmentScript && outlineScript(node.environmentScript)
  const late = outline?.lateSizes.find(({ name, placeholder }) => name === 'MAX_HEAP_SIZE' && !placeholder)
  if (!late || !outline?.heapFlag) return
  yield {
    span: late.span,
    headline: 'MAX_HEAP_SIZE has no effect because the script has set the heap before this line',
    help: 'Move it to the top of the script. Unless the node uses G1, set HEAP_NEWSIZE there too',
    related: [{ span: outline.heapFlag.span, message: 'the heap is set here' }],
    entities: [settingEntity(node, late.name)],
    relatedEntities: [node],
  }
}

/** Matches flags that may be repeated, because their values accumulate or form a list. */
const repeatableFlagPattern =
  /^-(?:-add-|Xlog|javaagent|agentlib|agentpath|-patch-module|XX:CompileCommand|XX:OnOutOfMemoryError|XX:OnError|XX:Flags|cp$|classpath$|Xloggc)/

/** Reports a flag that the same file repeats with a different value. The JVM uses the last value. */
function* checkOverriddenFlags(node: Node): Generator<Violation> {
  const lastFlags = new Map<string, ReturnType<typeof getJvmFacts>['flags'][number]>()
  for (const flag of getJvmFacts(node).flags) {
    if (flag.fromScript || flag.placeholder || !flag.unconditional || repeatableFlagPattern.test(flag.text)) continue
    const name = parseFlagName(flag.text)
    if (name === undefined) continue
    const key = `${name} ${flag.file.path}`
    const previous = lastFlags.get(key)
    if (previous && previous.text !== flag.text)
      yield {
        span: previous.span,
        headline: `${quoteJavaOption(previous.span)} has no effect because ${quoteJavaOption(flag.span)} overrides it later in the file`,
        help: 'Keep only the line with the value that you want',
        related: [{ span: flag.span, message: 'overridden here' }],
        entities: [settingEntity(node, getJavaOptionName(previous.span))],
        relatedEntities: [node],
      }
    lastFlags.set(key, flag)
  }
}

function parseFlagName(flag: string): string | undefined {
  return (
    /^-X(?:mx|ms|mn|ss)/.exec(flag)?.[0] ?? /^-XX:[+-]?(\w+)/.exec(flag)?.[1] ?? /^-D[^=]+/.exec(flag)?.[0] ?? undefined
  )
}

/**
 * Reports `cassandra.settings.*` properties, which since Cassandra 4.1 take effect only if a second property allows
 * them.
 */
function* checkSettingProperties(node: Node): Generator<Violation> {
  if (!isVersionCertainlySince(node.version, '4.1')) return
  const { properties, isComplete } = getJvmFacts(node)
  const allowFlag = properties.get('cassandra.config.allow_system_properties')
  if (allowFlag ? !/^false$/i.test(allowFlag.value) : !isComplete) return
  for (const [name, flag] of properties)
    if (name.startsWith('cassandra.settings.'))
      yield {
        span: flag.span,
        headline: `${quoteJavaOption(flag.span)} has no effect because settings from system properties are not allowed`,
        help: 'To apply it, add `-Dcassandra.config.allow_system_properties=true`',
        entities: [settingEntity(node, getJavaOptionName(flag.span))],
        relatedEntities: [node],
      }
}

/** Cassandra has hundreds of properties. These are the ones that operators type. */
const commonProperties =
  `allow_unsafe_replace auto_bootstrap available_processors consistent.rangemovement ignore_dc ignore_rack
  initial_token jmx.local.port jmx.remote.port join_ring load_ring_state native_transport_port replace_address
  replace_address_first_boot ring_delay_ms skip_wait_for_gossip_to_settle storage_port write_survey`
    .split(/\s+/)
    .map(name => `cassandra.${name}`)

const findIntendedProperty = memoizeByText(10_000, name => commonProperties.find(known => isTypoOf(name, known)))

function* checkPropertyNames(node: Node): Generator<Violation> {
  for (const [name, flag] of getJvmFacts(node).properties) {
    const intended = findIntendedProperty(name)
    const span = intended && findWordSpan(flag.span, `-D${name}`)
    if (span)
      yield {
        span,
        headline: `Cassandra will ignore the unknown property ${name}`,
        help: `Did you mean ${code(intended)}?`,
        entities: [settingEntity(node, getJavaOptionName(flag.span))],
        relatedEntities: [node],
        fixes: () => offerReplacement(span, `-D${intended}`),
      }
  }
}

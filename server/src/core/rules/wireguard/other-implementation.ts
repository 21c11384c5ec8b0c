import { joinSentences } from '../../format/message-template.ts'
import { text } from '../../format/text.ts'
import { fileEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'

export default defineRule({
  id: 'wireguard/other-implementation',
  scope: 'file',
  effects: ['informs'],
  certainty: 'proven',
  title: 'AmneziaWG settings in a WireGuard file',
  description: 'Reports a file with settings that only AmneziaWG supports, such as Jc, S1 and H1.',
  rationale: joinSentences(
    'Standard WireGuard rejects a file with AmneziaWG settings, such as Jc, S1 and H1.',
    'AmneziaWG is a variant of WireGuard that obfuscates its packets.',
    'Its tools are awg and awg-quick.',
  ),
  remedy: joinSentences(
    'Start the interface with awg-quick on both sides of every tunnel.',
    'To use standard WireGuard instead, delete the AmneziaWG settings on both sides.',
  ),
  errorMessages: ['Line unrecognized: …'],
  sources: ['amneziawg-tools: src/config.c, process_line', 'wireguard-tools: src/config.c, process_line'],
  invalid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
Jc = 4
#^ info[wireguard/other-implementation]: awg-quick
Jmin = 40
H1 = 5
`,
  valid: `
#- wg0.conf
[Interface]
PrivateKey = foretellExampleKeyOfDb1///////////////////A=
Address = 10.20.1.11/24
ListenPort = 51820
MTU = 1420
`,
  *check({ parsed }) {
    if (parsed.kind !== 'wireguard') return
    const [first, ...rest] = parsed.amneziaKeys
    if (!first) return
    const keys = [first, ...rest].map(({ value }) => value)
    yield {
      span: { ...first.span, end: first.span.start + first.value.length },
      headline: text`wg-quick will reject this file because ${keys} [is an AmneziaWG setting|are AmneziaWG settings]`,
      help: 'Start this interface with awg-quick',
      related: rest.map(({ span }) => ({ span, message: 'another AmneziaWG setting' })),
      entities: [fileEntity(parsed.file)],
    }
  },
})

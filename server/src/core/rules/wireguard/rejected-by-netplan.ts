import { joinSentences } from '../../format/message-template.ts'
import { settingEntity } from '../../model/entity.ts'
import { defineRule } from '../rule.ts'
import { createSuggestionFixes, describeManagedIssue } from './managed-issue-messages.ts'

const example = (lines: string) => `
#- etc/netplan/60-wg0.yaml
network:
  version: 2
  tunnels:
    wg0:
      mode: wireguard
      key: /etc/wireguard/wg0.key
      addresses: [10.20.1.11/24]
      peers:
        - keys:
            public: kJvsj6pTHg3MuqEW78dRvLixqTvFmZooGUgpnzbEgB8=${lines}`

export default defineRule({
  id: 'wireguard/rejected-by-netplan',
  scope: 'file',
  effects: ['refuses'],
  certainty: 'proven',
  fixGround: 'repair',
  title: 'WireGuard tunnel that netplan rejects',
  description:
    'Reports syntax errors, invalid values and misspelled setting names in the netplan configuration for WireGuard.',
  rationale: joinSentences(
    'After the next boot, the host may have no network at all.',
    'netplan generates the configuration of all interfaces together, and stops at the first error.',
  ),
  remedy: 'Correct the line. Before you apply the file or reboot, run `netplan generate` on the host.',
  errorMessages: ["Error in network definition: address '…' is missing /prefixlength"],
  sources: [
    'Measured with netplan 0.106: netplan generate',
    'netplan: src/validation.c, validate_tunnel_grammar',
    'netplan: src/parse.c, handle_routes',
  ],
  invalid: example(`
          allowed-ips: [10.20.1.12]
#                       ^^^^^^^^^^ error[wireguard/rejected-by-netplan]: prefix length
`),
  moreInvalid: [
    example(`
          alowed-ips: [10.20.1.12/32]
#         ^^^^^^^^^^ 💡 error[wireguard/rejected-by-netplan]: allowed-ips
`),
  ],
  valid: { replace: 'allowed-ips: [10.20.1.12]', with: 'allowed-ips: [10.20.1.12/32]' },
  *check({ parsed }) {
    const consequence = "netplan will reject this host's network configuration"
    if (parsed.kind === 'network-config')
      for (const { kind, span } of parsed.problems)
        if (kind !== 'merge-conflict' && kind !== 'over-limit')
          yield {
            span,
            headline: `${consequence}, because of a YAML syntax error`,
            help: 'Check the indentation and quotes',
          }
    if (parsed.kind !== 'wireguard') return
    for (const issue of parsed.managed?.issues ?? []) {
      if (issue.ignores !== 'configuration') continue
      const { cause, help } = describeManagedIssue(issue)
      yield {
        span: issue.span,
        headline: `${consequence}, because ${cause}`,
        help,
        entities: [settingEntity(parsed, issue.word)],
        fixes: () => createSuggestionFixes(issue),
      }
    }
  },
})

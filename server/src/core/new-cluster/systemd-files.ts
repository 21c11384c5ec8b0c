/** The systemd drop-ins with which the hosts of a new cluster survive a reload and a reboot. All hosts share them. */

import { formatReloadCommand, getUsualKeyFile } from '../rules/shared/tunnel-reload.ts'
import type { SourceFile } from '../source/source-file.ts'
import type { ClusterDesign } from './design.ts'

export const reloadCommand = formatReloadCommand('wg0', getUsualKeyFile('wg0'))

/** In a command line of a unit, `%` starts a specifier and `$` a variable, even between quotes. */
const quoteUnitWord = (word: string): string => `"${word.replace(/["\\]/g, '\\$&').replace(/[%$]/g, '$&$&')}"`

const keepKey: SourceFile = {
  path: 'systemd/wg-quick@wg0.service.d/keep-key.conf',
  text: [
    '# The reload of the package removes a private key that a hook has set, which stops every tunnel.',
    '[Service]',
    'ExecReload=',
    `ExecReload=/bin/bash -c ${quoteUnitWord(reloadCommand)}`,
    '',
  ].join('\n'),
}

const afterTunnel: SourceFile = {
  path: 'systemd/cassandra.service.d/after-tunnel.conf',
  text: [
    '# The address of the node exists only while its tunnel is up, and Cassandra exits if it cannot bind to it.',
    '# With Requires instead of Wants, every restart of the tunnel would also restart Cassandra.',
    '[Unit]',
    'Wants=wg-quick@wg0.service',
    'After=wg-quick@wg0.service',
    '',
  ].join('\n'),
}

export const listDropIns = ({ network }: ClusterDesign): readonly SourceFile[] =>
  ({ mesh: [keepKey, afterTunnel], gateways: [keepKey], none: [] })[network]

/** Recognizes a container that is set up as a node, but whose command starts something other than Cassandra. */

import { findMappedSpan } from '../../source/mapped-text.ts'
import { baseName } from '../../source/source-file.ts'
import { parseShellCommands } from '../../syntax/shell/shell-commands.ts'
import type { ReplacedServer } from '../deployment.ts'
import type { Container } from './container.ts'
import type { ContainerStartCommand } from './start-command.ts'

const serverNamePattern = /^(?:cassandra|db|database)(?:[-_]?(?:db|node|seed|server))?[-_]?\d{0,3}$/
/** Programs and shell keywords that start no other program. */
const inertProgramPattern =
  /^(?:cqlsh|nodetool|sleep|echo|printf|true|false|cat|nc|set|cd|export|exit|break|for|test|\[\[?|\}|:|\w{1,99}=.*)$/s

export function findReplacedServer(container: Container, command: ContainerStartCommand): ReplacedServer | undefined {
  const { entryPoint = [], command: args = [], ports = [], uniqueName, isSeed = false } = container
  const [first] = [...entryPoint, ...args]
  const span = first && findMappedSpan(first)
  // An unread script is already listed as not analyzed.
  if (!span || command.unreadScripts.length > 0) return undefined
  if (!isSeed && !ports.includes(9042) && !serverNamePattern.test(uniqueName)) return undefined
  const isInert = (program: string) =>
    inertProgramPattern.test(program) || command.scripts.some(({ path }) => baseName(path) === baseName(program))
  const programs = command.shellCode.flatMap(parseShellCommands).map(({ words }) => words[0]!.text)
  const runsTool = [command.kind === 'helper' ? command.program : '', ...programs].find(name =>
    /^(?:cqlsh|nodetool)$/.test(name),
  )
  return { span, tool: command.kind === 'helper' && programs.every(isInert) ? runsTool : undefined, isExpected: isSeed }
}

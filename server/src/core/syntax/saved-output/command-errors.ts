/** The errors that a file holds in place of saved output if the command could not run. */

/** The shell, a container runtime or JMX could not run nodetool or cqlsh. */
const toolErrorPattern =
  /(?:nodetool|cqlsh)"?: (?:command not found|not found|No such file|Permission denied|executable file not found)|command not found: (?:nodetool|cqlsh)|^(?:nodetool|error): Authentication failed!|at org\.apache\.cassandra\.tools\.Node(?:Probe|Tool)/m

/** The node could not be reached. Any other remote command fails with the same words. */
const connectionErrorPattern =
  /^(?:ssh: (?:connect to host|Could not resolve hostname) |kex_exchange_identification: |Host key verification failed|Error from server(?!: code=)|Error response from daemon|error: unable to upgrade connection)|Permission denied \(publickey/m

export interface CommandError {
  readonly offset: number
  /** The error is certainly about nodetool or cqlsh. */
  readonly namesTool: boolean
}

export function findCommandError(text: string): CommandError | undefined {
  const toolOffset = text.search(toolErrorPattern)
  const offset = toolOffset < 0 ? text.search(connectionErrorPattern) : toolOffset
  return offset < 0 ? undefined : { offset, namesTool: toolOffset >= 0 }
}

export const commandErrorReason = 'It has an error in place of the output of nodetool. Save the output again.'

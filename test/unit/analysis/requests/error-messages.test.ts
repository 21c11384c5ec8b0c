/** Tests the text of request errors against the messages that real servers returned. */
import { describe, expect, it } from 'vitest'
import { formatCassandraRequestError } from './error-messages.ts'

const quorum = { kind: 'unavailable', level: 'QUORUM', required: 4, alive: 3, datacenter: null } as const
const eachQuorum = { kind: 'unavailable', level: 'EACH_QUORUM', required: 2, alive: 0, datacenter: 'dc2' } as const
const batchlog = { kind: 'unavailable', level: 'TWO', required: 2, alive: 0, datacenter: null } as const
const serial = { kind: 'unavailable', level: 'LOCAL_SERIAL', required: 2, alive: 1, datacenter: 'dc1' } as const

describe('error messages', () => {
  it('name the consistency level, the datacenter and, in 6.0, the replica counts', () => {
    const read = { operation: 'read', level: 'QUORUM', datacenter: 'dc1' } as const
    expect(formatCassandraRequestError({ kind: 'ok' }, read, '5.0')).toBeUndefined()
    expect(formatCassandraRequestError(quorum, read, '5.0')).toBe('Cannot achieve consistency level QUORUM')
    expect(formatCassandraRequestError(quorum, read, '6.0')).toBe(
      'Cannot achieve consistency level QUORUM. Required 4 but only 3 alive.',
    )
    expect(formatCassandraRequestError(eachQuorum, { ...read, level: 'EACH_QUORUM' }, '6.0')).toBe(
      'Cannot achieve consistency level EACH_QUORUM in DC dc2',
    )
    expect(
      formatCassandraRequestError(
        serial,
        { operation: 'lwt', level: 'LOCAL_SERIAL', paxos: 'v2', datacenter: 'dc1' },
        '6.0',
      ),
    ).toBe('Cannot achieve consistency level LOCAL_SERIAL 2 > 1')
    expect(
      formatCassandraRequestError(
        { kind: 'truncate error' },
        { operation: 'truncate', level: 'ALL', datacenter: 'dc1' },
        '4.0',
      ),
    ).toBe('Error during truncate: Cannot achieve consistency level ALL')
  })
  it('mention the batchlog in 4.0 and later', () => {
    const batch = { operation: 'batch', level: 'ONE', datacenter: 'dc1' } as const
    expect(formatCassandraRequestError(batchlog, batch, '5.0')).toBe(
      'Cannot achieve consistency level TWO for batchlog in local DC, required:2, available:0',
    )
    expect(formatCassandraRequestError({ ...batchlog, level: 'ONE', required: 1 }, batch, '3.11')).toBe(
      'Cannot achieve consistency level ONE',
    )
  })
})

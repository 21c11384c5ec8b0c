/**
 * A minimal client for version 4 of the CQL native protocol, for the lab: one connection, one request at a time, and
 * detailed errors.
 */
import { connect, type Socket } from 'node:net'
import { connect as connectWithTls } from 'node:tls'

export const levelCodes = {
  ANY: 0,
  ONE: 1,
  TWO: 2,
  THREE: 3,
  QUORUM: 4,
  ALL: 5,
  LOCAL_QUORUM: 6,
  EACH_QUORUM: 7,
  SERIAL: 8,
  LOCAL_SERIAL: 9,
  LOCAL_ONE: 10,
} as const
export type WireLevel = keyof typeof levelCodes

export type Reply =
  | { readonly kind: 'ok'; readonly body: Buffer }
  | {
      readonly kind: 'error'
      readonly code: number
      readonly message: string
      readonly level?: string
      readonly required?: number
      readonly alive?: number
    }

export interface Connection {
  query(cql: string, level: WireLevel, serial?: WireLevel): Promise<Reply>
  prepare(cql: string): Promise<Reply>
  close(): void
}

const unavailableErrorCode = 0x1000
const getLevelName = (code: number) =>
  Object.entries(levelCodes).find(([, levelCode]) => levelCode === code)?.[0] ?? String(code)

export interface Login {
  readonly name: string
  readonly password: string
  /** The certificate to trust, in PEM. With one, the connection uses TLS. */
  readonly certificate?: string
}

/**
 * Connects to a node and completes the handshake. Throws if the node does not respond in time or rejects the login.
 * Like a driver, it sends credentials only if the node requests them.
 */
export async function openConnection(
  host: string,
  port: number,
  timeoutMillis: number,
  login?: Login,
): Promise<Connection> {
  const socket = await new Promise<Socket>((resolve, reject) => {
    const options = { host, port, timeout: timeoutMillis }
    const onOpen = () => {
      // The timeout applies only while a reply is pending.
      opening.setTimeout(0)
      resolve(opening)
    }
    const ca = login?.certificate
    const opening = ca === undefined ? connect(options, onOpen) : connectWithTls({ ...options, ca }, onOpen)
    opening.once('error', reject)
    opening.once('timeout', () => opening.destroy(new Error(`${host} does not answer`)))
  })
  let received = Buffer.alloc(0)
  let pending: { resolve: (reply: Reply) => void; reject: (error: Error) => void } | undefined
  socket.on('data', data => {
    received = Buffer.concat([received, data])
    if (received.length < 9 || received.length < 9 + received.readInt32BE(5)) return
    const reply = parseReply(received[4]!, received.subarray(findBodyStart(received), 9 + received.readInt32BE(5)))
    received = received.subarray(9 + received.readInt32BE(5))
    socket.setTimeout(0)
    pending?.resolve(reply)
    pending = undefined
  })
  const fail = (error: Error) => {
    pending?.reject(error)
    pending = undefined
  }
  socket.on('error', fail)
  socket.on('timeout', () => socket.destroy(new Error(`${host} does not answer`)))
  socket.on('close', () => fail(new Error(`${host} closed the connection`)))
  const send = (opcode: number, body: Buffer) =>
    new Promise<Reply>((resolve, reject) => {
      if (socket.destroyed) return reject(new Error(`${host} closed the connection`))
      pending = { resolve, reject }
      socket.setTimeout(timeoutMillis)
      const header = Buffer.from([4, 0, 0, 0, opcode, 0, 0, 0, 0])
      header.writeInt32BE(body.length, 5)
      socket.write(Buffer.concat([header, body]))
    })
  const encodeString = (value: string) =>
    Buffer.concat([Buffer.from([value.length >> 8, value.length & 255]), Buffer.from(value)])
  const startupReply = await send(
    1,
    Buffer.concat([Buffer.from([0, 1]), encodeString('CQL_VERSION'), encodeString('3.0.0')]),
  )
  // READY has no body; AUTHENTICATE names the authenticator.
  const needsLogin = startupReply.kind === 'ok' && startupReply.body.length > 0
  const handshakeReply =
    needsLogin && login ? await send(15, encodeLongString(`\0${login.name}\0${login.password}`)) : startupReply
  if (handshakeReply.kind === 'error') {
    socket.destroy()
    throw new Error(handshakeReply.message)
  }
  return {
    query(cql, level, serial) {
      const flags = serial ? [0x10, 0, levelCodes[serial]] : [0]
      return send(7, Buffer.concat([encodeLongString(cql), Buffer.from([0, levelCodes[level], ...flags])]))
    },
    prepare: cql => send(9, encodeLongString(cql)),
    close: () => socket.destroy(),
  }
}

/** Skips the header of a frame, and the list of warnings that one of its flags announces. */
function findBodyStart(frame: Buffer): number {
  if ((frame[1]! & 0x08) === 0) return 9
  let offset = 11
  for (let count = frame.readUInt16BE(9); count > 0; count--) offset += 2 + frame.readUInt16BE(offset)
  return offset
}

function encodeLongString(text: string): Buffer {
  const length = Buffer.alloc(4)
  length.writeInt32BE(Buffer.byteLength(text))
  return Buffer.concat([length, Buffer.from(text)])
}

/** Executes a statement and returns the body of the reply. Throws if the node returns an error. */
export async function executeCql(connection: Connection, cql: string, level: WireLevel = 'ONE'): Promise<Buffer> {
  const reply = await connection.query(cql, level)
  if (reply.kind === 'error') throw new Error(`${cql}: ${reply.message}`)
  return reply.body
}

/** Counts the rows selected by `from`, which has the form `TABLE WHERE …`. The count is the last value in the reply. */
export async function countRows(connection: Connection, from: string, level: WireLevel): Promise<number> {
  const body = await executeCql(connection, `SELECT count(*) FROM ${from}`, level)
  return Number(body.readBigInt64BE(body.length - 8))
}

/** Returns the rows of `SELECT JSON`, each of which is a string after its length. `query` starts with the columns. */
export async function selectRows(
  connection: Connection,
  query: string,
  level: WireLevel = 'ONE',
): Promise<readonly Record<string, unknown>[]> {
  const body = await executeCql(connection, `SELECT JSON ${query}`, level)
  const rows: Record<string, unknown>[] = []
  for (let start = body.indexOf('{"', body.indexOf('[json]')); start > 0 && start < body.length; ) {
    const end = start + body.readInt32BE(start - 4)
    rows.push(JSON.parse(body.toString('utf8', start, end)))
    start = end + 4
  }
  return rows
}

function parseReply(opcode: number, body: Buffer): Reply {
  if (opcode !== 0) return { kind: 'ok', body: Buffer.from(body) }
  const code = body.readInt32BE(0)
  const length = body.readUInt16BE(4)
  const message = body.toString('utf8', 6, 6 + length)
  if (code !== unavailableErrorCode)
    return {
      kind: 'error',
      code,
      message,
      ...(code === 0x1100 || code === 0x1200 ? { level: getLevelName(body.readUInt16BE(6 + length)) } : {}),
    }
  const offset = 6 + length
  return {
    kind: 'error',
    code,
    message,
    level: getLevelName(body.readUInt16BE(offset)),
    required: body.readInt32BE(offset + 2),
    alive: body.readInt32BE(offset + 6),
  }
}

/** Before 5.0, `count` rejects a collection, so the rows are counted in their JSON. */
export async function countPeersWithTokens(connection: Connection, where = ''): Promise<number> {
  const reply = await executeCql(connection, `SELECT JSON tokens FROM system.peers ${where}`)
  return reply.toString('latin1').split('"tokens": [').length - 1
}

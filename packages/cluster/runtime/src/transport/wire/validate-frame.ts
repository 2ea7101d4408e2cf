import type { Message, Message1b } from '@synod/roles';
import type { ClientRequest, ClientResponse } from '../../client/client.js';
import type { Envelope } from '../transport.js';
import {
  type ClientHello,
  type DecodedFrame,
  type Frame,
  handshakeWireVersion,
  type NodeHello,
  wireVersion,
} from './frame.js';
import {
  exactly,
  integer,
  MalformedFrameError,
  mapOf,
  name,
  oneOf,
  optional,
  plainObject,
  printable,
  shape,
  text,
  type Validator,
} from './validators.js';

const bal = integer(0);
const val = text;

const fields1b = shape<Message1b>({
  type: exactly('1b'),
  acc: name,
  bal,
  mbal: integer(-1),
  mval: optional(val),
});

/** Validates a message between nodes, including the range of every number. */
const readMessage: Validator<Message> = oneOf<Message>({
  '1a': shape({ type: exactly('1a'), bal }),
  '1b': read1b,
  '2a': shape({ type: exactly('2a'), bal, val }),
  '2b': shape({ type: exactly('2b'), acc: name, bal, val }),
  rejected: shape({ type: exactly('rejected'), bal, maxBal: bal }),
  chosen: shape({ type: exactly('chosen'), bal, val }),
  ask: shape({ type: exactly('ask') }),
  finish: shape({ type: exactly('finish') }),
  nothing: shape({ type: exactly('nothing'), bal }),
});

/** A reported vote has both a ballot and a value, or neither. */
function read1b(value: unknown): Message1b {
  const { type, acc, bal: promised, mbal, mval } = fields1b(value);
  if ((mbal === -1) !== (mval === undefined))
    throw new MalformedFrameError('a vote must have both a ballot and a value');
  return { type, acc, bal: promised, mbal, mval };
}

/** The maximum number of processes in a vector clock. */
const maxClockEntries = 1000;

const envelopeFields: {
  readonly instance: Validator<string>;
  readonly message: Validator<Message>;
  readonly clock: Validator<Envelope['clock']>;
} = {
  instance: name,
  message: readMessage,
  clock: optional(mapOf(integer(0), maxClockEntries)),
};

/** Validates an envelope before it is sent. An invalid one would make the peer close the connection. */
export const readEnvelope: Validator<Envelope> = shape<Envelope>(envelopeFields);

const version: Validator<typeof wireVersion> = (value) => {
  if (value !== wireVersion) throw new MalformedFrameError('missing or unsupported protocol version');
  return wireVersion;
};

const nodeHello = shape<NodeHello>({
  type: exactly('hello'),
  as: exactly('node'),
  version: (value) => (value === handshakeWireVersion ? handshakeWireVersion : version(value)),
  cluster: name,
  configuration: name,
  node: name,
});

const boolean: Validator<boolean> = (value) => {
  if (typeof value !== 'boolean') throw new MalformedFrameError('expected a boolean');
  return value;
};

const clientHello = shape<ClientHello>({
  type: exactly('hello'),
  as: exactly('client'),
  version,
  cluster: optional(name),
  admin: optional((value) => boolean(value) || undefined),
});

export const readRequest: Validator<ClientRequest> = oneOf<ClientRequest>({
  propose: shape({ type: exactly('propose'), instance: name, value: text }),
  query: shape({ type: exactly('query'), instance: name }),
  status: shape({ type: exactly('status') }),
});

const scalar: Validator<string | number | boolean> = (value) => {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'number' && Number.isFinite(value)) return value;
  return printable(value);
};

/** Validates a node's response. */
export const readResponse: Validator<ClientResponse> = oneOf<ClientResponse>({
  chosen: shape({ type: exactly('chosen'), val: text }),
  unknown: shape({ type: exactly('unknown') }),
  status: shape({ type: exactly('status'), status: mapOf(scalar, 1000) }),
  failed: shape({ type: exactly('failed'), code: name, message: printable }),
});

/** The identity handshake, in which nodes exchange the IDs of their write-ahead logs to detect a lost or stale one. */
const greeting = shape<Frame & { readonly type: 'greeting' }>({
  type: exactly('greeting'),
  identity: name,
  met: boolean,
  position: integer(0),
  confirms: optional(name),
  refuses: optional(name),
  heard: optional(integer(0)),
  asks: optional((value) => boolean(value) || undefined),
});

const readFrame: Validator<Frame> = oneOf<Exclude<Frame, { readonly type: 'bytes' }>>({
  hello: (value) => (text(plainObject(value)['as']) === 'client' ? clientHello(value) : nodeHello(value)),
  refused: shape({ type: exactly('refused'), reason: name, message: printable }),
  envelope: shape<Frame & { readonly type: 'envelope' }>({ type: exactly('envelope'), ...envelopeFields }),
  greeting,
  request: shape({ type: exactly('request'), id: integer(0), request: readRequest }),
  response: shape({ type: exactly('response'), id: integer(0), response: readResponse }),
  ping: shape({ type: exactly('ping') }),
  pong: shape({ type: exactly('pong') }),
});

/** Checks that a value decoded by msgpack is a valid frame. */
export function validateFrame(value: unknown): DecodedFrame {
  try {
    return otherVersion(value) ?? readFrame(value);
  } catch (error) {
    if (!(error instanceof MalformedFrameError)) throw error;
    return { type: 'malformed', problem: error.message };
  }
}

/** Detects a hello from another protocol version. This is checked first, because its other fields are unknown. */
function otherVersion(value: unknown): DecodedFrame | undefined {
  const { type, version: announced, as } = plainObject(value);
  if (!Number.isSafeInteger(announced) || announced === wireVersion || text(type) !== 'hello')
    return undefined;
  if (announced === handshakeWireVersion && as !== undefined && text(as) === 'node') return undefined;
  return { type: 'other-version', version: announced as number };
}

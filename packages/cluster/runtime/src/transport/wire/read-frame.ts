import type { Message, Message1b } from '@synod/roles';
import type { ClientRequest, ClientResponse } from '../../client/client.js';
import type { Envelope } from '../transport.js';
import {
  exactly,
  Malformed,
  mapOf,
  name,
  oneOf,
  optional,
  plain,
  type Read,
  sentence,
  shape,
  text,
  whole,
} from './shape.js';
import {
  type ClientHello,
  type Decoded,
  type Frame,
  greetingVersion,
  type NodeHello,
  wireVersion,
} from './wire-frame.js';

const bal = whole(0);
const val = text;

const fields1b = shape<Message1b>({
  type: exactly('1b'),
  acc: name,
  bal,
  mbal: whole(-1),
  mval: optional(val),
});

/** Reads a message between nodes, with every number in its range. */
const readMessage: Read<Message> = oneOf<Message>({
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
  if ((mbal === -1) !== (mval === undefined)) throw new Malformed('a vote has only one of ballot and value');
  return { type, acc, bal: promised, mbal, mval };
}

/** The largest number of processes in a vector clock. */
const clockLimit = 1000;

const envelopeFields: {
  readonly instance: Read<string>;
  readonly message: Read<Message>;
  readonly clock: Read<Envelope['clock']>;
} = {
  instance: name,
  message: readMessage,
  clock: optional(mapOf(whole(0), clockLimit)),
};

/** Checks an envelope before it is sent. If it broke a rule, the other nodes would close the connection. */
export const readEnvelope: Read<Envelope> = shape<Envelope>(envelopeFields);

const version: Read<typeof wireVersion> = (value) => {
  if (value !== wireVersion) throw new Malformed('a version is missing');
  return wireVersion;
};

const nodeHello = shape<NodeHello>({
  type: exactly('hello'),
  as: exactly('node'),
  version: (value) => (value === greetingVersion ? greetingVersion : version(value)),
  cluster: name,
  configuration: name,
  node: name,
});

const truth: Read<boolean> = (value) => {
  if (typeof value !== 'boolean') throw new Malformed('true or false is missing');
  return value;
};

const clientHello = shape<ClientHello>({
  type: exactly('hello'),
  as: exactly('client'),
  version,
  cluster: optional(name),
  admin: optional((value) => truth(value) || undefined),
});

export const readRequest: Read<ClientRequest> = oneOf<ClientRequest>({
  propose: shape({ type: exactly('propose'), instance: name, value: text }),
  query: shape({ type: exactly('query'), instance: name }),
  status: shape({ type: exactly('status') }),
});

const scalar: Read<string | number | boolean> = (value) => {
  if (typeof value === 'boolean') return value;
  if (typeof value === 'number' && Number.isFinite(value)) return value;
  return sentence(value);
};

/** Reads an answer of a node. */
export const readResponse: Read<ClientResponse> = oneOf<ClientResponse>({
  chosen: shape({ type: exactly('chosen'), val: text }),
  unknown: shape({ type: exactly('unknown') }),
  status: shape({ type: exactly('status'), status: mapOf(scalar, 1000) }),
  failed: shape({ type: exactly('failed'), code: name, message: sentence }),
});

const greeting = shape<Frame & { readonly type: 'greeting' }>({
  type: exactly('greeting'),
  identity: name,
  met: truth,
  position: whole(0),
  confirms: optional(name),
  refuses: optional(name),
  heard: optional(whole(0)),
  asks: optional((value) => truth(value) || undefined),
});

const read: Read<Frame> = oneOf<Exclude<Frame, { readonly type: 'bytes' }>>({
  hello: (value) => (text(plain(value)['as']) === 'client' ? clientHello(value) : nodeHello(value)),
  refused: shape({ type: exactly('refused'), reason: name, message: sentence }),
  envelope: shape<Frame & { readonly type: 'envelope' }>({ type: exactly('envelope'), ...envelopeFields }),
  greeting,
  request: shape({ type: exactly('request'), id: whole(0), request: readRequest }),
  response: shape({ type: exactly('response'), id: whole(0), response: readResponse }),
  ping: shape({ type: exactly('ping') }),
  pong: shape({ type: exactly('pong') }),
});

/** Reads a frame from any value that msgpack has decoded. */
export function readFrame(value: unknown): Decoded {
  try {
    return otherVersion(value) ?? read(value);
  } catch (error) {
    if (!(error instanceof Malformed)) throw error;
    return { type: 'malformed', problem: error.message };
  }
}

/** This comes first, because only the other version knows the rest of its hello. */
function otherVersion(value: unknown): Decoded | undefined {
  const { type, version: given, as } = plain(value);
  if (!Number.isSafeInteger(given) || given === wireVersion || text(type) !== 'hello') return undefined;
  if (given === greetingVersion && as !== undefined && text(as) === 'node') return undefined;
  return { type: 'other-version', version: given as number };
}

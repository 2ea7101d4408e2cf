import { encodeData } from '../../src/protocol/data.js';
import { encodeEntry } from '../../src/protocol/entry.js';

const numbers = [0, 1, -1, 0.5, Number.NaN, Infinity, 2 ** 32, 2 ** 48 - 1, 2 ** 48, 2 ** 53 - 1, 2 ** 64];
const words = ['', '0', '1', '-1', 'keep', 'auto', 'txn'];
const texts = ['9223372036854775807', '-9223372036854775808', '9'.repeat(19), 'constructor', '\ud800'];
const containers: readonly unknown[] = [
  [],
  [null],
  [[]],
  [{}],
  {},
  { length: 2 ** 32 },
  { toString: 1, valueOf: 1 },
];
const buffers = [Buffer.of(), Buffer.of(0), Buffer.of(255, 255), Buffer.alloc(17_000, 1)];
const deep: unknown = JSON.parse(`${'['.repeat(60)}${']'.repeat(60)}`);
const extremes: readonly unknown[] = [
  null,
  true,
  ...numbers,
  ...words,
  ...texts,
  ...containers,
  ...buffers,
  deep,
];

/**
 * A seeded log for a store: valid commands of every type in which some fields are replaced by extreme or ill-typed
 * values, commands with damaged bytes, and the entries that change how commands are treated.
 */
export function* hostileLog(seed: number, length: number): Generator<Uint8Array> {
  let random = seed;
  const below = (limit: number) => (random = (random * 48_271) % 2_147_483_647) % limit;
  const oneOf = <T>(...all: readonly T[]) => all[below(all.length)] as T;
  const key = () => Buffer.of(below(6));
  const interval = () => ({ key: key(), rangeEnd: oneOf(undefined, key(), Buffer.of(0)) });
  const id = () => String(1 + below(3));
  let [index, session, sequence] = [0, 0, 0];
  const list = (make: () => object) => Array.from({ length: below(4) }, make);
  const damage = (fields: object): object =>
    Object.fromEntries(
      Object.entries(fields).map(([name, value]) => [name, below(25) === 0 ? oneOf(...extremes) : value]),
    );
  const condition = () =>
    damage({
      ...interval(),
      target: oneOf('version', 'mod', 'lease'),
      result: oneOf('=', '!=', '<', '>'),
      value: below(3),
    });
  const range = () => ({
    type: oneOf('range', 'filtered-range'),
    ...interval(),
    revision: oneOf(0, below(1 + (index >> 3))),
    limit: below(3),
    sort: oneOf('key', 'value', 'mod'),
    descending: oneOf(true, false),
    countOnly: below(5) === 0,
    minModRevision: below(50),
  });
  const txn = (depth: number): object => {
    const nested = () => operation(depth + 1);
    return {
      type: 'txn',
      large: below(9) === 0,
      compare: list(condition),
      success: list(nested),
      failure: list(nested),
    };
  };
  const operation = (depth: number): object =>
    damage(
      oneOf<() => object>(
        () => ({
          type: 'put',
          key: key(),
          value: key(),
          lease: oneOf<unknown>(0, 0, session, id()),
          prevKv: true,
        }),
        () => ({ type: 'delete', ...interval(), prevKv: oneOf(true, false) }),
        depth === 0 ? () => txn(0) : range,
        depth < 3 && below(3) === 0 ? () => txn(depth) : () => ({ type: 'put', key: key(), value: key() }),
      )(),
    );
  const other = () =>
    oneOf<object>(
      { type: oneOf('grant', 'grant', 'renew', 'revoke'), id: id(), ttl: 1000 },
      { type: 'compact', revision: below(1 + (index >> 3)) },
      { type: 'quota', bytes: oneOf(1000, 1e9, 1e9), history: oneOf(0, 2000, 1e9), mode: 'managed' },
      {
        type: 'note',
        name: oneOf('setting maxTxnOps', 'setting autoCompaction', 'x'),
        text: oneOf('64', 'false', undefined),
      },
    );
  const command = (): Uint8Array => {
    const bytes = encodeData(
      below(50) === 0 ? oneOf(...extremes) : below(4) === 0 ? damage(other()) : operation(0),
    );
    if (below(15) === 0) bytes[below(bytes.length)] = below(256);
    return below(50) === 0 ? bytes.subarray(0, below(bytes.length)) : bytes;
  };
  for (index = 1; index <= length; index += 1) {
    if (index % 200 === 1) {
      [session, sequence] = [index, 0];
      yield encodeEntry({ type: 'open', ttl: 1000 });
    } else if (index % 200 === 0) yield encodeEntry({ type: 'close', session });
    else if (index === (length >> 2) + 2) yield encodeEntry({ type: 'upgrade' });
    else if (below(60) === 0) yield encodeEntry({ type: 'low-disk', isLowDisk: below(6) === 0 });
    else {
      sequence += 1;
      yield encodeEntry({ type: 'run', session, sequence, ackedSequence: sequence - 1, command: command() });
    }
  }
}

/** A transaction that reads a value `reads` times after it has put it. No read finds anything before the transaction. */
export function rereadingTransaction(valueBytes: number, reads: number): object {
  const key = Buffer.from('large');
  const put = { type: 'put', key, value: Buffer.alloc(valueBytes, 7) };
  const small = Array.from({ length: 20 }, (_, i) => ({
    type: 'put',
    key: Buffer.of(200, i),
    value: Buffer.of(),
  }));
  const range = { type: 'range', key, rangeEnd: Buffer.of(0) };
  return { type: 'txn', success: [put, ...small, ...Array.from({ length: reads }, () => range)] };
}

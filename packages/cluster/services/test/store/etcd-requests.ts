export type Json = Readonly<Record<string, unknown>>;

/** Creates a request for the store's current revision: its path below `/v3/kv`, and its body. */
export type Request = (revision: number) => readonly [path: string, body: Json];

const base64 = (text: string): string => Buffer.from(text, 'latin1').toString('base64');

const keys = ['\0', '\0\0', 'a', 'ab', 'b', 'b\0', 'c', 'e/1', 'e/2', '\xff', '\xff\xff'].map(base64);
const values = ['', '1', '2', '\xff'].map(base64);

/** A fixed pseudo-random sequence of etcd requests that exercise a few keys in many ways. */
export function requests(count: number): readonly Request[] {
  let seed = 1;
  const randomBelow = (bound: number): number => {
    seed = (seed * 1_103_515_245 + 12_345) % 2 ** 31;
    return Math.floor(seed / 65_536) % bound;
  };
  const pick = <T>(all: readonly T[]): T => all[randomBelow(all.length)] as T;
  const arrayOf = <T>(bound: number, make: () => T): readonly T[] =>
    Array.from({ length: randomBelow(bound) }, make);
  const optional = (field: Json): Json => (randomBelow(3) === 0 ? field : {});
  const keyRange = (ends: readonly string[], oneIn = 2): Json => ({
    key: pick(keys),
    ...(randomBelow(oneIn) === 0 && { range_end: pick(ends) }),
  });
  const put = (): Json => ({ key: pick(keys), value: pick(values), ...optional({ prev_kv: true }) });
  const range = (revision: number): Json => ({
    ...keyRange([...keys, base64('\0')]),
    ...optional({ revision: Math.max(0, revision + 1 - randomBelow(12)) }),
    ...optional({ limit: randomBelow(4) }),
    ...optional({ keys_only: true }),
    ...(randomBelow(9) === 0 && { count_only: true }),
    // etcd does not define the order of ties when sorting by anything but the key.
    ...optional({ sort_target: 'KEY', sort_order: pick(['ASCEND', 'DESCEND']) }),
  });
  const deletion = (ends = keys): Json => ({ ...keyRange(ends, 7), ...optional({ prev_kv: true }) });
  const operation = (revision: number): Json => {
    const kind = randomBelow(3);
    if (kind === 0) return { request_put: put() };
    // etcd does not detect that an open-ended deletion overlaps a put.
    if (kind === 1) return { request_delete_range: deletion(keys.slice(1)) };
    return { request_range: range(revision) };
  };
  const comparison = (revision: number): Json => {
    const recent = Math.max(0, revision - randomBelow(9));
    const operand = pick([
      { target: 'VALUE', value: pick(values) },
      { target: 'VERSION', version: randomBelow(3) },
      { target: 'CREATE', create_revision: recent },
      { target: 'MOD', mod_revision: recent },
      { target: 'LEASE', lease: randomBelow(2) },
    ]);
    return { ...keyRange(keys), ...operand, result: pick(['EQUAL', 'NOT_EQUAL', 'LESS', 'GREATER']) };
  };
  const request: Request = (revision) => {
    const kind = randomBelow(40);
    if (kind === 0) return ['compaction', { revision: Math.max(0, revision + 1 - randomBelow(15)) }];
    if (kind < 14) return ['put', put()];
    if (kind < 18) return ['deleterange', deletion([...keys, base64('\0')])];
    if (kind < 27) return ['range', range(revision)];
    const parts = (): readonly Json[] => arrayOf(4, () => operation(revision));
    const compare = arrayOf(3, () => comparison(revision));
    return ['txn', { compare, success: parts(), failure: parts() }];
  };
  return Array.from({ length: count }, () => request);
}

const errors = {
  compacted: /has been compacted/,
  'future-revision': /is a future revision/,
  'duplicate-key': /duplicate key/,
};

const numericFields = new Set(['count', 'deleted', 'create_revision', 'mod_revision', 'version', 'lease']);

/**
 * Normalizes an etcd response for comparison: keeps only the header's revision, maps error messages to codes, and
 * parses the numbers that etcd encodes as strings. etcd omits default values.
 */
export function normalizeResponse(response: unknown): unknown {
  if (Array.isArray(response)) return response.map(normalizeResponse);
  if (typeof response !== 'object' || response === null) return response;
  const { header, message, ...rest } = response as Json;
  if (typeof message === 'string')
    return Object.entries(errors).find(([, pattern]) => pattern.test(message))?.[0] ?? message;
  const fields = Object.entries(rest).map(([name, value]) => [
    name,
    numericFields.has(name) ? Number(value) : normalizeResponse(value),
  ]);
  const revision = header === undefined ? {} : { revision: Number((header as Json)['revision']) };
  return { ...revision, ...Object.fromEntries(fields) };
}

/** An object of JSON. */
export type Json = Readonly<Record<string, unknown>>;

/** Makes a request when the revision of the store is known: its path below `/v3/kv`, and its body. */
export type Request = (revision: number) => readonly [path: string, body: Json];

const base64 = (text: string): string => Buffer.from(text, 'latin1').toString('base64');

const keys = ['\0', '\0\0', 'a', 'ab', 'b', 'b\0', 'c', 'e/1', 'e/2', '\xff', '\xff\xff'].map(base64);
const values = ['', '1', '2', '\xff'].map(base64);

/** Requests to etcd that touch few keys in many ways. They are the same each time. */
export function requests(count: number): readonly Request[] {
  let seed = 1;
  const below = (most: number): number => {
    seed = (seed * 1_103_515_245 + 12_345) % 2 ** 31;
    return Math.floor(seed / 65_536) % most;
  };
  const one = <T>(all: readonly T[]): T => all[below(all.length)] as T;
  const some = <T>(most: number, make: () => T): readonly T[] => Array.from({ length: below(most) }, make);
  const sometimes = (field: Json): Json => (below(3) === 0 ? field : {});
  const span = (ends: readonly string[], often = 2): Json => ({
    key: one(keys),
    ...(below(often) === 0 && { range_end: one(ends) }),
  });
  const put = (): Json => ({ key: one(keys), value: one(values), ...sometimes({ prev_kv: true }) });
  const range = (revision: number): Json => ({
    ...span([...keys, base64('\0')]),
    ...sometimes({ revision: Math.max(0, revision + 1 - below(12)) }),
    ...sometimes({ limit: below(4) }),
    ...sometimes({ keys_only: true }),
    ...(below(9) === 0 && { count_only: true }),
    // What is equal in another target than the key has no order in etcd.
    ...sometimes({ sort_target: 'KEY', sort_order: one(['ASCEND', 'DESCEND']) }),
  });
  const deletion = (ends = keys): Json => ({ ...span(ends, 7), ...sometimes({ prev_kv: true }) });
  const operation = (revision: number): Json => {
    const kind = below(3);
    if (kind === 0) return { request_put: put() };
    // etcd does not see that a deletion of all keys from one on meets a put.
    if (kind === 1) return { request_delete_range: deletion(keys.slice(1)) };
    return { request_range: range(revision) };
  };
  const comparison = (revision: number): Json => {
    const near = Math.max(0, revision - below(9));
    const wanted = one([
      { target: 'VALUE', value: one(values) },
      { target: 'VERSION', version: below(3) },
      { target: 'CREATE', create_revision: near },
      { target: 'MOD', mod_revision: near },
      { target: 'LEASE', lease: below(2) },
    ]);
    return { ...span(keys), ...wanted, result: one(['EQUAL', 'NOT_EQUAL', 'LESS', 'GREATER']) };
  };
  const request: Request = (revision) => {
    const kind = below(40);
    if (kind === 0) return ['compaction', { revision: Math.max(0, revision + 1 - below(15)) }];
    if (kind < 14) return ['put', put()];
    if (kind < 18) return ['deleterange', deletion([...keys, base64('\0')])];
    if (kind < 27) return ['range', range(revision)];
    const parts = (): readonly Json[] => some(4, () => operation(revision));
    const compare = some(3, () => comparison(revision));
    return ['txn', { compare, success: parts(), failure: parts() }];
  };
  return Array.from({ length: count }, () => request);
}

const errors = {
  compacted: /has been compacted/,
  'future-revision': /is a future revision/,
  'duplicate-key': /duplicate key/,
};

const numbers = new Set(['count', 'deleted', 'create_revision', 'mod_revision', 'version', 'lease']);

/** An answer of etcd without what says nothing of the store. It writes numbers as texts, and leaves out what is 0 or empty. */
export function plainAnswer(answer: unknown): unknown {
  if (Array.isArray(answer)) return answer.map(plainAnswer);
  if (typeof answer !== 'object' || answer === null) return answer;
  const { header, message, ...rest } = answer as Json;
  if (typeof message === 'string')
    return Object.entries(errors).find(([, pattern]) => pattern.test(message))?.[0] ?? message;
  const fields = Object.entries(rest).map(([name, value]) => [
    name,
    numbers.has(name) ? Number(value) : plainAnswer(value),
  ]);
  const revision = header === undefined ? {} : { revision: Number((header as Json)['revision']) };
  return { ...revision, ...Object.fromEntries(fields) };
}

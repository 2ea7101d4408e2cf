import * as fc from 'fast-check';
import type { CommandV2 } from '../../src/store/commands-v2.js';

/** Bytes that would sort differently as text, and keys that are prefixes of others. */
const key = fc
  .constantFrom('\x00', 'a', 'a\x00', 'a\xff', 'b', '\x7f', '\x80', '\xff', '\xff\xff')
  .map((text) => Buffer.from(text, 'latin1'));
const rangeEnd = fc.option(fc.oneof(fc.constantFrom(Buffer.of(), Buffer.of(0)), key), { nil: undefined });
const range = fc.record({ key, rangeEnd });
const id = fc.constantFrom('7', '-9223372036854775808');
const put = fc.record({
  type: fc.constant('put' as const),
  key,
  value: fc
    .constantFrom('', '1', '\xff', '2', 'keep')
    .map((text) => (text === 'keep' ? text : Buffer.from(text, 'latin1'))),
  lease: fc.oneof({ weight: 3, arbitrary: fc.constantFrom(undefined, 0, 7, 8, 9, 'keep') }, id),
  prevKv: fc.boolean(),
});
const deletion = fc.record({ type: fc.constant('delete' as const), key, rangeEnd, prevKv: fc.boolean() });
const plainQuery = fc.record({
  type: fc.constant('range' as const),
  key,
  rangeEnd,
  revision: fc.oneof(fc.constant(0), fc.nat(25)),
  limit: fc.nat(3),
  keysOnly: fc.boolean(),
  countOnly: fc.boolean(),
  sort: fc.constantFrom(
    'key' as const,
    'version' as const,
    'create' as const,
    'mod' as const,
    'value' as const,
  ),
  descending: fc.boolean(),
});
const bound = fc.oneof({ weight: 2, arbitrary: fc.constant(0) }, fc.integer({ min: -1, max: 12 }));
const bounds = fc.record({
  minModRevision: bound,
  maxModRevision: bound,
  minCreateRevision: bound,
  maxCreateRevision: bound,
});
const query = fc.oneof(
  plainQuery,
  fc
    .tuple(plainQuery, bounds)
    .map(([plain, filters]) => ({ ...plain, ...filters, type: 'filtered-range' as const })),
);
const comparison = fc
  .tuple(range, fc.constantFrom('=' as const, '!=' as const, '<' as const, '>' as const))
  .chain(([keyRange, result]) =>
    fc.oneof(
      fc
        .constantFrom(Buffer.of(), Buffer.from('1'))
        .map((value) => ({ ...keyRange, result, value, target: 'value' as const })),
      fc
        .tuple(
          fc.integer({ min: -1, max: 8 }),
          fc.constantFrom('version' as const, 'create' as const, 'mod' as const, 'lease' as const),
        )
        .map(([value, target]) => ({ ...keyRange, result, value, target })),
      fc
        .oneof(id, fc.constant('0'))
        .map((value) => ({ ...keyRange, result, value, target: 'lease' as const })),
    ),
  );
const txnOf = <Part>(part: fc.Arbitrary<Part>, maxLength: number) =>
  fc.record({
    type: fc.constant('txn' as const),
    compare: fc.array(comparison, { maxLength: 2 }),
    success: fc.array(part, { maxLength }),
    failure: fc.array(part, { maxLength }),
  });
const leafOperation = fc.oneof(put, deletion, query);
const txn = fc.oneof(
  txnOf(leafOperation, 4),
  txnOf(fc.oneof(leafOperation, txnOf(fc.oneof(leafOperation, txnOf(leafOperation, 1)), 2)), 2),
);
const command: fc.Arbitrary<CommandV2> = fc.oneof(
  { weight: 2, arbitrary: fc.record({ type: fc.constant('grant' as const), id, ttl: fc.nat() }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('revoke' as const), id }) },
  { weight: 6, arbitrary: put },
  { weight: 3, arbitrary: deletion },
  { weight: 6, arbitrary: txn },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('compact' as const), revision: fc.nat(25) }) },
  {
    weight: 1,
    arbitrary: fc.record({
      type: fc.constant('quota' as const),
      bytes: fc.constantFrom(900, 5000),
      history: fc.constantFrom(1000, 9000),
    }),
  },
);
export const step = fc.oneof(
  { weight: 12, arbitrary: command },
  { weight: 12, arbitrary: query },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('end' as const), lease: fc.constantFrom(7, 8) }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('copy' as const) }) },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant('subscribe' as const),
      range,
      revision: fc.nat(25),
      repliesPerSubscription: fc.integer({ min: 1, max: 9 }),
    }),
  },
);

export type Step = typeof step extends fc.Arbitrary<infer One> ? One : never;

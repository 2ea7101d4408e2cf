import type { Model } from '@synod/state-space/internal';
import { beforeAll, describe, expect, it } from 'vitest';
import { readMappedLog } from '../src/mapping/read-log.js';
import { orderEvents } from '../src/order.js';
import { FinishedKeys } from '../src/partition/finished-keys.js';
import { splitInstances } from '../src/partition/instances.js';
import { joinTraces } from '../src/read/join.js';
import type { TraceReport } from '../src/report/report.js';
import { checkTrace, reportTrace } from '../src/run/check-trace.js';
import type { ReportOptions } from '../src/run/report-run.js';
import { validateTrace } from '../src/run/validate-trace.js';
import { divergenceText } from '../src/text/divergence.js';
import { headline } from '../src/text/headline.js';
import { log, mapping, rejectionOf, traced } from './mapping-log.js';
import { modelOfText } from './text-model.js';

const orderModule = `---- MODULE Spec ----
VARIABLE status
Init == status = "none"
Place == status = "none" /\\ status' = "placed"
Pay == status = "placed" /\\ status' = "paid"
Ship == status = "paid" /\\ status' = "shipped"
Refund == status = "shipped" /\\ status' = "refunded"
Next == Place \\/ Pay \\/ Ship \\/ Refund
NoRefund == status # "refunded"
====`;

let model: Model;
beforeAll(async () => {
  model = await modelOfText(orderModule, 'INIT Init NEXT Next INVARIANT NoRefund');
});

const anyAction = { when: { '$.do': { exists: true } }, action: '$.do' };
const fields = { partitionBy: '$.id', lines: [anyAction, { ignore: true }] };
const withFinal = {
  ...fields,
  lines: [{ when: { '$.do': 'Ship' }, action: 'Ship', final: true }, anyAction],
};

/** `Place:a Pay:a` as log lines. */
function steps(text: string): readonly object[] {
  return text.split(' ').map((step) => ({ do: step.split(':')[0], id: step.split(':')[1] }));
}

async function report(map: object, lines: readonly unknown[], options?: ReportOptions): Promise<TraceReport> {
  return reportTrace(await traced(map, ...lines), model, ['log'], options);
}

describe('a partitioned log', () => {
  it('explains a diverging instance with its key and the lines of the log', async () => {
    const lines = [
      ...steps('Place:17 Place:18 Pay:17'),
      {},
      ...steps('Place:19 Ship:17 Pay:19 Ship:18 Ship:19'),
    ];
    const found = await report(fields, lines);
    expect(found).toMatchObject({
      verdict: 'diverges',
      events: 8,
      matched: 7,
      divergence: { first: { line: 8 } },
      instances: { total: 3, diverging: 1, inconclusive: 0, reports: [{ key: '18', events: 2, matched: 1 }] },
    });
    expect(headline(found)).toBe('log:8: Spec does not allow Ship here (instance 18; 1 of 2 events match)');
    expect(divergenceText(found)).toContain('false: status = "paid"');
  });

  it('counts every diverging instance, and lists the first five by line', async () => {
    const ids = Array.from({ length: 20 }, (_, i) => `k${i}`);
    const lines = [
      ...ids.map((id) => ({ do: 'Place', id })),
      ...ids.toReversed().map((id) => ({ do: 'Ship', id })),
    ];
    for (const map of [fields, withFinal]) {
      const found = await report(map, lines);
      expect(found.instances).toMatchObject({ total: 20, diverging: 20 });
      expect(found.instances?.reports.map(({ key }) => key)).toEqual(['k19', 'k18', 'k17', 'k16', 'k15']);
      expect(divergenceText(found)).toMatch(/and 15 more diverging instances$/);
    }
  });

  it('evaluates invariants in each instance', async () => {
    const lines = ['a', 'b', 'c'].flatMap((id) =>
      steps(`Place:${id} Pay:${id} Ship:${id}${id === 'a' ? '' : ` Refund:${id}`}`),
    );
    const message =
      'log:7: invariant NoRefund is violated at this event (instance b), and in 1 other instance';
    expect(await report(fields, lines)).toMatchObject({
      invariants: [{ message }],
      verdict: 'diverges',
      instances: { diverging: 2, reports: [{ key: 'b' }, { key: 'c' }] },
    });
  });

  it('is inconclusive if one instance is, unless another diverges', async () => {
    const lines = steps('Place:a Place:b Lose:b');
    expect(await report(fields, lines)).toMatchObject({
      verdict: 'could not tell',
      reason: expect.stringMatching(/^log:3: action: Spec has no action Lose.*\(instance b\)$/),
      instances: { inconclusive: 1 },
    });
    expect((await report(fields, [...lines, ...steps('Ship:a')])).verdict).toBe('diverges');
  });

  it('does not count a step of another instance as the original of a repeat', async () => {
    const map = { ...fields, repeatable: ['Pay'] };
    expect((await report(map, steps('Place:z Place:a Pay:a Pay:a'))).verdict).toBe('conforms');
    expect((await report(map, steps('Place:a Pay:a Pay:b'))).instances?.reports).toMatchObject([
      { key: 'b' },
    ]);
  });

  it('reports a {} that matched by accident in a later instance', async () => {
    const text = "---- MODULE Spec ----\nVARIABLE f\nInit == f = [a |-> 0]\nNext == f' = f\n====";
    const map = { partitionBy: '$.id', lines: [{ state: { f: '$.f' } }] };
    const trace = await traced(map, { id: 1, f: { a: 0 } }, { id: 2, f: {} });
    const found = reportTrace(trace, await modelOfText(text, 'INIT Init NEXT Next'), ['log'], {});
    expect(found).toMatchObject({ verdict: 'could not tell', reason: expect.stringContaining('log:2') });
  });

  it('is inconclusive past the limit of open instances', async () => {
    const lines = steps('Place:a Pay:a Ship:a Place:b Place:c');
    expect((await report({ ...withFinal, maxOpenInstances: 2 }, lines)).verdict).toBe('conforms');
    expect(await report({ ...fields, maxOpenInstances: 2 }, lines)).toMatchObject({
      verdict: 'could not tell',
      reason: expect.stringContaining('log:5: more than 2 instances are open'),
    });
    const diverging = steps('Ship:a Place:b Place:c');
    expect((await report({ ...fields, maxOpenInstances: 2 }, diverging)).verdict).toBe('diverges');
  });

  it('gives checkTrace the diverging instance, and an error if it is inconclusive', async () => {
    const { validation } = checkTrace(await traced(fields, ...steps('Place:a Ship:b')), model, ['log']);
    expect(validation.outcome).toMatchObject({ conforms: false, first: { key: 'b' } });
    const late = await traced(withFinal, ...steps('Place:a Pay:a Ship:a Refund:a'));
    expect(() => checkTrace(late, model, ['log'])).toThrow('follows the final event');
  });

  it('is refused by the code that validates a single run', async () => {
    const trace = await traced(fields, ...steps('Place:a Pay:b'));
    expect(() => validateTrace(trace, model.space)).toThrow('partitionBy: validateTrace');
    expect(() => orderEvents(trace)).toThrow('partitionBy');
  });
});

describe('a key', () => {
  const keysOf = async (partitionBy: unknown, ...lines: readonly unknown[]): Promise<readonly unknown[]> =>
    splitInstances(await traced({ partitionBy, lines: [{ action: 'Place' }] }, ...lines)).map(
      ({ key }) => key,
    );

  it('is compared as text, with all of its digits', async () => {
    const ids = [
      '17',
      '"17"',
      '"017"',
      '9007199254740992',
      '9007199254740993',
      '"9007199254740993"',
      '"__proto__"',
    ];
    expect(await keysOf('$.id', ...ids.map((id) => `{"id":${id}}`))).toEqual([
      '17',
      '017',
      '9007199254740992',
      '9007199254740993',
      '__proto__',
    ]);
  });

  it('keeps the parts of a list apart', async () => {
    const keys = [
      ['a,b', 'c'],
      ['a', 'b,c'],
      ['a","b', 'c'],
      ['a', 'b","c'],
    ];
    expect(await keysOf(['$.x', '$.y'], ...keys.map(([x, y]) => ({ x, y })))).toEqual(keys);
  });

  it('may be a capture group', async () => {
    const lines = [{ when: { '$.msg': { match: '^order (?<id>\\d+)' } }, action: 'Place' }];
    const trace = await traced({ partitionBy: '$<id>', lines }, { msg: 'order 1' }, { msg: 'order 2' });
    expect(splitInstances(trace).map(({ key }) => key)).toEqual(['1', '2']);
  });

  it.each([undefined, null, '', [], { a: 1 }, 1e21])('that is %j makes the event unreadable', async (id) => {
    const lines = [...steps('Place:a'), { do: 'Pay', id }];
    expect(await report(fields, lines)).toMatchObject({
      verdict: 'could not tell',
      skippedLines: [{ lines: [2] }],
      warnings: [expect.stringContaining('no key for "partitionBy"')],
    });
    // It may be the step that the instance lacks.
    expect((await report(fields, [...lines, ...steps('Ship:a')])).verdict).toBe('could not tell');
  });

  it('with a lost character makes the event unreadable', async () => {
    const map = { format: 'journald', partitionBy: '$.MESSAGE', lines: [{ action: '$.DO' }] };
    for (const MESSAGE of [[0x61, 0xe9], 'a\ufffd']) {
      const lines = [
        { DO: 'Place', MESSAGE: 'é' },
        { DO: 'Place', MESSAGE },
      ];
      expect(await report(map, lines)).toMatchObject({
        verdict: 'could not tell',
        warnings: [expect.stringContaining('not valid UTF-8')],
      });
    }
  });

  it.each([{}, { partitionBy: '$<k>', let: { id: '$.id', k: 'order-$<id>' } }])(
    'without a value in logfmt makes the event unreadable: %j',
    async (extra) => {
      const lines = ['do=Place id=true retried', 'do=Pay id'];
      expect(await report({ ...fields, format: 'logfmt', ...extra }, lines)).toMatchObject({
        verdict: 'could not tell',
        skippedLines: [{ lines: [2] }],
        warnings: [expect.stringContaining('$.id has no value')],
      });
    },
  );

  it('that is missing excuses only the divergences after it', async () => {
    const failing = Array.from({ length: 7 }, (_, i) => ({ do: 'Ship', id: i }));
    const found = await report(fields, [...failing, { do: 'Pay' }, ...steps('Ship:late')]);
    expect(found.instances).toMatchObject({ diverging: 7, inconclusive: 1 });
  });

  it('cannot write to the terminal', async () => {
    const found = await report(fields, [{ do: 'Ship', id: '\u001b[2J\n\u202e' }]);
    expect(divergenceText(found)?.split('\n')[0]).toMatch(/^[ -~]+match\w*\)$/);
  });

  it.each([
    [{ partitionBy: 'order' }, 'partitionBy: expected a path like $.order'],
    [{ partitionBy: [] }, 'partitionBy: must be a path or a non-empty array of paths'],
    [{ partitionBy: '$.a..b' }, 'partitionBy: $.a..b is not a valid path'],
    [{ partitionBy: '$<id>' }, 'partitionBy: $<id> is not defined'],
    [{ maxOpenInstances: 5 }, 'maxOpenInstances: requires "partitionBy"'],
    [{ lines: withFinal.lines }, 'rule 1: "final" requires "partitionBy"'],
    [{ ...fields, lines: [anyAction, { ignore: true, final: true }] }, 'only an event can end an instance'],
  ])('in %j is rejected', async (map, message) => {
    expect(await rejectionOf(() => mapping({ lines: [anyAction], ...map }))).toContain(message);
  });
});

describe('an event after the final one', () => {
  const shipped = 'Place:z Pay:z Ship:z Place:a Pay:a Ship:a';

  it.each([
    ['Ship', {}],
    ['Place', {}],
    // A new run of the same key would allow this.
    ['Ship', { hidden: ['Place', 'Pay'] }],
  ])('diverges if the specification rejects it: %s with %j', async (action, extra) => {
    const found = await report({ ...withFinal, ...extra }, steps(`${shipped} ${action}:a ${action}:a`));
    expect(found.instances).toMatchObject({ total: 2, diverging: 1, unfinished: 0 });
    expect(headline(found)).toBe(
      `log:7: Spec does not allow ${action} here (instance a; after its final event)`,
    );
  });

  it.each([
    ['Refund', {}],
    ['Ship', { repeatable: ['Ship'] }],
  ])('is inconclusive if it may be allowed: %s with %j', async (action, extra) => {
    expect(await report({ ...withFinal, ...extra }, steps(`${shipped} ${action}:a`))).toMatchObject({
      verdict: 'could not tell',
      reason: expect.stringContaining('log:7: this event follows the final event'),
    });
  });

  it('is recognised among many finished keys', () => {
    const keys = new FinishedKeys();
    const numbers = Array.from({ length: 20_000 }, (_, i) => i);
    for (const i of numbers) keys.set(`o-${i}`, i);
    expect(numbers.filter((i) => keys.get(`o-${i}`) !== i || keys.get(`p-${i}`) !== undefined)).toEqual([]);
  });
});

describe('the order of an instance', () => {
  async function joined(map: object, ...logs: readonly (readonly unknown[])[]): Promise<TraceReport> {
    const counts = new Map<string, number>();
    const parts = [];
    for (const [i, lines] of logs.entries())
      parts.push(
        await readMappedLog(mapping(map), { ...log(...lines), file: `log${i}`, part: true, counts }),
      );
    return reportTrace(joinTraces(parts), model, ['log0', 'log1']);
  }
  const timed = (text: string): readonly object[] =>
    text.split(' ').map((step) => {
      const [action, id, time] = step.split(':');
      return { do: action, id, t: Number(time) };
    });

  it.each([
    ['orderBy', { orderBy: '$.t' }],
    [
      'intervals',
      { order: 'interval', every: { process: '$.#file', seq: 'count', start: '$.t', end: '$.t' } },
    ],
  ])('follows %s across files', async (_, order) => {
    const map = { ...withFinal, ...order };
    const shop = timed('Place:a:1 Place:b:2 Ship:b:4 Ship:a:6');
    expect((await joined(map, shop, timed('Pay:a:3 Pay:b:4'))).verdict).toBe('conforms');
    expect((await joined(map, shop, timed('Pay:a:3 Pay:b:5'))).instances).toMatchObject({
      total: 2,
      diverging: 1,
      reports: [{ key: 'b', divergence: { first: { file: 'log0', line: 3 } } }],
    });
  });

  it('keeps the line order of equal timestamps, whatever other instances log between them', async () => {
    const map = { ...fields, orderBy: '$.t' };
    const lines = timed('Pay:a:5 Place:b:6 Place:a:5 Pay:b:7');
    for (const found of [await report(map, lines), await joined(map, lines, timed('Place:c:5'))])
      expect(found.instances).toMatchObject({ diverging: 1, reports: [{ key: 'a' }] });
  });

  it('keeps overlapping events concurrent, whatever other instances log between them', async () => {
    const map = { ...fields, orderBy: { start: '$.t', end: '$.end' } };
    const lines = [
      { do: 'Pay', id: 'a', t: 1, end: 10 },
      { do: 'Place', id: 'b', t: 2, end: 3 },
      { do: 'Place', id: 'a', t: 4, end: 5 },
    ];
    expect((await report(map, lines)).verdict).toBe('conforms');
  });

  it('follows vector clocks that count the events of other instances', async () => {
    const map = { ...fields, order: 'clock', every: { process: '$.p', seq: 'count', clock: '$.c' } };
    const shop = [
      { do: 'Place', id: 'a', p: 's', c: { s: 1 } },
      { do: 'Place', id: 'b', p: 's', c: { s: 2 } },
    ];
    expect((await joined(map, shop, [{ do: 'Pay', id: 'a', p: 't', c: { s: 2, t: 1 } }])).verdict).toBe(
      'conforms',
    );
  });

  it('is the line order of its file, if files are shards', async () => {
    expect((await joined(fields, steps('Place:a Pay:a'), steps('Place:b'))).verdict).toBe('conforms');
    expect(await rejectionOf(() => joined(fields, steps('Place:a'), steps('Pay:a')))).toContain(
      'log1:1: order: instance a also has events in log0',
    );
  });

  it('has its own sequence numbers', async () => {
    const counted = await traced({ ...fields, every: { seq: 'count' } }, ...steps('Place:a Place:b Pay:a'));
    expect(counted.events.map(({ seq }) => seq)).toEqual([0, 0, 1]);
    const numbered = { ...fields, every: { seq: '$.t' } };
    expect((await report(numbered, timed('Place:a:0 Place:b:0 Pay:b:1'))).verdict).toBe('conforms');
    expect((await report(numbered, timed('Place:a:0 Place:b:0 Pay:b:2'))).reason).toContain('jumps from 0');
  });

  it('is compared with its timestamps', async () => {
    const map = { ...fields, every: { start: '$.t', end: '$.t' } };
    const verdictOf = async (text: string): Promise<string> => (await report(map, timed(text))).verdict;
    expect(await verdictOf('Place:a:5 Place:b:1 Pay:b:2')).toBe('conforms');
    expect(await verdictOf('Place:a:5 Place:b:3 Pay:b:2')).toBe('could not tell');
    expect(await verdictOf('Place:a:5 Pay:b:3 Place:b:2')).toBe('could not tell');
  });
});

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { firstMismatch, type ReadReport, type TraceReport } from '@synod/trace-validation/internal';
import { afterAll, describe, expect, it } from 'vitest';
import { type ValidateTracesOptions, validateTraces } from '../src/index.js';

const directory = mkdtempSync(join(tmpdir(), 'synod-violations-'));
afterAll(() => rmSync(directory, { recursive: true }));

function write(name: string, ...lines: readonly string[]): string {
  writeFileSync(join(directory, name), `${lines.join('\n')}\n`);
  return join(directory, name);
}

write(
  'Capped.tla',
  String.raw`---- MODULE Capped ----
EXTENDS Integers
VARIABLE n
Spec == n = 0 /\ [][n < 1 /\ n' = n + 1]_n
====`,
);
const spec = write(
  'Stock.tla',
  String.raw`---- MODULE Stock ----
EXTENDS Integers
CONSTANT Item
VARIABLES shelf, reserved, closed, bins
Init == shelf = [i \in Item |-> 1] /\ reserved = [i \in Item |-> 0] /\ closed = {} /\ bins = [b \in 1..100 |-> 0]
Reserve(i) == shelf[i] > 0 /\ reserved' = [reserved EXCEPT ![i] = @ + 1] /\ UNCHANGED <<shelf, closed, bins>>
Ship(i) == /\ reserved[i] > 0
           /\ reserved' = [reserved EXCEPT ![i] = @ - 1]
           /\ shelf' = [shelf EXCEPT ![i] = @ - 1] /\ UNCHANGED <<closed, bins>>
Close(i) == closed' = closed \cup {i} /\ UNCHANGED <<shelf, reserved, bins>>
Open(i) == closed' = closed \ {i} /\ UNCHANGED <<shelf, reserved, bins>>
Fill(b) == bins' = [bins EXCEPT ![b] = 1] /\ UNCHANGED <<shelf, reserved, closed>>
Audit == UNCHANGED <<shelf, reserved, closed, bins>>
Next == Audit \/ (\E b \in 1..100 : Fill(b)) \/ \E i \in Item : Reserve(i) \/ Ship(i) \/ Close(i) \/ Open(i)
Sound == \A i \in Item : /\ shelf[i] >= 0
                         /\ reserved[i] <= shelf[i]
Empty == \A i \in Item : shelf[i] = 0
IsZero(f, i) == f[i] = 0
Idle == \A i \in closed : IsZero(reserved, i)
Unused == {bins[b] : b \in DOMAIN bins} = {0}
Kept == [][\A i \in Item : shelf'[i] >= shelf[i]]_shelf
Final == \A i \in Item : [](i \in closed => [](reserved[i] = 0))
Frozen == [](closed # {} => [][FALSE \/ UNCHANGED reserved]_reserved)
Never == ~<>(closed # {})
Refines == LET C == INSTANCE Capped WITH n <- reserved["nut"] IN C!Spec
Neither == reserved["bolt"] = 0 /\ reserved["nut"] = 0
Filtered == \A i \in {j \in Item : reserved[j] > 0} : i # "nut"
Branch == IF closed # {} THEN bins[1] = 0 ELSE TRUE
RECURSIVE Sum(_)
Sum(b) == IF b = 0 THEN 0 ELSE bins[b] + Sum(b - 1)
Few == Sum(3) = 0
Moved == [][reserved' # reserved => bins[reserved["nut"] + 1] = 0]_reserved
====`,
);

const event = (action: string, i?: string | number): object => ({
  action,
  ...(i !== undefined && { params: [i] }),
});
const reserveNut = event('Reserve', 'nut');
const overbooking = [reserveNut, event('Reserve', 'bolt'), reserveNut];
const audits = (count: number): readonly object[] => Array.from({ length: count }, () => event('Audit'));

async function validateLines(
  checks: string,
  lines: readonly object[],
  options: ValidateTracesOptions,
): Promise<TraceReport> {
  const cfg = write('Stock.cfg', 'CONSTANT Item = {"bolt", "nut"} INIT Init NEXT Next', checks);
  const trace = write('trace.ndjson', ...lines.map((line) => JSON.stringify(line)));
  const { executions } = await validateTraces([trace], { spec, cfg, ...options });
  return executions[0] as TraceReport;
}

function validate(
  checks: string,
  events: readonly object[],
  options: ValidateTracesOptions = {},
  header: object = {},
): Promise<TraceReport> {
  return validateLines(checks, [{ trace: 1, spec: 'Stock', ...header }, ...events], options);
}

function readFacts({ expression, value, changed, event: cause }: ReadReport): string {
  return [expression, value, changed, cause?.line ?? []].flat().join(' ');
}

/** The line of the violating event, then each false conjunct, then each value that is read. */
function facts({ invariants }: Pick<TraceReport, 'invariants'>): readonly unknown[] {
  const { event: culprit, conjuncts = [], reads = [] } = invariants?.[0]?.explanation ?? {};
  const conditions = conjuncts.map(({ text, line, bindings = {} }) =>
    [line, text, ...Object.values(bindings)].join(' '),
  );
  return [culprit?.line, ...conditions, ...reads.map(readFacts)];
}

const unsound = '16 reserved[i] <= shelf[i] "nut"';
const overbooked = [4, unsound, 'reserved["nut"] 2 by-event 4', 'shelf["nut"] 1 never'];

describe('a violated invariant', () => {
  it.each([
    ['complete', {}, 'diverges'],
    ['followed', { follow: true, signal: AbortSignal.abort() }, 'diverges'],
  ])('is explained: %s', async (_, options, verdict) => {
    const report = await validate('INVARIANT Sound', [...overbooking, event('Audit')], options);
    expect(report.verdict).toBe(verdict);
    expect(facts(report)).toEqual(overbooked);
  });

  it('has no event in the initial state', async () => {
    const report = await validate('INVARIANT Empty', audits(1));
    expect(facts(report)).toEqual([undefined, '17 shelf[i] = 0 "bolt"', 'shelf["bolt"] 1 never']);
  });

  it('is traced through arguments and the sets of quantifiers', async () => {
    const report = await validate('INVARIANT Idle', [
      event('Close', 'nut'),
      event('Close', 'bolt'),
      reserveNut,
    ]);
    expect(facts(report).slice(2)).toEqual([
      String.raw`("nut" \in closed) TRUE by-event 2`,
      'reserved["nut"] 1 by-event 4',
    ]);
  });

  it.each(['bolt', 'nut'])('follows a behaviour that later events allow: %s', async (item) => {
    const seen = { action: 'Audit', state: { reserved: { bolt: 0, nut: 0, [item]: 1 } } };
    const report = await validate('INVARIANT Neither', [event('Reserve'), seen]);
    expect(facts(report).slice(2)).toEqual([`reserved["${item}"] 1 by-event 2`]);
  });

  it.each([
    ['INVARIANT Filtered', [reserveNut], 'reserved', 2],
    ['INVARIANT Branch', [event('Fill', 1), event('Close', 'nut')], 'closed', 3],
    ['INVARIANT Few', [event('Fill', 1)], 'bins', 2],
    ['PROPERTY Moved', [event('Fill', 1), reserveNut], 'bins', 2],
  ])('names the cause of %s', async (check, events, expression, line) => {
    const { invariants } = await validate(check, events);
    expect(invariants?.[0]?.explanation?.reads).toContainEqual(
      expect.objectContaining({ expression, event: expect.objectContaining({ line }) }),
    );
  });

  it('shows the changed entry of a large function', async () => {
    const { invariants } = await validate('INVARIANT Unused', [event('Fill', 97)]);
    const [read] = invariants?.[0]?.explanation?.reads ?? [];
    expect(read).toMatchObject({ expression: 'bins', difference: 'bins[97] = 1' });
    expect(read?.value.length).toBeLessThanOrEqual(200);
  });

  it('is explained for each invariant, and before a rejected step', async () => {
    const events = [...overbooking, event('Fill', 1), event('Ship', 'bolt'), event('Ship', 'bolt')];
    const { invariants, divergence } = await validate('INVARIANT Sound Unused', events);
    expect(invariants?.map(({ explanation }) => explanation?.event?.line)).toEqual([4, 5]);
    expect(divergence?.first.line).toBe(7);
  });

  it('names a hidden step that violates it', async () => {
    const observation = { action: 'Audit', state: { closed: { '#set': ['nut'] } } };
    const report = await validate('INVARIANT Idle', [reserveNut, observation], {}, { hidden: ['Close'] });
    expect(report.invariants?.[0]?.explanation?.hiddenStep).toBe('Close("nut")');
    expect(facts(report)).toContain(String.raw`("nut" \in closed) TRUE by-hidden-step 3`);
  });

  it('names the earlier event if only a later one shows which behaviour ran', async () => {
    const observation = { action: 'Audit', state: { reserved: { bolt: 0, nut: 2 } } };
    const report = await validate('INVARIANT Sound', [reserveNut, event('Reserve'), observation]);
    expect(report.invariants?.[0]?.line).toBe(4);
    expect(facts(report).slice(0, 3)).toEqual([3, unsound, 'reserved["nut"] 2 by-event 3']);
  });

  it('is explained in a partial order', async () => {
    const events = [
      { ...reserveNut, process: 'a', seq: 0, clock: { a: 1 } },
      { ...event('Reserve', 'bolt'), process: 'b', seq: 0, clock: { b: 1 } },
      { ...reserveNut, process: 'a', seq: 1, clock: { a: 2 } },
    ];
    expect(facts(await validate('INVARIANT Sound', events, {}, { order: 'clock' }))).toEqual(overbooked);
  });

  it('is explained in an instance of a log', async () => {
    const rule = { when: { '$.msg': 'reserved' }, action: 'Reserve', params: { i: '$.item' } };
    const map = write(
      'map.json',
      JSON.stringify({ map: 1, spec: 'Stock', partitionBy: '$.shop', lines: [rule] }),
    );
    const lines = ['a', 'b', 'c', 'b'].map((shop) => ({ shop, msg: 'reserved', item: 'nut' }));
    const report = await validateLines('INVARIANT Sound', lines, { map });
    expect(facts(report)).toEqual(overbooked);
    expect(report.instances?.reports.map(facts)).toEqual([overbooked]);
  });

  it('is explained long after its events were dropped, and says what is not known', async () => {
    const report = await validate('INVARIANT Sound', [...audits(12_000), ...overbooking, ...audits(3000)]);
    expect(facts(report)).toEqual([
      12_004,
      unsound,
      'reserved["nut"] 2 by-event 12004',
      expect.stringMatching(/^shelf\["nut"\] 1 unknown 1\d{4}$/),
    ]);
    expect(report.invariants?.[0]?.explanation?.event?.index).toBe(12_002);
  });

  it('is explained at the start of a long run', async () => {
    expect(facts(await validate('INVARIANT Sound', [...overbooking, ...audits(12_000)]))).toEqual(overbooked);
  });

  it('is explained by the module of a state graph', async () => {
    const module = write(
      'Bit.tla',
      '---- MODULE Bit ----',
      'VARIABLE x',
      'Init == x = 0',
      "Set == x' = 1",
      'Next == Set',
      'Low == x = 0',
      '====',
    );
    const cfg = write('Bit.cfg', 'INIT Init NEXT Next INVARIANT Low');
    const graph = write(
      'Bit.dot',
      'strict digraph DiskGraph {',
      'nodesep=0.35;',
      'subgraph cluster_graph {',
      'color="white";',
      '1 [label="x = 0",style = filled]',
      '1 -> 2 [label="Set",color="black",fontcolor="black"];',
      '2 [label="x = 1"];',
      '}',
      '}',
    );
    const report = await validateLines('', [{ trace: 1, spec: 'Bit' }, event('Set')], {
      spec: module,
      cfg,
      graph,
    });
    expect(facts(report)).toEqual([2, '6 x = 0', 'x 1 by-event 2']);
  });
});

describe('a violated property', () => {
  const closing = [event('Reserve', 'bolt'), event('Close', 'nut'), event('Open', 'nut'), reserveNut];

  it.each([
    [
      'Kept',
      [reserveNut, event('Ship', 'nut')],
      [3, `21 shelf'[i] >= shelf[i] "nut"`, 'shelf["nut"] 0 by-event 3'],
    ],
    // The bolt is reserved too, but was never closed.
    [
      'Final',
      closing,
      [5, '22 (reserved[i] = 0) "nut"', 'reserved["nut"] 1 by-event 5', 'closed {} by-event 4'],
    ],
    ['Never', closing, [3, '24 ~(closed # {})', 'closed {"nut"} by-event 3']],
    ['Refines', overbooking, [4, '4 n < 1', 'reserved["nut"] 2 by-event 4']],
  ])('is explained: %s', async (name, events, expected) => {
    expect(facts(await validate(`PROPERTY ${name}`, events))).toEqual(expected);
  });

  it('is explained if it is an action under a premise', async () => {
    expect(facts(await validate('PROPERTY Frozen', closing))).toContain('23 UNCHANGED reserved');
  });

  it('is explained if its premise held before the kept events', async () => {
    const events = [...closing.slice(0, -1), ...audits(12_000), reserveNut];
    const report = await validate('PROPERTY Final', events);
    expect(facts(report).slice(0, 2)).toEqual([12_005, '22 (reserved[i] = 0) "nut"']);
  });
});

describe('a rejected step', () => {
  const readsOf = ({ divergence }: TraceReport): readonly ReadReport[] =>
    (divergence && firstMismatch(divergence)?.mismatch.reads) ?? [];
  const overshipping = [reserveNut, event('Ship', 'nut'), event('Reserve', 'bolt'), reserveNut];

  it('shows what its false conjunct reads', async () => {
    expect(readsOf(await validate('', overshipping)).map(readFacts)).toEqual(['shelf["nut"] 0 by-event 3']);
  });

  it('numbers the events of a long run from its start', async () => {
    const [read] = readsOf(await validate('', [...audits(12_000), ...overshipping]));
    expect(read?.event).toMatchObject({ index: 12_001, line: 12_003 });
  });
});

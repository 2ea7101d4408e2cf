// Each doubt about a trace has a faulty input and a correct twin, with the same verdict in every front end.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { readMappedLog, readMapping } from '@synod/conformance';
import { openSpecification } from '@synod/conformance/vitest';
import { writeFiles } from '@synod/testing';
import { type ValidateTracesOptions, validateTraces } from '@synod/validate';
import { describe, expect, it } from 'vitest';
import { root, synod } from '../synod.js';

const ndjson = (...lines: readonly object[]) => lines.map((line) => `${JSON.stringify(line)}\n`).join('');

const shelf = String.raw`---- MODULE Shelf ----
EXTENDS Integers
VARIABLE stock
Init == stock = 0
Add == stock' = stock + 1
Take == stock' = stock - 1
Sell == stock > 0 /\ stock' = stock - 1
Count == stock' = stock + 10
Audit(u) == u = 1 /\ Count
Next == Add \/ Take \/ Sell \/ \E u \in 1..2 : Audit(u)
NotNegative == stock >= 0
NotRound == stock # 5000
Always == []NotNegative
Still == stock' = 1 - stock
====`;

const header = { trace: 1, spec: 'Shelf' };
const steps = (...actions: string[]) => ndjson(header, ...actions.map((action) => ({ action })));
const sale = (heard: object) =>
  ndjson(
    { ...header, order: 'clock' },
    { process: 'a', seq: 0, clock: { a: 1 }, action: 'Add' },
    { process: 'b', seq: 0, clock: { a: 1, b: 1 }, action: 'Add' },
    { process: 'a', seq: 1, clock: { a: 2, b: 1 }, action: 'Sell' },
    { process: 'a', seq: 2, clock: { a: 3, b: 1 }, action: 'Add' },
    { process: 'b', seq: 1, clock: { a: 2, b: 2 }, action: 'Sell' },
    { process: 'b', seq: 2, clock: { a: 2, b: 3, ...heard }, action: 'Sell' },
  );

const exitCodes = { conforms: 0, diverges: 1, 'could not tell': 2 };

type Options = Pick<ValidateTracesOptions, 'allow' | 'deny'>;

/** The exit code, or its equivalent, on which all front ends agree. */
async function exitCode(text: string, sections: string, options: Options = {}): Promise<number | undefined> {
  const cwd = writeFiles({
    'Shelf.tla': shelf,
    'Shelf.cfg': `INIT Init NEXT Next\n${sections}\n`,
    'run.ndjson': text,
  });
  const [run, spec] = [join(cwd, 'run.ndjson'), join(cwd, 'Shelf.tla')];
  const flags = Object.entries(options).flatMap(([name, values]) => [`--${name}`, String(values)]);
  const complete = await validateTraces([run], { spec, ...options });
  const followed = await validateTraces([run], {
    spec,
    follow: true,
    signal: AbortSignal.abort(),
    ...options,
  });
  const model = await openSpecification({ spec });
  let matcher = 0;
  try {
    expect(run).toConformTo(model, options);
  } catch (error) {
    matcher = (error as Error).name === 'InputError' ? 2 : 1;
  }
  const { status } = await synod(['validate', run, '--spec', spec, ...flags]);
  expect({ library: exitCodes[complete.verdict], follow: exitCodes[followed.verdict], matcher }).toEqual({
    library: status,
    follow: status,
    matcher: status,
  });
  return status ?? undefined;
}

it.each(['INVARIANT NotNegative', 'PROPERTY Always'])('fails a trace that violates %s', async (section) => {
  expect(await exitCode(steps('Add', 'Take', 'Take'), section)).toBe(1);
  expect(await exitCode(steps('Add', 'Take'), section)).toBe(0);
});

describe.each([
  ['skipped-lines', '', `${steps('Add')}{"action":"Ta`, steps('Add', 'Take')],
  ['no-steps', '', ndjson(header, { state: { stock: 0 } }), ndjson(header, { state: { stock: 1 } })],
  ['order-dependent', '', sale({}), sale({ a: 3 })],
  ['dropped-parameter', '', steps('Count'), ndjson(header, { action: 'Audit', params: [1] })],
  ['initial-states-only', 'PROPERTY NotNegative', steps('Take', 'Add'), steps('Add', 'Take')],
] as const)('the doubt %s', (doubt, sections, faulty, correct) => {
  it('stands unless it is allowed', async () => {
    expect(await exitCode(faulty, sections)).toBe(2);
    expect(await exitCode(faulty, sections, { allow: [doubt] })).toBe(0);
    expect(await exitCode(faulty, `${sections}\n\\* synod: allow ${doubt}`)).toBe(0);
  });

  it('spares the correct twin, where its allowance is a warning', async () => {
    const deny = ['unused-allowance'] as const;
    expect(await exitCode(correct, sections, { deny })).toBe(0);
    expect(await exitCode(correct, sections, { deny, allow: [doubt] })).toBe(2);
    expect(await exitCode(correct, `${sections}\n\\* synod: allow ${doubt}`, { deny })).toBe(2);
  });
});

it.each(['total', 'clock'])(
  'evaluates a state predicate in each state of a streamed run in %s order',
  async (order) => {
    const event = (seq: number) => ({
      action: 'Add',
      ...(order === 'clock' && { process: 'a', seq, clock: { a: seq + 1 } }),
    });
    const text = ndjson({ ...header, order }, ...Array.from({ length: 12_000 }, (_, seq) => event(seq)));
    expect(await exitCode(text, 'PROPERTY NotNegative')).toBe(0);
    expect(await exitCode(text, 'PROPERTY NotRound')).toBe(2);
    expect(await exitCode(text, 'PROPERTY NotRound', { allow: ['initial-states-only'] })).toBe(0);
  },
);

describe('a log', () => {
  const rule = (action: string) => ({ when: { '$.action': action }, action });
  const validate = async (log: string | Uint8Array, fields: object, sections = '', options: Options = {}) => {
    const dir = writeFiles({
      'Shelf.tla': shelf,
      'Shelf.cfg': `INIT Init NEXT Next ${sections}`,
      'map.json': JSON.stringify({ map: 1, spec: 'Shelf', lines: [rule('Add'), rule('Take')], ...fields }),
    });
    writeFileSync(join(dir, 'app.log'), log);
    return (await validateTraces([join(dir, 'app.log')], { map: join(dir, 'map.json'), ...options })).verdict;
  };
  const added = ndjson({ action: 'Add' }).repeat(1000);

  it.each([
    ['is not JSON', '{"action":"Take","n":NaN}\n'],
    ['is encoded twice', `${JSON.stringify('{"action":"Take"}')}\n`],
    ['is in UTF-16', Buffer.from('{"action":"Take"}\r\n', 'utf16le')],
  ])('does not pass if a line %s, even if other lines are ignored', async (_, line) => {
    const log = Buffer.concat([Buffer.from(added), Buffer.from(line)]);
    const fields = { otherLines: 'ignore', lines: [rule('Add'), rule('Take'), { ignore: true }] };
    expect(await validate(log, fields)).toBe('could not tell');
    expect(await validate(log, fields, '', { allow: ['skipped-lines'] })).toBe('conforms');
    expect(await validate(`${added}a remark\n${JSON.stringify('{"action":"Rest"}')}\n`, fields)).toBe(
      'conforms',
    );
  });

  it.each([
    ['Take', 'could not tell'],
    ['Add', 'conforms'],
  ])('evaluates a state predicate in each instance: the last %s', async (action, verdict) => {
    const log = ndjson({ id: 1, action: 'Add' }, { id: 2, action: 'Add' }, { id: 3, action });
    expect(await validate(log, { partitionBy: '$.id' }, 'PROPERTY NotNegative')).toBe(verdict);
  });
});

it.each([
  [['Sell', 'Add'], [], 2],
  [['Sell', 'Add'], ['coarse-times'], 0],
  [['Add', 'Sell'], [], 0],
] as const)('spans %j that start in one millisecond, allowing %j', async (names, allow, status) => {
  const spans = names.map((name, i) => ({
    name,
    startTimeUnixNano: '1772442847000000000',
    endTimeUnixNano: `17724428470000${30 - i}000`,
  }));
  const log = ndjson({ resourceSpans: [{ scopeSpans: [{ spans }] }] });
  const mapping = JSON.stringify({ map: 1, spec: 'Shelf', format: 'otlp', lines: [{ action: '$.name' }] });
  const cwd = writeFiles({
    'Shelf.tla': shelf,
    'Shelf.cfg': 'INIT Init NEXT Next',
    'map.json': mapping,
    'otlp.json': log,
  });
  const [spec, map, file] = [join(cwd, 'Shelf.tla'), join(cwd, 'map.json'), join(cwd, 'otlp.json')];
  const flags = allow.flatMap((doubt) => ['--allow', doubt]);
  expect((await synod(['validate', file, '--spec', spec, '--map', map, ...flags])).status).toBe(status);
  expect(exitCodes[(await validateTraces([file], { spec, map, allow })).verdict]).toBe(status);
  const trace = await readMappedLog(readMapping(mapping, map), { file, chunks: [log] });
  const model = await openSpecification({ spec });
  const match = Promise.try(() => expect(trace).toConformTo(model, { allow }));
  expect(await match.then(() => '', String)).toMatch(status === 0 ? /^$/ : 'coarse-times');
});

// A matcher is given its model, so it cannot leave one out.
it.each([
  ['Edited == 1', [], 2],
  ['Edited == 1', ['left-out'], 0],
  ['', [], 0],
] as const)(
  'a copy of a bundled module with %j that the engine overrules, allowing %j',
  async (edit, allow, status) => {
    const text = readFileSync(join(root, 'specs/Consensus.tla'), 'utf8');
    const cwd = writeFiles({
      'Consensus.tla': edit === '' ? text : text.replace(/^====/m, `${edit}\n====`),
      'Consensus.cfg': 'CONSTANT Value = {v1} SPECIFICATION Spec',
      'run.ndjson': ndjson({ trace: 1, spec: 'Consensus' }, { state: { chosen: { '#set': ['v1'] } } }),
    });
    const file = join(cwd, 'run.ndjson');
    expect(
      (await synod(['validate', file, '--engine=model', ...allow.map((doubt) => `--allow=${doubt}`)])).status,
    ).toBe(status);
    expect(exitCodes[(await validateTraces([file], { engine: 'model', allow })).verdict]).toBe(status);
  },
);

describe('a run of a kit', () => {
  const lines = (text: string) =>
    text.split('; ').map((line) => {
      const [action, ...words] = line.split(' ');
      return { action, params: words.map((word) => (/^\d+$/.test(word) ? Number(word) : word)) };
    });
  const members = ['a', 'b', 'c'];
  const raft = (text: string, order?: string) =>
    ndjson({ trace: 1, spec: 'ObservedRaft', order, constants: { Voters: members } }, ...lines(text));
  const paxos = (text: string) =>
    ndjson({ trace: 1, spec: 'ObservedPaxos', constants: { Acceptor: members } }, ...lines(text));
  const stored = 'Vote a a 1; Vote b a 1; Enter c 1; Store a 1 1 x; Store b 1 1 x';
  const read = `${stored}; Commit a 1; StartRead a 1; Read a 1 1`;
  const voted = 'Promise a 1; Promise b 1; Propose a 1 x; Accept a 1 x; Accept b 1 x';
  const model = { 'Shelf.tla': shelf, 'Shelf.cfg': 'INIT Init NEXT Still' };
  const check = async (files: Record<string, string>, ...flags: string[]) =>
    (await synod(['check', '.', ...flags], { cwd: writeFiles(files) })).status;

  describe.each([{}, model])('beside the files %#', (others) => {
    it.each([
      ['nothing-to-check', raft(stored), raft(`${stored}; Commit a 1`)],
      ['nothing-to-check', paxos(voted), paxos(`${voted}; Decide a x`)],
      ['unordered-reads', raft(read), raft(read, 'total')],
    ])('has the doubt %s unless it is allowed', async (doubt, faulty, correct) => {
      expect(await check({ ...others, 'run.ndjson': faulty })).toBe(2);
      expect(await check({ ...others, 'run.ndjson': faulty }, '--allow', doubt)).toBe(0);
      expect(await check({ ...others, 'run.ndjson': correct })).toBe(0);
    });

    it('needs no commit if another run of its kit has one', async () => {
      const idle = { ...others, 'idle.ndjson': raft(stored) };
      expect(await check({ ...idle, 'busy.ndjson': raft(`${stored}; Commit a 1`) })).toBe(0);
      expect(await check({ ...idle, 'busy.ndjson': paxos(`${voted}; Decide a x`) })).toBe(2);
    });
  });
});

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { openRecorder } from '@synod/recorder';
import { writeFiles } from '@synod/testing';
import { modelValue } from '@synod/tla';
import { validateTraces } from '@synod/validate';
import { expect, it } from 'vitest';
import { synod } from '../synod.js';
import { record, writeModule } from './runners.js';

/** Only `a` may unlock the door. */
const door = (): string =>
  writeModule(`VARIABLE door
Init == door = "locked"
Unlock(who) == who = a /\\ door = "locked" /\\ door' = "open"
Lock(who) == door = "open" /\\ door' = "locked"
Next == \\E who \\in {a, b} : Unlock(who) \\/ Lock(who)`);

const unlock = (params: object): string =>
  record({ init: {}, steps: [{ action: 'Unlock', params, state: { door: 'open' } }] });

async function listed(files: readonly string[], options: object = {}): Promise<readonly string[]> {
  const { verdict, unchecked } = await validateTraces(files, { spec: door(), ...options });
  expect(verdict).toBe('could not tell');
  return unchecked
    .filter(({ kind, status }) => kind === 'comparison' && status === 'undecided')
    .map(({ name }) => name);
}

it.each([
  ['a', 0],
  ['b', 1],
  [modelValue('a'), 0],
  [modelValue('b'), 1],
])('compares the recorded parameter %s', async (who, status) => {
  expect((await synod(['validate', unlock({ who }), '--spec', door()])).status).toBe(status);
});

it.each([['validate'], ['validate', '--engine', 'tlc'], ['coverage']])(
  'does not pass an undefined parameter, but not an omitted one: %s %s',
  async (command, ...options) => {
    const run = (params: object, ...more: string[]) =>
      synod([command, unlock(params), '--spec', door(), ...options, ...more]);
    const { status, stdout, stderr } = await run({ who: undefined });
    expect(status).toBe(2);
    expect(stdout + stderr).toMatch(/the value of params\.who.*run\.ndjson:2/s);
    expect((await run({ who: undefined }, '--allow', 'skipped-lines')).status).toBe(2);
    expect((await run({})).status).toBe(0);
  },
);

it('lists a value of init', async () => {
  const file = record({ init: { door: undefined }, steps: [{ action: 'Unlock', state: {} }] });
  expect(await listed([file])).toEqual(['the value of init.door']);
});

const note = (path: string): object => ({ '#dropped': [path] });
const cycle = (i: number): string => (i % 2 === 0 ? 'Unlock' : 'Lock');

function writeLines(lines: readonly object[]): string {
  return join(
    writeFiles({ 'run.ndjson': lines.map((line) => `${JSON.stringify(line)}\n`).join('') }),
    'run.ndjson',
  );
}

it.each(['total', 'clock'])('lists only the first paths of a long trace in %s order', async (order) => {
  const events = Array.from({ length: 30_000 }, (_, i) => ({
    action: cycle(i),
    ...(order === 'clock' && { process: 'p', seq: i, clock: { p: i + 1 } }),
    ...(i >= 15_000 && i < 16_000 && { meta: note(`state.door.${i}`) }),
  }));
  const names = await listed([writeLines([{ trace: 1, spec: 'Subject', order }, ...events])]);
  expect(names).toHaveLength(11);
  expect([names[0], names[10]]).toEqual(['the value of state.door.15000', 'further dropped values']);
});

it('lists the paths of every process of a run', async () => {
  const files = ['p', 'q'].map((process, i) =>
    writeLines([
      { trace: 1, spec: 'Subject', order: 'clock' },
      { action: cycle(i), process, seq: 0, clock: { p: 1, q: i }, meta: note(`state.${process}`) },
    ]),
  );
  expect(await listed(files, { together: true })).toEqual(['the value of state.p', 'the value of state.q']);
});

it('lists the paths of a partitioned log', async () => {
  const mapping = { map: 1, spec: 'Subject', partitionBy: '$.id', lines: [{ action: '$.action' }] };
  const map = join(writeFiles({ 'map.json': JSON.stringify(mapping) }), 'map.json');
  const log = writeLines(
    [1, 2, 3].map((id) => ({ id, action: 'Unlock', meta: id === 3 ? note('params.who') : {} })),
  );
  expect(await listed([log], { map })).toEqual(['the value of params.who']);
});

it('lists the paths of a followed trace', async () => {
  const input = readFileSync(unlock({ who: undefined }), 'utf8');
  const { status, stdout, stderr } = await synod(['validate', '-', '--follow', '--spec', door()], { input });
  expect(status).toBe(2);
  expect(stdout + stderr).toContain('the value of params.who');
});

class DoorState {
  readonly #who = 'b';
  readonly door = 'open';
  get who(): string {
    return this.#who;
  }
}

it('lists a getter of a class', async () => {
  const state = new DoorState();
  const file = record({ init: {}, steps: [{ action: 'Unlock', params: { who: 'a' }, state }] });
  expect(await listed([file])).toEqual(['the value of state.who']);
});

it('lists a parameter that stands beside the action', async () => {
  const beside = { action: 'Unlock', who: 'b', state: { door: 'open' } };
  const file = record({ init: {}, steps: [beside] });
  const run = (...more: string[]) => synod(['validate', file, '--spec', door(), ...more]);
  const { status, stdout, stderr } = await run();
  expect(status).toBe(2);
  expect(stdout + stderr).toMatch(/skipped-lines: the extra field who: .*"params".*run\.ndjson:2/s);
  expect((await run('--allow', 'skipped-lines')).status).toBe(0);
});

/** The exit codes without and with the allowance for an extra field. */
async function exitCodes(file: string, command = 'validate'): Promise<readonly unknown[]> {
  const run = async (...flags: string[]) => (await synod([command, file, '--spec', door(), ...flags])).status;
  return [await run(), await run('--allow', 'skipped-lines')];
}

const asField = [2, 0];
const asValue = [2, 2];
const unlocked = { action: 'Unlock', params: { who: 'a' }, state: { door: 'open' } };
const fieldNames = (length: number): string[] => Array.from({ length }, (_, i) => `field${i}`);

it.each([
  [['requestId']],
  [['http.method', 'tags[0]', 'state.door', 'init', 'constants', 'seq', 'clock', 'step']],
  [fieldNames(30)],
])('can allow the extra fields %j, but no dropped value beside them', async (names) => {
  const event = { ...unlocked, ...Object.fromEntries(names.map((name) => [name, 1])) };
  const recorded = (more: object): string => record({ init: {}, steps: [{ ...event, ...more }] });
  for (const command of ['validate', 'coverage']) {
    expect(await exitCodes(recorded({}), command)).toEqual(asField);
    expect(await exitCodes(recorded({ params: { who: undefined } }), command)).toEqual(asValue);
  }
  expect(await exitCodes(recorded({ meta: note('params.who') }))).toEqual(asValue);
  const faulty = recorded({ params: { who: 'b' } });
  expect((await synod(['validate', faulty, '--spec', door()])).status).toBe(1);
});

it.each([
  [['order'], ['requestId', 'http.method', 'model'], asField],
  [[], fieldNames(19), asField],
  [[], fieldNames(20), asValue],
  [['model'], ['model'], asValue],
  [['init.door'], [], asValue],
  ...['action', 'params', 'params[0]', 'state.door', 'derived.x'].map((path) => [[], [path], asValue]),
])('tells fields from values in the notes of 1.3.0: header %j, event %j', async (header, event, codes) => {
  const file = writeLines([
    { trace: 1, spec: 'Subject', order: 'clock', meta: { '#dropped': header } },
    { process: 'p', seq: 0, clock: { p: 1 }, ...unlocked, meta: { '#dropped': event } },
  ]);
  expect(await exitCodes(file)).toEqual(codes);
});

it.each([
  ['clock', 'causal', asField],
  ['causal', 'causal', [0, 0]],
])('a trace that is begun with %s and resumed with %s exits with %j', async (begun, resumed, codes) => {
  const file = writeLines([]);
  for (const [i, order] of [begun, resumed].entries()) {
    const { recorder } = openRecorder(file, { process: 'p', header: { trace: 1, spec: 'Subject', order } });
    recorder.record({ action: cycle(i), params: { who: 'a' }, state: { door: ['open', 'locked'][i] } });
    recorder.close();
  }
  expect(await exitCodes(file)).toEqual(codes);
  const { stdout } = await synod(['validate', file, '--spec', door(), '--allow', 'skipped-lines']);
  expect(stdout.includes('counts as "clock"')).toBe(begun === 'clock');
});

it('takes a note for a value in a line that no recorder wrote', async () => {
  const file = writeLines([
    { trace: 1, spec: 'Subject' },
    { ...unlocked, meta: note('step') },
  ]);
  expect(await exitCodes(file)).toEqual(asValue);
});

// An option needs a run that passes and a run that fails, or nobody notices that it always gives one verdict.
// These are the twins that the tests of each command lack.
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { suiteScope, temporaryDir } from '@synod/testing';
import { expect, it } from 'vitest';
import { synod } from './synod.js';

const tla = (name: string, body: string): string => `---- MODULE ${name} ----\n${body}\n====\n`;
const lines = (...values: readonly unknown[]): string =>
  values.map((value) => `${JSON.stringify(value)}\n`).join('');
const header = { trace: 1, spec: 'Dial' };
const trace = (...actions: readonly string[]): string =>
  lines(header, ...actions.map((action) => ({ action })));
/** The trace of one process, which repeats one action. */
const part = (process: string, action: string, ...clocks: readonly Record<string, number>[]): string =>
  lines({ ...header, order: 'clock' }, ...clocks.map((clock, seq) => ({ action, process, seq, clock })));
const log = (...actions: readonly string[]): string => lines(...actions.map((did) => ({ did })));
const calls = (...operations: readonly (readonly [f: string, value: unknown])[]): string =>
  lines(
    ...operations.flatMap(([f, value]) => ['invoke', 'ok'].map((type) => ({ process: 0, type, f, value }))),
  );

const dial = String.raw`EXTENDS Naturals
CONSTANT Max
VARIABLE n
Init == n = 0
Up == n < Max /\ n' = n + 1
Reset == n = Max /\ n' = 0
Next == Up \/ Reset
Spec == Init /\ [][Next]_n
Still == Init /\ [][UNCHANGED n]_n
Fair == Spec /\ WF_n(Next)
Zero == n = 0
Fits == n <= 2
Returns == []<>Zero`;
const cfg = 'CONSTANT Max = 2 SPECIFICATION Spec INVARIANT Fits';

const race = ['invoke', 'ok'].flatMap((type) =>
  [1, 2, 3].map((value) => ({ process: value, type, f: 'write', value })),
);

const files = {
  'Dial.tla': tla('Dial', dial),
  'Dial.cfg': cfg,
  'Big.cfg': cfg.replace('2', '3'),
  'Stops.cfg': 'CONSTANT Max = 2 INIT Init NEXT Up INVARIANT Fits',
  'Fair.cfg': 'CONSTANT Max = 2 SPECIFICATION Fair PROPERTY Returns',
  'Unfair.cfg': `${cfg} PROPERTY Returns`,
  'top/Dial.tla': tla('Dial', 'EXTENDS Base'),
  'top/Dial.cfg': cfg,
  'lib/Base.tla': tla('Base', dial),
  'otherLib/Base.tla': tla('Base', dial.replace('n < Max', 'n <= Max').replace('n = Max', 'n > Max')),
  'Keys.tla': tla(
    'Keys',
    String.raw`CONSTANT Key VARIABLE held Init == held = {} Next == \E k \in Key : held' = held \cup {k} Some == held # Key`,
  ),
  'Keys.cfg': 'CONSTANT Key = {a, b, c} INIT Init NEXT Next',
  // Three states match `pick.ndjson`.
  'Pick.tla': tla('Pick', String.raw`VARIABLE n Init == n = 0 Up == n' \in {0, 1, 2} Next == Up`),
  'Pick.cfg': 'INIT Init NEXT Next',
  'pick.ndjson': lines({ trace: 1, spec: 'Pick' }, { action: 'Up' }),
  'Used.tla': tla(
    'Used',
    String.raw`EXTENDS Naturals VARIABLES n, used
Init == n = 0 /\ used = FALSE
Up == n < 2 /\ n' = n + 1 /\ used' = TRUE
Reset == n = 2 /\ n' = 0 /\ UNCHANGED used
Next == Up \/ Reset`,
  ),
  'Used.cfg': 'INIT Init NEXT Next',
  'dial.out': [0, 1, 2]
    .map(
      (n) =>
        `<<"S", <<${n}>>>>\n<<"T", <<${n}>>, {<<"${n < 2 ? 'Up' : 'Reset'}", <<>>>>}, <<${(n + 1) % 3}>>>>\n`,
    )
    .join(''),
  'complete.log': `TLC2 Version 2.18 of Day Month 20?? (rev: cab6f13)
Finished computing initial states: 1 distinct state generated at 2026-01-01 00:00:00.
Model checking completed. No error has been found.
4 states generated, 3 distinct states found, 0 states left on queue.`,
  'lap.ndjson': trace('Up', 'Up', 'Reset'),
  'early.ndjson': trace('Up', 'Reset'),
  'high.ndjson': trace('Up', 'Up', 'Up'),
  'up.ndjson': trace('Up', 'Up'),
  'extra.ndjson': lines(header, { action: 'Up', sate: { n: 1 } }),
  'runs/a.ndjson': trace('Up', 'Up', 'Reset'),
  'runs/b.ndjson': trace('Up', 'Reset'),
  'ordered/a.ndjson': part('a', 'Up', { a: 1 }, { a: 2 }),
  'ordered/b.ndjson': part('b', 'Reset', { a: 2, b: 1 }),
  'early/a.ndjson': part('a', 'Up', { a: 1 }, { a: 2, b: 1 }),
  'early/b.ndjson': part('b', 'Reset', { a: 1, b: 1 }),
  'map.json': JSON.stringify({ map: 1, spec: 'Dial', lines: [{ action: '$.did' }] }),
  'lap.log': log('Up', 'Up', 'Reset'),
  'early.log': log('Up', 'Reset'),
  'program.mjs': `import { createInterface } from 'node:readline';
const bug = process.argv[2];
let n, laps;
function handle({ reset, step, snapshot }) {
  if (reset) [n, laps] = [0, 0];
  else if (snapshot) return { snapshot: { n, laps } };
  else if (!step) return { state: { n } };
  else if (step === 'Up' && n < 2 && laps < 3) n += bug === 'skips' ? 2 : 1;
  else if (step === 'Reset' && (n === 2 || bug === 'lax')) [n, laps] = [0, bug === 'wears' ? laps + 1 : 0];
  else return { ok: false };
  return { ok: true };
}
for await (const line of createInterface({ input: process.stdin }))
  if (bug !== 'hangs') console.log(JSON.stringify(handle(JSON.parse(line))));`,
  'fresh.json': calls(['write', 1], ['read', 1]),
  'stale.json': calls(['write', 1], ['write', 2], ['read', 1]),
  'keys.json': calls(['write', ['a', 1]], ['write', ['b', 2]], ['read', ['a', 1]]),
  'mixed.json': calls(['write', ['a', 1]], ['write', ['b', 2]], ['read', ['a', 2]]),
  'overtakes.json': calls(['enqueue', 1], ['enqueue', 2], ['dequeue', 2]),
  'race.json': lines(...race) + calls(['read', 1]),
};

const cwd = temporaryDir(suiteScope());
for (const [name, text] of Object.entries(files)) {
  mkdirSync(dirname(join(cwd, name)), { recursive: true });
  writeFileSync(join(cwd, name), text);
}

/**
 * A command, and the exit code and a part of the output of its failing twin. In `{A|B}`, the passing twin has A, and the
 * failing one B. Without the part in square brackets, a twin must get another exit code.
 */
type Twins = readonly [command: string, status: 1 | 2, cause: string];

// A limit of one microsecond has passed when it is first polled.
const timeout = '--timeout {9999|0.000001}';
const graph = '--graph dial.out --tlc-output complete.log --variables n';

const models: readonly Twins[] = [
  ['Dial.tla --cfg {Dial|Big}.cfg', 1, 'Fits'],
  ['Dial.tla --constant Max={1|3}', 1, 'Fits'],
  ['top/Dial.tla --library {lib|otherLib}', 1, 'Fits'],
  ['Dial.tla --invariant n<{3|2}', 1, 'n<2'],
  ['Dial.tla --cfg Stops.cfg --constant Max={2|3} [--no-deadlock]', 1, 'Fits'],
  ['Dial.tla --cfg Unfair.cfg --check {invariants|refinement}', 1, 'Returns'],
  ...[
    '--workers 2',
    '--depth-first',
    '--no-memo',
    '--continue',
    '--conditions',
    '--memory 10',
    '--engine synod',
  ].map((option): Twins => [`Dial.tla --cfg {Dial|Big}.cfg ${option}`, 1, 'Fits']),
  ['Keys.tla --limit 4 {|--invariant Some} [--symmetry]', 1, 'Some'],
  ['Dial.tla --cfg {Dial|Stops}.cfg --no-deadlock [--always-possible Zero]', 1, 'Zero'],
  [
    'Dial.tla --cfg Stops.cfg --no-deadlock --constant Max={0|1} --always-possible Zero --without Up',
    1,
    'without Up',
  ],
  ['Dial.tla --cfg {Fair|Unfair}.cfg --unfair', 1, 'Returns'],
  ['Dial.tla --until n={2|3}', 1, 'FALSE in every reachable'],
  ['Dial.tla --limit {3|2}', 2, '--limit'],
  [`Dial.tla ${timeout}`, 2, 'timed out'],
  ['Dial.tla --cfg Big.cfg --simulate --walks 1 --seed 7 --depth {3|4}', 1, 'Fits'],
  ['Dial.tla --cfg {Dial|Big}.cfg --simulate --duration 9999 --workers 1', 1, 'Fits'],
];

/** For the commands that read traces. */
const traces: readonly Twins[] = [
  ['lap.ndjson --spec Dial.tla --cfg {Dial|Big}.cfg', 1, 'Reset'],
  ['lap.ndjson --spec Dial.tla --constant Max={2|1}', 1, 'Up'],
  ['lap.ndjson --spec top/Dial.tla --library {lib|otherLib}', 1, 'Reset'],
  ['{lap|early}.ndjson --spec Dial.tla --events Up,Reset', 1, 'Reset'],
  ['lap.ndjson --spec Dial.tla --events {Up,Reset|Up}', 2, 'Reset is defined, but is not one of the events'],
  [`{lap|early}.ndjson --spec Dial.tla --cfg Dial.cfg ${graph}`, 1, 'Reset'],
  ['{lap|early}.log --spec Dial.tla [--map map.json]', 1, 'Reset'],
  ['{ordered|early} --spec Dial.tla [--together]', 1, 'Reset'],
  ['{ordered|early} --spec Dial.tla [--per-directory]', 1, 'Reset'],
  ['pick.ndjson --spec Pick.tla --max-frontier {3|2}', 2, 'more than 2'],
  [`lap.ndjson --spec Dial.tla ${timeout}`, 2, 'time'],
];

const validation: readonly Twins[] = [
  ['runs --spec Dial.tla --exclude runs/{b|a}.ndjson', 1, 'Reset'],
  ['runs --spec Dial.tla --shard {1|2}/2', 1, 'Reset'],
  ['{lap|early}.ndjson --spec Dial.tla --no-models', 1, 'Reset'],
  ['{lap|extra}.ndjson --spec Dial.tla', 2, 'sate'],
  ['{up|high}.ndjson --spec Dial.tla --cfg Big.cfg', 1, 'Fits'],
  ['{high|early}.ndjson --spec Dial.tla --cfg Big.cfg --no-invariants', 1, 'Reset'],
];

const program = '-- node program.mjs';
const drive: readonly Twins[] = [
  [`--spec top/Dial.tla --cfg Big.cfg --constant Max=2 --library {lib|otherLib} ${program}`, 1, 'Reset'],
  [`--spec Dial.tla --events {Up|Up,Reset} ${program} lax`, 1, 'Reset'],
  [`${graph} ${program} {none|skips}`, 1, 'Up'],
  [`--spec Dial.tla --max-length 3 [--no-refusals] ${program} {lax|skips}`, 1, 'Up'],
  [`--spec Dial.tla --random 1 --seed 7 --length {6|12} ${program} wears`, 1, 'Up'],
  [`--spec Dial.tla [--snapshot] ${program} {none|wears}`, 1, 'Up'],
  [`--spec Dial.tla --snapshot --max-states {3|2} ${program}`, 2, '--max-states'],
  [`--spec Used.tla --hidden-variables {used|n} ${program}`, 1, 'used'],
  [`--spec Dial.tla --timeout {9999|0.001} ${program} {none|hangs}`, 2, 'did not reply'],
];

const history: readonly Twins[] = [
  ['overtakes.json --object {unordered-queue|queue}', 1, 'not linearizable'],
  ['{keys|mixed}.json [--independent]', 1, 'not linearizable'],
  ['race.json --max-configurations {100|1}', 2, '--max-configurations'],
  ['{fresh|stale}.json --timeout 9999', 1, 'not linearizable'],
];

const prove: readonly Twins[] = [
  // Each proof costs half a second, so the options share a row.
  [
    'top/Dial.tla --library lib --cfg Big.cfg --constant Max=2 --rounds 1 --timeout 9999 --invariant Zero --allow no-steps --spec {Still|Spec}',
    1,
    'Zero is violated',
  ],
];

const withCommand = (name: string, ...tables: readonly (readonly Twins[])[]): readonly Twins[] =>
  tables.flat().map(([args, ...failure]) => [`${name} ${args}`, ...failure]);

it.each([
  ...withCommand('explore', models),
  ...withCommand('check', models, traces, validation),
  ...withCommand('validate', traces, validation),
  ...withCommand('coverage', traces),
  ...withCommand('drive', drive),
  ...withCommand('history', history),
  ...withCommand('prove', prove),
])('synod %s', async (command, status, cause) => {
  const run = async (template: string, choice: '$1' | '$2') => {
    const args = template.replaceAll(/\{(.*?)\|(.*?)\}/g, choice).match(/[^\s[\]]+/g) ?? [];
    const result = await synod(
      args.map((arg) => (arg === 'node' ? process.execPath : arg)),
      { cwd },
    );
    return { status: result.status, text: result.stdout + result.stderr };
  };
  const [passing, failing] = [await run(command, '$1'), await run(command, '$2')];
  expect(passing.status, passing.text).toBe(0);
  expect(failing.status, failing.text).toBe(status);
  expect(failing.text).toContain(cause);
  const plain = command.replace(/\[.*\]/, '');
  const isSame = async () =>
    (await run(plain, '$1')).status === 0 && (await run(plain, '$2')).status === status;
  expect(plain !== command && (await isSame()), 'the option makes no difference').toBe(false);
});

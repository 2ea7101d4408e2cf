import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, synod, withFolder } from './synod.js';

const own = (name: string): string => `---- MODULE ${name} ----
\\* Our own rule: the reserved value is never chosen.
CONSTANT Value
VARIABLE chosen
Init == chosen = {}
Next == chosen = {} /\\ \\E v \\in Value \\ {"reserved"} : chosen' = {v}
NeverReserved == "reserved" \\notin chosen
====
`;
const cfg = `CONSTANT Value = {"tea", "reserved"}
INIT Init
NEXT Next
INVARIANT NeverReserved
CHECK_DEADLOCK FALSE
`;
const bundled = (file: string): string => readFileSync(join(root, 'specs', file), 'utf8');
const constants = { Value: ['tea', 'reserved'] };
const step = (value: string) => ({ action: 'Next', state: { chosen: { '#set': [value] } } });
const trace = (header: object, value = 'reserved'): string =>
  `${JSON.stringify({ trace: 1, constants, ...header })}\n${JSON.stringify(step(value))}\n`;

function expectRun(files: object, command: string, status: number, output: RegExp): Promise<void> {
  return withFolder(async (cwd) => {
    mkdirSync(join(cwd, 'other'));
    for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text);
    const run = await synod(command.split(' '), { cwd });
    expect([run.status, run.stdout + run.stderr]).toEqual([status, expect.stringMatching(output)]);
  });
}

it.each(['Consensus', 'Paxos', 'Raft', 'ObservedPaxos', 'ObservedRaft', 'ObservedLog', 'ReplicatedLog'])(
  "the user's %s wins",
  async (spec) => {
    for (const [status, value] of ['tea', 'reserved'].entries()) {
      const files = {
        [`${spec}.tla`]: own(spec),
        [`${spec}.cfg`]: cfg,
        'run.ndjson': trace({ spec }, value),
      };
      await expectRun(files, 'check run.ndjson --deny left-out', status, /\.tla, compiled/);
    }
  },
);

const withoutCfg = { 'Consensus.tla': own('Consensus'), 'run.ndjson': trace({ spec: 'Consensus' }) };
const model = { ...withoutCfg, 'Consensus.cfg': cfg };

it.each(['check .', 'validate run.ndjson --follow --timeout 20', 'check run.ndjson --together'])(
  'wins in %s',
  (command) => expectRun(model, command, 1, /diverges/),
);

it('wins over the bundled model of a header', () =>
  expectRun(
    { ...model, 'run.ndjson': trace({ spec: 'Consensus', model: 'MCConsensus' }) },
    'check run.ndjson',
    1,
    /Consensus\.tla/,
  ));

it.each([
  ['has no cfg file', withoutCfg, ''],
  ['is overruled by the engine', model, ' --engine model'],
])('a module that %s is a doubt', async (_, files, options) => {
  await expectRun(files, `check run.ndjson${options}`, 2, /doubt left-out: Consensus\.tla/);
  await expectRun(files, `check run.ndjson${options} --allow left-out`, 0, /allowed left-out/);
});

it.each([
  [{ 'Consensus.tla': 'torn' }, /no module found/],
  [{ 'Consensus.cfg': 'INIT Init NEXT Next' }, /Value has no value/],
])('a module that fails to load with %j is an error', (edit, error) =>
  expectRun({ ...model, ...edit }, 'check run.ndjson --allow left-out', 2, error),
);

it('a false ASSUME is no reason to use the bundled module', () =>
  expectRun(
    { ...model, 'Consensus.tla': own('Consensus').replace('Init', 'ASSUME FALSE\nInit') },
    'check run.ndjson',
    2,
    /assum/i,
  ));

it('an exact copy changes nothing', () =>
  expectRun(
    { ...model, 'Consensus.tla': bundled('Consensus.tla').replaceAll('\n', '\r\n') },
    'check run.ndjson --deny left-out',
    0,
    /in TypeScript/,
  ));

it('a copy differs if a module that it uses does', async () => {
  const header = { trace: 1, spec: 'Paxos', constants: { Acceptor: ['a'], Value: ['v'] } };
  const files = {
    'Paxos.tla': bundled('Paxos.tla'),
    'run.ndjson': `${JSON.stringify(header)}\n{"action":"Phase1a"}\n`,
  };
  await expectRun(files, 'check run.ndjson --deny left-out', 0, /conforms/);
  await expectRun(
    { ...files, 'Consensus.tla': own('Consensus') },
    'check run.ndjson --deny left-out',
    2,
    /left-out/,
  );
});

it.each([
  ['other/idle.ndjson', 'run.ndjson', 1, /diverges(?![\s\S]*differs)/],
  ['idle.ndjson', 'other/run.ndjson', 2, /left-out/],
])('in a run of %s and %s, it is either used or listed', (idle, active, status, output) => {
  const text = model['run.ndjson'];
  const files = { ...model, [idle]: `${text.split('\n')[0]}\n`, [active]: text };
  return expectRun(files, `check ${idle} ${active} --together --deny left-out`, status, output);
});

import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { randomNumbers } from '@synod/spec/internal';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { checkTraces } from '../../../src/checker/models/check-traces.js';
import { planCheck } from '../../../src/checker/models/plan.js';
import { findFiles } from '../../../src/checker/models/survey.js';
import { root, spawnSynod } from '../../synod.js';

const hall = String.raw`---- MODULE Hall ----
EXTENDS Naturals
CONSTANT Seats
VARIABLE booked
Init == booked = 0
Book == booked < Seats /\ booked' = booked + 1
Cancel == booked > 0 /\ booked' = booked - 1
Next == Book \/ Cancel
Few == booked <= 2
====`;
const wrapper = (name, body = 'EXTENDS Hall') => `---- MODULE ${name} ----\n${body}\n====`;
const seats = (count) => `CONSTANT Seats = ${count} INIT Init NEXT Next\n`;
const lines = (...records) => records.map((record) => `${JSON.stringify(record)}\n`).join('');
const twoBookings = (header = {}) =>
  lines({ trace: 1, spec: 'Hall', ...header }, { action: 'Book' }, { action: 'Book' });
const booking = (process) =>
  lines(
    { trace: 1, spec: 'Hall', order: 'causal' },
    { process, seq: 0, clock: { [process]: 1 }, action: 'Book' },
  );

const files = {
  'specs/Hall.tla': hall,
  'specs/Hall.cfg': seats(3),
  'specs/HallOne.cfg': seats(1),
  'specs/HallTwo.cfg': seats(2),
  'wrapped/Hall.tla': hall,
  'wrapped/MCHall.tla': wrapper('MCHall'),
  'wrapped/MCHall.cfg': seats(1),
  'traces/run.ndjson': twoBookings(),
  'split/east.ndjson': booking('east'),
  'split/west.ndjson': booking('west'),
  'logs/app.log': lines({ op: 'book' }, { op: 'book' }),
  'map.json': JSON.stringify({ map: 1, spec: 'Hall', lines: [{ when: { '$.op': 'book' }, action: 'Book' }] }),
};

function run(command, extra = {}) {
  const cwd = writeFiles({ ...files, ...extra });
  const { status, stdout, stderr } = spawnSynod(command.split(' '), { cwd });
  return { status, stdout, text: stdout + stderr, read: (name) => readFileSync(join(cwd, name), 'utf8') };
}

const namesakes = {
  'bell/MC.tla': wrapper('MC', "VARIABLE x\nInit == x = 0\nNext == x' = 1"),
  'bell/MC.cfg': 'INIT Init NEXT Next',
  'specs/MC.tla': wrapper('MC', "VARIABLE x\nInit == x = 0\nNext == x' = 1"),
  'specs/MC.cfg': 'INIT Init NEXT Next',
};
const shared = {
  'many/Hall.tla': hall,
  'many/A.tla': wrapper('A', 'EXTENDS Hall\nMax == 2'),
  'many/B.tla': wrapper('B', 'EXTENDS Hall\nMax == 3'),
  'many/All.cfg': '\\* synod: module A, B\nCONSTANT Seats <- Max INIT Init NEXT Next INVARIANT Few',
};
const bundled = (file) => readFileSync(join(root, 'specs', file), 'utf8');
const buggy = { 'specs/HallBug.cfg': `\\* synod: expect Few\n${seats(3)} INVARIANT Few` };
const strictDefault = { 'specs/Hall.cfg': seats(1) };
const causalMap = {
  'split.json': JSON.stringify({
    map: 1,
    spec: 'Hall',
    order: 'causal',
    every: { process: '$.process', seq: '$.seq', clock: '$.clock' },
    lines: [{ when: { '$.action': 'Book' }, action: 'Book' }, { ignore: true }],
  }),
};
const copied = {
  'copy/Consensus.tla': bundled('Consensus.tla'),
  'copy/MC.tla': wrapper('MC', 'EXTENDS Consensus'),
  'copy/MC.cfg': 'CONSTANT Value = {"a"} INIT Init NEXT Next CHECK_DEADLOCK FALSE',
  'copy/run.ndjson': lines({ trace: 1, spec: 'Consensus', constants: { Value: ['a'] } }, { action: 'Next' }),
};
const copiedModel = {
  'copy/run.ndjson': lines({ trace: 1, spec: 'Consensus', model: 'MCConsensus' }, { action: 'Next' }),
  ...Object.fromEntries(
    ['Consensus.tla', 'MCConsensus.tla', 'MCConsensus.cfg'].map((file) => [`copy/${file}`, bundled(file)]),
  ),
};
const paxos = lines(
  { trace: 1, spec: 'ObservedPaxos', constants: { Acceptor: ['a'] } },
  { action: 'Promise', params: ['a', 1] },
);

it.each([
  ['check specs/HallOne.cfg traces', 1, 'with specs/HallOne.cfg'],
  ['check specs/HallTwo.cfg traces', 0, 'with specs/HallTwo.cfg'],
  ['check specs traces', 0, 'with specs/Hall.cfg'],
  ['check specs traces --exclude Hall.cfg --exclude HallTwo.cfg', 0, 'with specs/Hall.cfg'],
  ['check specs traces --exclude Hall.cfg --exclude HallOne.cfg', 1, 'with specs/Hall.cfg', strictDefault],
  ['check specs traces --exclude Hall.cfg', 1, 'with specs/Hall.cfg', strictDefault],
  ['validate traces --models specs/HallOne.cfg --exclude traces', 0, 'excluded: 1 file'],
  ['validate traces --models specs --spec specs/Hall.tla --exclude traces', 2, 'leaves no trace'],
  ['validate traces --no-models --exclude traces', 2, 'leaves no trace'],
  [
    'check specs/*.tla traces --exclude Hall.cfg --exclude HallOne.cfg',
    1,
    'with specs/Hall.cfg',
    strictDefault,
  ],
  ['check specs/*.tla traces --exclude Hall.cfg --exclude HallTwo.cfg', 0, 'with specs/Hall.cfg'],
  ['validate traces --models specs --exclude Hall.cfg', 1, 'with specs/Hall.cfg', strictDefault],
  ['check specs/HallBug.cfg traces', 1, 'with specs/Hall.cfg', { ...buggy, ...strictDefault }],
  ['check specs/HallBug.cfg specs/HallTwo.cfg traces', 0, 'with specs/HallTwo.cfg', buggy],
  [
    'check specs/HallTwo.cfg traces/run.ndjson',
    1,
    'with traces/Hall.cfg',
    { 'traces/Hall.tla': hall, 'traces/Hall.cfg': seats(1) },
  ],
  ['check specs wrapped', 1, 'with wrapped/MCHall.cfg', { 'wrapped/run.ndjson': twoBookings() }],
  ['check specs/HallOne.cfg traces --spec specs/Hall.tla', 2, 'Hall.cfg is not among the models'],
  ['check specs traces --spec specs/Hall.tla', 0, '4 passed'],
  ['check traces --models specs/Hall.tla --cfg specs/HallTwo.cfg', 2, '--cfg requires --spec'],
  ['check specs {traces,missing}/*.ndjson', 2, 'missing/: no such file'],
  ['check specs/HallOne.cfg split --map split.json', 2, 'Pass --together', causalMap],
  ['check copy/MC.cfg copy/run.ndjson', 2, 'doubt left-out: copy/MC.cfg', copied],
  ['check copy', 0, '2 passed', copiedModel],
  [
    'check copy',
    2,
    'doubt left-out: copy/MCConsensus.cfg',
    { ...copiedModel, 'copy/MCConsensus.cfg': `${bundled('MCConsensus.cfg')}\nCHECK_DEADLOCK FALSE` },
  ],
  ['check copy/run.ndjson', 0, 'in TypeScript', copied],
  [
    'check specs/HallOne.cfg specs/HallTwo.cfg traces',
    2,
    'HallOne.cfg, or specs/Hall.tla with specs/HallTwo',
  ],
  ['check specs/HallOne.cfg specs/HallTwo.cfg traces --exclude HallOne.cfg', 0, '2 passed'],
  ['check specs/HallOne.cfg wrapped traces --spec specs/Hall.tla --cfg specs/HallTwo.cfg', 0, '3 passed'],
  ['check specs/Hall.tla traces/run.ndjson --cfg specs/HallOne.cfg', 1, 'with specs/HallOne.cfg'],
  ['check specs/Hall.tla traces/run.ndjson --cfg specs/HallTwo.cfg', 0, '2 passed'],
  ['check wrapped traces', 1, 'against wrapped/MCHall.tla'],
  ['check wrapped traces', 0, '2 passed', { 'wrapped/MCHall.cfg': seats(2) }],
  ['check wrapped specs traces', 2, 'the model of Hall may be'],
  ['check wrapped specs traces', 1, 'MCHall.cfg', { 'traces/run.ndjson': twoBookings({ model: 'MCHall' }) }],
  ['check bell/MC.cfg specs traces', 0, '6 passed', namesakes],
  ['check specs/MC.cfg traces', 0, 'with specs/Hall.cfg', namesakes],
  ['check specs/HallOne.cfg logs --map map.json', 1, '1 failed, 1 passed'],
  ['check specs/HallTwo.cfg logs --map map.json', 0, '2 passed'],
  ['check specs/HallOne.cfg split --together', 1, '1 failed, 1 passed'],
  ['check specs split --together', 0, '4 passed'],
  ['check specs split --together', 1, 'violates Few', { 'specs/HallTwo.cfg': `${seats(3)} INVARIANT Few` }],
  ['check specs/HallOne.cfg split', 2, 'Pass --together'],
  ['check specs/HallOne.cfg split --separately', 0, '3 passed'],
  [
    'check specs/HallOne.cfg split --deny suspicious',
    0,
    '3 passed',
    { 'split/west.ndjson': booking('east') },
  ],
  ['check specs/Hall.tla traces --shrink', 0, '4 passed'],
  ['check traces --models specs/Hall.tla', 0, '4 passed'],
  ['check traces --models specs --limit 1', 2, '1 passed'],
  ['check traces --models specs --follow', 2, '--follow cannot be used with both'],
  ['check traces --models specs', 2, '1 inconclusive', { 'traces/notes.md': '' }],
  ['validate traces --models specs', 2, '--allow skipped-lines', { 'traces/notes.md': '' }],
  ['validate traces --models specs --map missing.json', 2, '1 inconclusive, 3 passed'],
  ['check specs --no-models', 0, 'conforms', { 'specs/run.ndjson': twoBookings(), 'specs/HallOne.cfg': '?' }],
  ['check many', 1, 'FAILED many/All.cfg (many/B.tla)', shared],
  ['check many/A.tla', 0, '1 passed', shared],
  ['check many/A.tla many/B.tla --cfg many/All.cfg', 1, '1 failed, 1 passed', shared],
  ['check many/A.tla many/B.tla --cfg specs/Hall.cfg', 0, '2 passed', shared],
  ...[
    ['', 0, 'conforms'],
    ['\\* Ours.\n', 2, 'doubt left-out: kit/ObservedPaxosRules.tla'],
  ].map(([edit, status, text]) => [
    'check kit/run.ndjson --allow nothing-to-check',
    status,
    text,
    { 'kit/run.ndjson': paxos, 'kit/ObservedPaxosRules.tla': edit + bundled('ObservedPaxosRules.tla') },
  ]),
  ['check specs/Hall.tla -v', 2, "unknown option '-v'"],
  ['-v check specs/Hall.tla', 2, "unknown option '-v'"],
  ['validate traces -v', 2, "unknown option '-v'"],
  ['-v', 0, '.'],
])('synod %s exits with %i, and says %j', (command, status, text, extra = {}) => {
  expect(run(command, extra)).toMatchObject({ status, text: expect.stringContaining(text) });
});

describe.each([
  'check specs/HallTwo.cfg traces',
  'check traces --spec specs/Hall.tla --cfg specs/HallTwo.cfg',
])('synod %s', (command) => {
  it('names the cfg file in every report, and has the trace viewer', () => {
    const { stdout, read } = run(`${command} --json --junit out.xml --html out.html`);
    const cfg = 'specs/HallTwo.cfg';
    expect(JSON.parse(stdout).executions).toMatchObject([{ cfg }]);
    expect(read('out.xml')).toContain(`cfg file: ${cfg}`);
    const [, content] = /id="content">(.*?)<\/script>/.exec(read('out.html'));
    expect(JSON.parse(content).judged).toMatchObject([{ report: { cfg } }]);
    expect(run(command).stdout).toContain(cfg);
  });
});

it('takes a link to a module for that module', () => {
  const cwd = writeFiles(files);
  for (const name of ['Hall.tla', 'Hall.cfg']) symlinkSync(`../specs/${name}`, join(cwd, 'traces', name));
  expect(spawnSynod(['check', 'specs', 'traces/run.ndjson'], { cwd }).status).toBe(0);
});

it('divides models and runs among the shards', () => {
  const extra = { 'split/b/east.ndjson': booking('east') };
  const parts = [1, 2].map((index) =>
    JSON.parse(run(`check specs split --per-directory --json --shard ${index}/2`, extra).stdout),
  );
  expect(parts.flatMap(({ models }) => models)).toHaveLength(3);
  expect(parts.flatMap(({ executions }) => executions.map(({ events }) => events)).toSorted()).toEqual([
    1, 2,
  ]);
  expect(parts.map(({ shard, exitCode }) => [shard.total, exitCode])).toEqual([
    [6, 0],
    [6, 0],
  ]);
});

it('rests the verdict on a trace only on files that its report names', async () => {
  const random = randomNumbers(1);
  const pick = (items) => items[Math.floor(random() * items.length)];
  const seen = new Set();
  for (let round = 0; round < 40; round++) {
    const texts = {
      'a/Hall.tla': hall,
      'a/HallBig.cfg': seats(2),
      [`${pick('abt')}/run.ndjson`]: twoBookings(),
    };
    const trace = Object.keys(texts)[2];
    for (let i = 0; i < 4; i++) {
      const [dir, name] = [pick('abt'), pick(['Hall', 'Hall', 'MCHall'])];
      texts[`${dir}/Hall.tla`] = hall;
      texts[`${dir}/${name}.tla`] ??= wrapper(name);
      texts[`${dir}/${name}${pick(['', '', 'Small'])}.cfg`] = seats(pick([1, 2]));
    }
    const cfgs = Object.keys(texts).filter((file) => file.endsWith('.cfg'));
    const given = pick([['a'], [pick(cfgs)], [pick(cfgs), pick(cfgs)], ['a/Hall.tla']]);
    const dir = writeFiles(texts);
    const judge = async () => {
      const request = {
        operands: [...given, trace].map((path) => join(dir, path)),
        libraries: [],
        exclude: [],
      };
      const { jobs } = planCheck(request, await findFiles(request));
      const { rows } = await checkTraces(jobs.at(-1), { color: false });
      return { ...rows[0].result, models: jobs.flatMap(({ model }) => model?.cfg ?? []) };
    };
    const { verdict, cfg, against, reason, models } = await judge();
    const context = JSON.stringify({ given, trace, files: Object.keys(texts) });
    seen.add(verdict);
    expect(cfg ?? reason, context).toMatch(/\.cfg$|may be|Hall\.cfg/);
    if (cfg === undefined) continue;
    const isOwnDefault = cfg === against.replace('.tla, compiled', '.cfg') && cfg.endsWith('/Hall.cfg');
    const hasModelBeside = models.some((model) => dirname(model) === dirname(cfg));
    expect(models.includes(cfg) || (isOwnDefault && !hasModelBeside), context).toBe(true);
    expect(verdict, context).toBe(readFileSync(cfg, 'utf8') === seats(2) ? 'conforms' : 'diverges');
    for (const file of Object.keys(texts).map((name) => join(dir, name))) {
      const isUsed = file === cfg || dirname(file) === dirname(against);
      if (file.endsWith('.cfg') && file !== cfg) writeFileSync(file, seats(verdict === 'conforms' ? 1 : 2));
      else if (file.endsWith('/Hall.tla') && !isUsed) writeFileSync(file, hall.replace('+ 1', '+ 9'));
    }
    expect(await judge(), context).toMatchObject({ verdict, cfg, against });
  }
  expect(seen.size).toBe(3);
});

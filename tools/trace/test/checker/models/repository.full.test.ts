// @module-tag tlc
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { writeFiles } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { spawnSynod } from '../../synod.js';

const module = (name, extra = '') => String.raw`---- MODULE ${name} ----
EXTENDS Naturals
CONSTANT Max
VARIABLE n
Init == n = 0
Next == n' = (n + 1) % Max
Fits == n < 3
Small == n < 4
Natural == n >= 0
${extra}
====`;
const cfg = (max, invariants = 'Fits') =>
  `CONSTANT Max = ${max} INIT Init NEXT Next INVARIANT ${invariants}\n`;
const trace = (header = '"trace":1,"spec":"Dock"', n = 1) =>
  `{${header}}\n{"action":"Next","state":{"n":${n}}}\n`;

function check(extra, args) {
  const files = Object.entries({ 'Dock.tla': module('Dock'), 'Dock.cfg': cfg(3), ...extra });
  const cwd = writeFiles(Object.fromEntries(files.map(([name, text]) => [`specs/${name}`, text])));
  const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: 'summary.md' };
  const run = spawnSynod(['check', ...args.split(' ')], { cwd, env });
  return { ...run, read: (name) => readFileSync(join(cwd, name), 'utf8') };
}

const crane = { 'Crane.tla': module('Crane', 'Light == n < 9'), 'Crane.cfg': cfg(3) };

describe.each([
  [
    'DockFast.tla',
    'warning unread-files',
    { 'DockFast.tla': module('DockFast'), 'Dock_fast.cfg': cfg(3) },
    'specs',
  ],
  ['DockBig.cfg', 'warning unread-files', { 'DockBig.cfg': cfg(5) }, 'specs/Dock.tla --unfair'],
  ['run.ndjson', 'doubt left-out', { 'run.ndjson': '{"action":"Next"}\n' }, 'specs'],
  ['Crane.cfg', 'doubt left-out', { ...crane, 'run.ndjson': trace() }, 'specs --spec specs/Dock.tla'],
])('%s is left out, with the %s', (name, label, files, args) => {
  it('which is in every report', () => {
    const { status, stdout, read } = check(files, `${args} --junit out.xml --html out.html`);
    expect(status).toBe(label.startsWith('doubt') ? 2 : 0);
    for (const text of [stdout, ...['out.xml', 'out.html', 'summary.md'].map(read)])
      expect(new RegExp(`${label}: [^\n]*specs/${name}`).test(text), text.slice(0, 200)).toBe(true);
  });

  it('which the options can turn around', () => {
    const [option, status] = label.startsWith('doubt') ? ['--allow left-out', 0] : ['--deny suspicious', 2];
    expect(check(files, `${args} ${option}`).status).toBe(status);
  });
});

const either = (names, max) => ({
  'Dock.cfg': `\\* synod: expect ${names}\n${cfg(max, 'Fits Small Natural')}`,
});
const namesakes = {
  'a/Dock.tla': module('Dock'),
  'a/Dock.cfg': cfg(3),
  'a/Consensus.tla': module('Consensus'),
  'a/Consensus.cfg': cfg(3),
  'run.ndjson': '{"trace":1,"spec":"Consensus","constants":{"Value":["x"]}}\n{"action":"Next"}\n',
};
const runs = { 'runs/a.ndjson': trace(), 'runs/old/b.ndjson': trace(undefined, 2) };

it.each([
  [
    'specs/Dock.tla',
    2,
    'expect comment at specs/Dock.tla:10',
    { 'Dock.tla': module('Dock', '\\* synod: expect Fits') },
  ],
  ['specs/Dock.tla --deny suspicious', 0, 'no violation', { ...crane, 'setup.cfg': '[flake8]\n' }],
  ['specs/Dock.tla --cfg specs/Dock.cfg --deny suspicious', 0, 'no violation', { 'DockBig.cfg': cfg(5) }],
  ['specs/Dock.tla', 0, 'no violation', { 'Dock.cfg': `\\* synod export MCPaxos\n${cfg(3)}` }],
  ['specs', 2, 'inconclusive: trace: unsupported', { 'run.ndjson': trace('"trace":"1","spec":"Dock"') }],
  ['specs', 2, 'inconclusive: trace: unsupported', { 'run.log': trace('"spec":"Dock","trace":"1"') }],
  ['specs --deny suspicious', 0, '1 total', { 'settings.json': '{"trace":true}' }],
  ['specs --deny suspicious', 0, '1 total', { 'settings.json': '{"version":1,"spec":"api.yaml"}\n' }],
  ['specs', 2, '1 inconclusive', { 'run.json': trace('"version":1,"spec":"Dock"') }],
  ['specs', 2, 'pass it to --exclude', { 'setup.cfg': '[metadata]\nname = dock\n' }],
  ['specs', 2, 'pass it to --exclude', { 'setup.cfg': '# Dock\'s settings\nname = "a\n' }],
  ['specs/{Dock,Crane}.cfg', 0, '2 passed', crane],
  ['specs/{Dock,Crain}.cfg', 2, 'specs/Crain.cfg: no such file', crane],
  ['specs/Dock.cfg specs/**/*.{json,ndjson}', 1, '1 failed, 2 passed', runs],
  ['specs --exclude {old,Crane.*}', 0, '2 passed, 2 total', { ...runs, ...crane }],
  ['specs', 1, 'violates Fits (specs/Dock.tla)', { 'big.cfg': cfg(5) }],
  ['specs', 0, '2 passed', { 'small.cfg': cfg(2) }],
  ['specs', 2, 'is defined in specs/Crane.tla\n', { ...crane, 'small.cfg': cfg(2, 'Light') }],
  ['specs', 0, 'as expected; the other checks were not completed', either('Small or Fits', 5)],
  ['specs --continue', 0, 'as expected\n', either('Small or Fits', 5)],
  ['specs', 1, 'expected a violation of Natural or a deadlock', either('Natural or deadlock', 5)],
  ['specs', 1, 'no violation found; expected', either('Small or Fits', 3)],
  ['specs', 2, 'Fist is no INVARIANT', either('Fits or Fist', 5)],
  ['specs/Dock.tla specs/runs', 1, '1 failed, 2 passed', runs],
  ['specs --constant Max=5', 1, 'violates Fits', {}],
  ['specs --constant Max=5', 0, '--constant', either('Fits', 3)],
  ['specs --constant Max=1', 1, '1 failed, 1 passed', { 'run.ndjson': trace() }],
  ['specs --constant Mx=1', 2, 'Mx', {}],
  ['specs/Dock.cfg specs/runs/a.ndjson', 0, '2 passed', runs],
  ['specs --deny suspicious', 2, 'its only constant is Max', namesakes],
  ['specs/Dock.tla', 1, 'FAILED specs/DockBig.cfg', { 'DockBig.cfg': cfg(5) }],
  ['specs/Dock.tla', 1, 'FAILED specs/models/DockBig.cfg', { 'models/DockBig.cfg': cfg(5) }],
  ['specs/Dock.tla --save-trace t.ndjson', 2, 'the expect comment of', either('Fits', 3)],
  ['specs --allow left-out --deny suspicious', 2, 'unused-allowance: allow left-out', {}],
  [
    'specs --allow unused-override --deny suspicious',
    0,
    '2 passed',
    { 'DockOdd.cfg': `${cfg(3)} CONSTANT Mux = 1` },
  ],
  ['specs/Dock.tla --cfg specs/Dock.cfg --engine tlc --exclude old', 0, '1 passed', {}],
  ['specs --together --deny suspicious', 0, 'conforms', { 'run.ndjson': trace() }],
  ['specs --together --deny suspicious', 2, 'specs/Crane.tla', { ...crane, 'run.ndjson': trace() }],
  ['specs', 2, '1 inconclusive', { 'run.log': trace('"Trace":1,"spec":"Dock"') }],
  ['specs', 2, 'doubt left-out: specs/run.log', { 'run.log': '{"action":"Next"}\n' }],
  ['specs --exclude Dock.tla', 2, '1 inconclusive', { ...crane, 'small.cfg': cfg(2) }],
  ['specs --exclude twin --exclude old', 0, '2 passed', { ...runs, 'twin/Dock.tla': module('Dock') }],
  ['specs --exclude old', 0, '2 passed', runs],
  ['specs/runs --spec specs/Dock.tla --exclude old', 0, 'a.ndjson', runs],
  ['specs/runs --spec specs/Dock.tla --exclude runs', 2, 'leaves no trace', runs],
  ['specs --exclude *.cfg', 2, 'apart from the excluded files', {}],
  ['specs --exclde *.large.cfg', 2, "unknown option '--exclde'", {}],
  ['specs --expect Fits', 2, 'synod: expect NAME', {}],
  ['specs/Dock.tla specs/runs --spec specs/Dock.tla', 1, '1 failed, 2 passed', runs],
  ['specs/Dock.tla --spec specs/Dock.tla', 2, '--spec is for traces', runs],
  ['2pc/*.cfg --simulate', 2, 'no file matches', {}],
  ['specs --simulate num=100', 2, 'use --walks <n>', {}],
])('check %s exits with %i, and says %j', (args, code, text, files) => {
  const { status, stdout, stderr } = check(files, args);
  expect(stdout + stderr).toContain(text);
  expect(status).toBe(code);
});

it('prints a shared reason once, however many rows have it', () => {
  const cfgs = Object.fromEntries(Array.from({ length: 30 }, (_, i) => [`<b>${i}.cfg`, cfg(3)]));
  const { stdout, read } = check({ ...crane, ...cfgs }, 'specs --html out.html');
  expect(stdout.match(/synod: module NAME/g)).toHaveLength(1);
  expect(stdout.match(/inconclusive: same reason as specs\/<b>0.cfg/g)).toHaveLength(29);
  expect(
    read('out.html')
      .split('<details')[0]
      ?.match(/<tr><td><a [^>]*>specs\/&lt;b&gt;/g),
  ).toHaveLength(30);
});

it('counts the target of a linked module as used', () => {
  const cwd = writeFiles({ 'common/Dock.tla': module('Dock'), 'specs/Dock.cfg': cfg(3) });
  symlinkSync('../common/Dock.tla', join(cwd, 'specs/Dock.tla'));
  expect(spawnSynod(['check', '.', '--deny', 'left-out'], { cwd }).status).toBe(0);
});

// Each slow formula would take years, so the results do not depend on the machine. Child processes keep the interrupted
// evaluations out of the test's process.
import { expect, it } from 'vitest';
import { spawnSynod } from '../../synod.js';
import { createFixture } from './fixtures.js';

const { dir, write } = createFixture();

function validate(
  { assume = 'TRUE', constant = '0', init = 'TRUE', step = 'TRUE', cfg = '' },
  events: readonly object[],
  options: readonly string[] = [],
) {
  write('Slow.tla', [
    '---- MODULE Slow ----',
    'EXTENDS Integers',
    'CONSTANT N',
    'VARIABLE n',
    String.raw`Endless(k) == \A a, b, c, d \in 1..9000 : a + b + c + d + k > 0`,
    `ASSUME ${assume}`,
    `MCN == ${constant}`,
    String.raw`Init == n = N /\ ${init}`,
    String.raw`Tick == ${step} /\ n' = n + 1`,
    'Next == Tick',
    'Costly == Endless(n)',
    "CostlyStep == [][Endless(n')]_n",
    '====',
  ]);
  write('Slow.cfg', `CONSTANT N <- MCN INIT Init NEXT Next ${cfg}`);
  write(
    'run.ndjson',
    [{ trace: 1, spec: 'Slow' }, ...events].map((line) => JSON.stringify(line)),
  );
  return spawnSynod(['validate', 'run.ndjson', '--spec', 'Slow.tla', '--timeout', '1', ...options], {
    cwd: dir,
  });
}

const tick = { action: 'Tick' };

it.each([
  ['a constant', { constant: 'IF Endless(0) THEN 0 ELSE 1' }, []],
  ['an assumption', { assume: 'Endless(N)' }, []],
  ['the initial predicate', { init: 'Endless(n)' }, []],
  ['a step', { step: 'Endless(n)' }, []],
  ['a step with --follow', { step: 'Endless(n)' }, ['--follow']],
  ['an invariant', { cfg: 'INVARIANT Costly' }, []],
  ['an invariant with --follow', { cfg: 'INVARIANT Costly' }, ['--follow']],
  ['a property', { cfg: 'PROPERTY CostlyStep' }, []],
])('--timeout interrupts %s', (_, parts, options) => {
  const { status, stderr } = validate(parts, [tick], options);
  expect([status, stderr]).toEqual([2, expect.stringContaining('timed out')]);
});

it('keeps a divergence whose explanation fails', () => {
  write('Fails.tla', [
    '---- MODULE Fails ----',
    'EXTENDS Integers',
    'VARIABLE n',
    'Init == n = 0',
    "Tick == n' = n + 1",
    String.raw`Other == n' = 1 \div n`,
    String.raw`Next == Tick \/ Other`,
    '====',
  ]);
  write('Fails.cfg', 'INIT Init NEXT Next');
  write('fails.ndjson', ['{"trace":1,"spec":"Fails"}', '{"action":"Tick","state":{"n":5}}']);
  const { status, stdout, stderr } = spawnSynod(['validate', 'fails.ndjson', '--spec', 'Fails.tla'], {
    cwd: dir,
  });
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^fails\.ndjson:2: /)]);
  expect(stderr).toContain('explaining the divergence gave up');
});

import { expect, it } from 'vitest';
import { checkModel } from '../src/index.js';
import { writeModel } from './write-model.js';

const { raw } = String;

async function warningsOf(definitions: string, cfg = '') {
  const M = raw`---- MODULE M ----
EXTENDS Naturals
CONSTANT K
VARIABLES pc, n
Go(from, to) == pc = from /\ pc' = to
Work == (Go("idle", "busy") \/ Go("busy", "idle")) /\ n' = n
${definitions}
Off == FALSE
Spec == pc = "idle" /\ n = 0 /\ [][Work \/ Extra]_<<pc, n>>
====`;
  const { verdict, warnings } = await checkModel(
    writeModel('M', { M }, `SPECIFICATION Spec CONSTANT ${cfg || 'K = 1'}`),
  );
  expect(verdict).toBe(warnings.some((line) => line.startsWith('doubt')) ? 'inconclusive' : 'holds');
  return warnings;
}

it.each([
  [raw`Extra == K /\ n = 7 /\ n' = 1 /\ pc' = pc`, 'K = TRUE', 'K = FALSE'],
  [
    raw`Guard(i) == K = i /\ n = 7  Extra == \E i \in 1..2 : Guard(i) /\ n' = 1 /\ pc' = pc`,
    'K = 2',
    'K = 3',
  ],
  [raw`Extra == \E i \in K : n = 7 /\ n' = i /\ pc' = pc`, 'K = {1}', 'K = {}'],
  [raw`Zero == 0  Extra == n + 1 < K /\ n' = 1 /\ pc' = pc`, 'K = 1', 'K <- Zero'],
  [raw`Extra == n + 1 < K /\ n' = 1 /\ pc' = pc`, 'K = 1', 'K = 0'],
  [raw`Extra == n = 7 /\ n' = 1 /\ pc' = pc`, 'K = 1', 'K = 1 Extra <- Off'],
  [
    raw`Crash == K /\ n = 7 /\ n' = 1 /\ pc' = pc  Recover == n = 1 /\ n' = 0 /\ pc' = pc  Extra == Crash \/ Recover`,
    'K = TRUE',
    'K = FALSE',
  ],
])('lists a dead action, unless the cfg file switches it off: %s', async (definitions, on, off) => {
  expect(await warningsOf(definitions, on)).toEqual([
    expect.stringMatching(/action Extra: it is never enabled .*line 7/),
  ]);
  expect(await warningsOf(definitions, off)).toEqual([]);
});

it.each([
  raw`Idle == 0  Extra == n = Idle /\ n > 3 /\ n' = 1 /\ pc' = pc`,
  raw`Extra == n = K /\ n > 3 /\ n' = 1 /\ pc' = pc`,
  raw`Extra == \E p \in 1..2 : p # p /\ n' = 1 /\ pc' = pc`,
])('does not take a constant for a switch in %s', async (definitions) => {
  expect(await warningsOf(definitions, 'K = 0')).toEqual([
    expect.stringContaining('Extra: it is never enabled'),
  ]);
});

it('accepts a stuttering action that is never enabled', async () => {
  expect(await warningsOf(raw`Extra == pc = "Done" /\ UNCHANGED <<pc, n>>`)).toEqual([]);
});

it('finds a misspelt guard beside an action that is switched off', async () => {
  const definitions = raw`Crash == K /\ pc' = "down" /\ n' = n  Stop == pc = "bussy" /\ pc' = "idle" /\ n' = n
    Extra == Work \/ Crash \/ Stop`;
  expect(await warningsOf(definitions, 'K = FALSE')).toEqual([
    expect.stringMatching(/Stop.*did you mean "busy"/),
  ]);
});

it.each([
  [raw`Reset(k) == pc' = "idle" /\ n' = k`, 1],
  [raw`Reset == pc' = "idle" /\ n' = 0  Fair == WF_pc(Reset)`, 1],
  [raw`Reset == pc' = "idle" /\ n' = 0  OtherNext == Work \/ Reset`, 0],
  [raw`LEMMA Step == pc' = "idle" /\ n' = 0`, 0],
  [raw`Helper == pc' = "idle"`, 0],
  [raw`Grows == pc' # pc /\ n' >= n`, 0],
])('lists only a whole action that nothing uses: %s', async (definitions, count) => {
  expect(await warningsOf(`Extra == Work\n${definitions}`)).toEqual(
    Array.from({ length: count }, () => expect.stringMatching(/action Reset: .*does not use it .*line 8/)),
  );
});

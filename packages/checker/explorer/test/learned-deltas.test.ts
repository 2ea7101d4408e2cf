import { expect, it, vi } from 'vitest';
import { runCheck } from '../src/internal.js';
import { writeModel } from './write-model.js';

const { raw } = String;

/** It has 243 states, so a late witness is found by trees, and not by the plain evaluator that probes start with. */
function model(section: string, formula: string): string {
  const M = raw`---- MODULE M ----
EXTENDS Naturals, FiniteSets
VARIABLES sent, acked
Init == sent = {} /\ acked = {}
Send == \E k \in 1..5 : sent' = sent \cup {k} /\ UNCHANGED acked
Ack == \E k \in sent : acked' = acked \cup {k} /\ UNCHANGED sent
Next == Send \/ Ack
P == ${formula}
====`;
  return writeModel('M', { M }, `INIT Init NEXT Next ${section} P`);
}

/** This is `checkModel`, except that it also tells which engine ran. */
async function check(path: string, setting: string) {
  vi.stubEnv('SYNOD_TEST_DELTAS', setting);
  const { conclusion, result, search } = await runCheck(
    path,
    {},
    { optionName: (name) => name, aroundSearch: (run) => run() },
  );
  return {
    result: { ...result, stats: { ...result.stats, durationMs: 0, stateBytes: 0 } },
    waivers: conclusion.unchecked.map(({ waiver }) => waiver),
    usedDeltas: search?.usedLearnedDeltas === true,
  };
}

it.each([
  ['INVARIANT', raw`acked = {2, 3, 5} /\ sent = 2..5 => 2 \in sent`, false],
  ['INVARIANT', raw`acked = {1, 3, 5} /\ sent = 2..5 => 2 \in sent`, true],
  ['INVARIANT', raw`\A k \in acked : k \notin sent => Cardinality(sent) > k`, true],
  ['PROPERTY', raw`[][acked = {2, 3, 5} /\ acked' = 2..5 => sent' = sent]_acked`, false],
  ['PROPERTY', raw`[][acked = {2, 3} /\ acked' = 2..5 => sent' = sent]_acked`, true],
])('learned deltas find the same witnesses for %s %s', async (section, formula, isVacuous) => {
  const path = model(section, formula);
  const expected = await check(path, '0');
  expect(expected.waivers).toEqual(isVacuous ? ['unreached-premise'] : []);
  expect(await check(path, 'Infinity,Infinity')).toEqual({ ...expected, usedDeltas: true });
  expect(await check(path, 'Infinity,0')).toEqual({ ...expected, usedDeltas: true });
  expect(await check(path, '100')).toEqual({ ...expected, usedDeltas: false });
});

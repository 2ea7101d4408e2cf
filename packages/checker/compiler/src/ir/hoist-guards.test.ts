import { parseConfig } from '@synod/tla';
import { constantFrom, sample, shuffledSubarray, tuple } from 'fast-check';
import { expect, it } from 'vitest';
import { isSkipWarning } from '../builtins/skipping.js';
import { exploreEngine } from '../explore.js';
import { compileModel, loadModules } from '../index.js';

const skipped = new Set<string>();

/** How the search for a violation of `[][action]_vars` ends: with the plain evaluator, and with hoisted guards. */
async function endings(action: string, send: string, padding = 100): Promise<readonly string[]> {
  const text = String.raw`---- MODULE Feed ----
EXTENDS Integers, Sequences, TLC
VARIABLES log, sent
Init == log = <<>> /\ sent = -301
Add == sent >= 0 /\ Len(log) < 3 /\ log' = Append(log, Len(log)) /\ UNCHANGED sent
Next == Add \/ (sent < Len(log) /\ sent' = sent + 1 /\ UNCHANGED log) \/ UNCHANGED <<log, sent>>
Keeps(v) == v' = v
Send(b, e) == LET size == e - b IN ${send}
Some(first) == \E b, e \in first..Len(log), unused \in 0..${padding} : Send(b, e)
Property == [][sent < 0 \/ (${action})]_<<log, sent>>
====`;
  const modules = await loadModules('Feed', async (name) => (name === 'Feed' ? text : undefined));
  const config = parseConfig('INIT Init NEXT Next PROPERTY Property');
  const search = async (memo: boolean): Promise<string> => {
    const { ending, warnings = [] } = await exploreEngine(
      compileModel({ modules, root: 'Feed', config, memo }).engine,
    );
    if (warnings.some(isSkipWarning)) skipped.add(send);
    return 'path' in ending ? `${ending.type} ${JSON.stringify(ending.path)}` : ending.type;
  };
  return [await search(false), await search(true)];
}

const sendOrAdd = 'Some(1) \\/ Add';

it('agrees with the plain evaluator on random properties', async () => {
  const conjuncts = shuffledSubarray(
    [
      'size >= 0',
      "sent' = e",
      'sent < 2',
      'UNCHANGED log',
      'Keeps(log)',
      '(b > 1 /\\ log[2] = 1)',
      '((b = 1 /\\ sent = 0) \\/ (b > 1 /\\ log[2] = 1))',
      "(\\E k \\in 0..sent : k < e /\\ sent' > sent)",
    ],
    { minLength: 2, maxLength: 4 },
  );
  const actions = constantFrom(
    sendOrAdd,
    'Some(1) => Add',
    '\\A n \\in {0, 1} : Some(n) \\/ Add',
    'LET n == sent IN (\\E b \\in DOMAIN log : Send(b, n + 1)) \\/ Add',
  );
  const seen = new Set<string | undefined>();
  for (const [action, send] of await sample(tuple(actions, conjuncts), { seed: 1, numRuns: 40 })) {
    const [plain, hoisted] = await endings(action, send.join(' /\\ '));
    expect({ action, send, ending: hoisted }).toEqual({ action, send, ending: plain });
    seen.add(plain?.split(' ')[0]);
  }
  expect(skipped.size).toBeGreaterThan(10);
  expect(seen).toEqual(new Set(['complete', 'property']));
});

it.each([
  ['a guard that fails early', 'Some(1) \\/ Next', 'b > 2 /\\ log[3] = 2 /\\ UNCHANGED log', 'complete'],
  ['an Assert', sendOrAdd, 'Assert(b > 0 /\\ sent\' > sent, "") /\\ UNCHANGED log', 'error'],
  ['an error in a rejected step', sendOrAdd, "(log' # log \\/ log[b + 9] = 0) /\\ sent' = 7", 'error'],
])('keeps the outcome of %s', async (_, action, send, type) => {
  const [plain, hoisted] = await endings(action, send);
  expect([plain?.split(' ')[0], hoisted]).toEqual([type, plain]);
});

it('skips only a large quantifier, and says so', async () => {
  // The error shows whether the body was evaluated.
  const send = "(sent' > sent \\/ log[b + 9] = 0) /\\ UNCHANGED log";
  expect(await endings(sendOrAdd, send)).toEqual([expect.stringMatching(/^error/), 'complete']);
  expect(skipped).toContain(send);
  const [plain, small] = await endings(sendOrAdd, send, 0);
  expect(small).toBe(plain);
});

// The command, the library and the web UI give the same verdict, for each doubt about a model.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type DoubtName, raisedBy, uncheckedLines } from '@synod/checklist/internal';
import { checkModel } from '@synod/explorer';
import { temporaryDir } from '@synod/testing';
import { describe, expect, it } from 'vitest';
import { findCounterexample } from '../../../page/src/worker/find-counterexample.js';
import { explore } from './in-process.js';

const { raw } = String;

const counter = raw`Init == x = 0
Next == x' = (x + 1) % 3
Spec == Init /\ [][Next]_x /\ WF_x(Next)`;

const abstract = raw`---- MODULE A ----
CONSTANT K
VARIABLE a
ASSUME K > 0
ASpec == a = 0 /\ [][a' = (a + 1) % 3]_a
====`;

/** In each model, `«fault¦twin»` marks where the faulty one differs from the correct one. */
const models: readonly (readonly [DoubtName, string, string])[] = [
  ['no-states', 'P == x «>¦<» 5', 'CONSTRAINT P'],
  ['no-steps', 'C == x < «1¦3»', 'CONSTRAINT C'],
  ['no-steps', 'N == x «>¦<» 5 /\\ Next', 'INIT Init NEXT N CHECK_DEADLOCK FALSE'],
  ['cannot-fail', 'P == x <= «x¦2»', 'INVARIANT P'],
  ['no-fair-behaviour', 'P == <>(x = 2) C == x < «2¦3»', 'PROPERTY P CONSTRAINT C'],
  ['no-abstract-step', `${abstract}\nI == INSTANCE A WITH K <- 1, a <- «0¦x» P == I!ASpec`, 'PROPERTY P'],
  ['initial-states-only', 'P == x < «2¦3»', 'PROPERTY P'],
  ['random-choice', raw`S == Init /\ [][x' «= RandomElement¦\in »(0..2)]_x`, 'SPECIFICATION S'],
  ['unused-override', 'Max == 1', 'CONSTANT «Mxa¦Max» = 2'],
];

const faulty = (text: string): string => text.replace(/«(.*)¦.*»/, '$1');
const correct = (text: string): string => text.replace(/«.*¦(.*)»/, '$1');

/** The exit code of the command, the verdicts of the other two, and what each of them prints. */
async function run(
  definitions: string,
  sections: string,
  { hasPage = true, allow = [] as DoubtName[] } = {},
) {
  const body = `${counter}\n${definitions}`;
  const cfg = /SPECIFICATION|INIT/.test(sections) ? sections : `SPECIFICATION Spec ${sections}`;
  const text = `---- MODULE M ----\nEXTENDS Naturals, Sequences, TLC\nVARIABLE x\n${body}\n====\n`;
  const dir = temporaryDir();
  writeFileSync(join(dir, 'M.tla'), text);
  writeFileSync(join(dir, 'M.cfg'), cfg);
  const command = await explore(body, cfg, { allow });
  const library = await checkModel(join(dir, 'M.tla'), { allow });
  const page = hasPage ? await findCounterexample({ root: 'M', files: { 'M.tla': text }, cfg }) : undefined;
  const verdict = ['passed', 'violated', 'inconclusive'][command.status ?? 2];
  expect(library.verdict.replace('holds', 'passed'), library.message).toBe(verdict);
  expect(page?.verdict ?? verdict).toBe(verdict);
  const pageText = page ? [[page.summary, ...uncheckedLines(page.unchecked ?? [])].join('\n')] : [];
  return { status: command.status, texts: [command.stdout, library.message, ...pageText] };
}

describe.each(models)('%s', (doubt, definitions, cfg) => {
  it('is inconclusive, and passes with the line that it prints', async () => {
    const { status, texts } = await run(faulty(definitions), faulty(cfg));
    expect(status).toBe(2);
    const [line = ''] = /\\\* synod: allow [\w -]+/.exec(texts[0] ?? '') ?? [];
    expect(line).toContain(doubt);
    for (const text of texts) expect(text).toContain(line);
    expect((await run(faulty(definitions), `${faulty(cfg)}\n${line}`)).status).toBe(0);
    expect((await run(faulty(definitions), faulty(cfg), { hasPage: false, allow: [doubt] })).status).toBe(0);
  });

  it('does not arise in the correct twin, which warns about the allowance', async () => {
    const { status, texts } = await run(correct(definitions), `${correct(cfg)}\n\\* synod: allow ${doubt}`);
    expect(status).toBe(0);
    for (const text of texts) expect(text).toContain('warning unused-allowance');
  });
});

it('covers the doubts that need no log, translator or large model', () => {
  const others = [
    'unmatched-records',
    'no-translator',
    'tlc-defect',
    'asymmetric-constant',
    'hidden-variable',
  ];
  expect([...new Set(models.map(([doubt]) => doubt)), ...others].toSorted()).toEqual(
    raisedBy.model.toSorted(),
  );
});

it.each([
  ['a false assumption of an instance', 'I == INSTANCE A WITH K <- 0, a <- x P == I!ASpec', 1],
  ['a true one', 'I == INSTANCE A WITH K <- 1, a <- x P == I!ASpec', 0],
  ['a false one that is not used', 'I == INSTANCE A WITH K <- 0, a <- x P == [](x < 3)', 0],
])('%s has the exit code of its verdict', async (_, definitions, status) => {
  expect((await run(`${abstract}\n${definitions}`, 'PROPERTY P')).status).toBe(status);
});

it.each([
  ['THEOREM Spec => [](x < «2¦3»)', ''],
  ['V == x > 0 P == x < «2¦3»', 'VIEW V INVARIANT P'],
  [
    raw`CONSTANT N Sym == Permutations(N) I == x \in N \X {0} A == x' = <<x[1], 1>>
    P == x[2] = 1 => x[1] «= CHOOSE n \in N : TRUE¦\in N»`,
    'INIT I NEXT A SYMMETRY Sym INVARIANT P CONSTANT N = {a, b}',
  ],
  [
    raw`A == x' \in IF x = 0 THEN {1, 2} ELSE IF x = 1 THEN {} ELSE {x + 1} S == Init /\ [][A]_x /\ WF_x(A)
    C == x < 5 P == [](x = 2 => [](x < «4¦5»))`,
    'SPECIFICATION S CONSTRAINT C PROPERTY P CHECK_DEADLOCK FALSE',
  ],
])('computes the answer for %s %s', async (definitions, cfg) => {
  expect((await run(faulty(definitions), faulty(cfg))).status).toBe(1);
  expect((await run(correct(definitions), correct(cfg))).status).toBe(0);
});

it('passes a search that the model stops, and says so', async () => {
  const { status, texts } = await run('C == TLCSet("exit", x = 1)', 'CONSTRAINT C');
  expect(status).toBe(0);
  for (const text of texts) expect(text).toContain('left states unexplored');
});

it.each([
  [[0, 1, 2], '', 0],
  [[0, 1, 7], '', 1],
  [[0, 1, 7], 'unmatched-records', 0],
  [[], '', 2],
  [[], 'unmatched-records', 0],
])('the log %j, with the allowance "%s", has the exit code %i', async (values, allowance, status) => {
  const file = join(temporaryDir(), 'log.ndjson');
  writeFileSync(file, values.map((n) => `{"n":${n},"at":1700000000000.5}\n`).join(''));
  const definitions = raw`J == INSTANCE Json
Log == J!ndJsonDeserialize(${JSON.stringify(file)})
S == x = 1 /\ [][x <= Len(Log) /\ Log[x].n = x - 1 /\ x' = x + 1]_x`;
  const cfg = `SPECIFICATION S CHECK_DEADLOCK FALSE\n${allowance && `\\* synod: allow ${allowance}`}`;
  const result = await run(definitions, cfg, { hasPage: false });
  expect(result.status).toBe(status);
  expect(/log\.ndjson:3[^]*false: Log\[x\]\.n = x - 1/.test(result.texts[0] ?? '')).toBe(values.includes(7));
});

it.each([
  [[0, 1, 7], '', 2],
  [[0, 1, 7], 'INVARIANT Consumed', 1],
  [[0, 1, 2], 'INVARIANT Consumed', 0],
])('the log %j, read without a cursor and with "%s", has the exit code %i', async (values, cfg, status) => {
  const file = join(temporaryDir(), 'log.ndjson');
  writeFileSync(file, values.map((n) => `{"n":${n}}\n`).join(''));
  const definitions = raw`J == INSTANCE Json
Step == x # <<>> /\ Head(x).n = 3 - Len(x) /\ x' = Tail(x)
S == x = J!ndJsonDeserialize(${JSON.stringify(file)}) /\ [][Step]_x
Consumed == x = <<>> \/ ENABLED Step`;
  const result = await run(definitions, `SPECIFICATION S CHECK_DEADLOCK FALSE ${cfg}`, { hasPage: false });
  expect(result.status).toBe(status);
});

it.each([
  [[0, 1, 2], {}, 'holds'],
  [[0, 1, 7], {}, 'inconclusive'],
  [[0, 1, 2], { durationMs: 60_000 }, 'holds'],
  [[0, 1, 7], { durationMs: 60_000 }, 'inconclusive'],
])('random walks over the log %j, with %j, have the verdict %s', async (values, limits, verdict) => {
  const dir = temporaryDir();
  const [log, module] = [join(dir, 'log.ndjson'), join(dir, 'M.tla')];
  writeFileSync(log, values.map((n) => `{"n":${n}}\n`).join(''));
  // The longest walks take silent steps for ever, and match nothing.
  const text = raw`---- MODULE M ----
EXTENDS Naturals, Sequences, Json
VARIABLES l, n
Log == ndJsonDeserialize(${JSON.stringify(log)})
Init == l = 1 /\ n = 0
Next == \/ n = 0 /\ l <= Len(Log) /\ Log[l].n = l - 1 /\ l' = l + 1 /\ n' = n
        \/ l = 1 /\ n' = n + 1 /\ UNCHANGED l
Inv == l < 5
====`;
  writeFileSync(module, text);
  writeFileSync(join(dir, 'M.cfg'), 'INIT Init NEXT Next INVARIANT Inv CHECK_DEADLOCK FALSE');
  const result = await checkModel(module, { simulate: { walks: 30, depth: 20, ...limits } });
  expect(result.verdict, result.message).toBe(verdict);
  expect(result.message.includes('only 2 of its 3 records')).toBe(verdict !== 'holds');
});

it.each(['', 'PROPERTY Termination', 'INIT Init NEXT Next'])(
  'checks the PlusCal option termination with the cfg text %j',
  async (cfg) => {
    const text =
      '(* PlusCal options (termination) *)\n(* --algorithm A { { skip } } *)\nTermination == <>(x = «3¦2»)';
    expect((await run(faulty(text), cfg)).status).toBe(1);
    expect((await run(correct(text), cfg)).status).toBe(0);
  },
);

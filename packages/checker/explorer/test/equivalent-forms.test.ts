import { expect, it } from 'vitest';
import { runCheck } from '../src/internal.js';
import { writeModel } from './write-model.js';

const { raw } = String;

/** `A` and `B` stand for a premise and a claim. */
const forms: readonly string[] = [
  'A => B',
  raw`~A \/ B`,
  raw`B \/ ~A`,
  raw`~(A /\ ~B)`,
  raw`~(~B /\ A)`,
  'IF A THEN B ELSE TRUE',
  'IF ~A THEN TRUE ELSE B',
  'Unless(B, ~A)',
  raw`LET claim == B IN ~A \/ claim`,
  raw`\A i \in {1} : B \/ ~A`,
  raw`~\E i \in {1} : A /\ ~B`,
];

/** The waivers of each form. */
async function remarksOf(premise: string, claim: string): Promise<readonly string[]> {
  const names = forms.map((_, index) => `Form${index}`);
  const bodies = forms.map((form) =>
    form.replace(/(?<![\w\\])[AB]\b/g, (part) => `(${part === 'A' ? premise : claim})`),
  );
  const M = raw`---- MODULE M ----
EXTENDS Naturals
VARIABLES current, revoked, state, audit
Init == current = 0 /\ revoked = {} /\ state = "idle" /\ audit = {}
Issue == current = 0 /\ current' \in (1..3) \ revoked /\ state' = "busy" /\ UNCHANGED revoked
Revoke == current # 0 /\ revoked' = revoked \cup {current} /\ current' = 0 /\ state' = "idle"
Next == (Issue \/ Revoke) /\ UNCHANGED audit
Unless(p, q) == p \/ q
${names.map((name, index) => `${name} == ${bodies[index]}`).join('\n')}
====`;
  const file = writeModel(
    'M',
    { M },
    `INIT Init NEXT Next CHECK_DEADLOCK FALSE INVARIANTS ${names.join(' ')}`,
  );
  const { conclusion, result } = await runCheck(
    file,
    {},
    { optionName: (name) => name, aroundSearch: (search) => search() },
  );
  expect(conclusion.violated, result.message).toEqual([]);
  for (const { reason } of conclusion.unchecked) expect(reason).not.toMatch(/correct|slip|complete it/);
  return names.map((form) =>
    conclusion.unchecked.flatMap(({ name, waiver }) => (name.endsWith(form) ? [waiver] : [])).join(),
  );
}

/** Such a form stands for `~B => ~A`. */
const startsWithClaim = (form: string): boolean => /(?<!== )B.*A/.test(form);

const inEveryForm = (waiver: string): readonly string[] => forms.map(() => waiver);

it.each([
  ['current # 0', raw`current \notin revoked`],
  ['~(current = 0)', '~(state = "idle")'],
  ['current # 0', raw`state = "busy" /\ current \notin revoked`],
  ['state = "busy"', 'current <= 3'],
  ['state = "busy"', 'current # 0'],
  ['state = "busy"', '~(current = 0)'],
  ['state = "busy"', raw`\A key \in revoked : key # current`],
  ['state = "idle"', raw`\A key \in 1..current : key \in revoked`],
])('lists no form of %s => %s', async (premise, claim) => {
  expect(await remarksOf(premise, claim)).toEqual(inEveryForm(''));
});

it.each([
  ['cannot-fail', 'state # "idel"', 'state # "idle"'],
  ['cannot-fail', '~(state = "idel")', '~(state = "idle")'],
  ['cannot-fail', raw`\A key \in audit : key # current`, raw`\A key \in revoked : key # current`],
  ['constant-condition', raw`current > 0 /\ state # "idel"`, raw`current > 0 /\ state # "idle"`],
  ['cannot-fail', raw`\A key \in revoked : key = key`, raw`\A key \in revoked : key > 0`],
])('lists %s for every form that claims %s, but not %s', async (waiver, vacuous, twin) => {
  expect(await remarksOf('current # 0', vacuous)).toEqual(inEveryForm(waiver));
  expect(await remarksOf('current # 0', twin)).toEqual(inEveryForm(''));
});

it('lists a claim of TRUE, unless it is an argument and so may be a switch', async () => {
  const expected = forms.map((form) => (form.startsWith('Unless') ? '' : 'cannot-fail'));
  expect(await remarksOf('current # 0', 'TRUE')).toEqual(expected);
});

it.each([
  ['current = 4', 'current = 3'],
  ['current > 3', 'current > 2'],
  [raw`current = 1 /\ state = "idle"`, raw`current = 1 /\ state = "busy"`],
])('lists the premise %s in every form that starts with it, but not %s', async (premise, twin) => {
  const others = forms.slice(1).map((form) => (startsWithClaim(form) ? '' : 'constant-condition'));
  expect(await remarksOf(premise, 'current > 0')).toEqual(['unreached-premise', ...others]);
  expect(await remarksOf(twin, 'current > 0')).toEqual(inEveryForm(''));
});

it.each(['current # 4', '~(current = 4)'])('reads a leading %s as the premise current = 4', async (claim) => {
  const expected = forms.map((form) => (startsWithClaim(form) ? 'constant-condition' : ''));
  expect(await remarksOf('state = "busy"', claim)).toEqual(expected);
});

it('lists a misspelt premise in every form', async () => {
  const others = inEveryForm('cannot-fail').slice(1);
  expect(await remarksOf('state = "bsuy"', 'current > 0')).toEqual(['unreached-premise', ...others]);
});

// Random models over a visible `v` and a hidden `h`. A state is the number 3v + h.
import { randomNumbers } from '@synod/spec/internal';
import { expect, it } from 'vitest';
import { assertEquivalent } from '../../src/assert-equivalent.js';
import { outcome, writeModule } from './module.js';

type Mode = 'equivalence' | 'refinement';

/** By action and state, the successors. */
type Table = readonly (readonly (readonly number[])[])[];

const actions = ['A', 'B'];
const states = [0, 1, 2, 3, 4, 5];
const visible = (state: number): number => Math.floor(state / 3);
const stepsOf = (table: Table, action: number, state: number): readonly number[] =>
  table[action]?.[state] ?? [];
const orUnchanged = (targets: readonly number[], state: number): readonly number[] =>
  targets.length === 0 ? [state] : targets;

function moduleOf(table: Table, cfg: string): string {
  const definitions = actions.map((name, action) => {
    const sets = states.map((state) => `{${stepsOf(table, action, state).join(', ')}}`);
    return String.raw`${name} == \E t \in <<${sets.join(', ')}>>[3 * v + h + 1] : v' = t \div 3 /\ h' = t % 3`;
  });
  const rest = [String.raw`Init == v = 0 /\ h = 0`, String.raw`Next == A \/ B`, 'Small == h < 2'];
  return writeModule(['VARIABLES v, h', ...definitions, ...rest].join('\n'), cfg);
}

/** Follows every history of the program, with the model's states that explain it. */
function conforms(model: Table, program: Table, mode: Mode): boolean {
  const seen = new Set<string>();
  const visit = (state: number, members: readonly number[]): boolean => {
    const id = `${state} ${members.join()}`;
    if (seen.has(id)) return true;
    seen.add(id);
    return actions.every((_, action) => {
      const results = orUnchanged(stepsOf(program, action, state), state);
      const options = members.map((member) => {
        const targets = stepsOf(model, action, member);
        return mode === 'refinement' ? [...targets, member] : orUnchanged(targets, member);
      });
      const shows = (targets: readonly number[], v: number): boolean =>
        targets.some((to) => visible(to) === v);
      const lacksStep = [0, 1].some(
        (v) => options.every((targets) => shows(targets, v)) && !shows(results, v),
      );
      if (lacksStep && mode === 'equivalence') return false;
      return results.every((result) => {
        const next = states.filter((to) => visible(to) === visible(result) && options.flat().includes(to));
        return next.length > 0 && visit(result, next);
      });
    });
  };
  return visit(0, [0]);
}

async function diverges(file: string, program: Table, mode: Mode): Promise<boolean> {
  const result = await outcome(
    assertEquivalent(
      file,
      {
        initial: 0,
        successors: (state, { type }) => stepsOf(program, actions.indexOf(type), state),
        view: (state) => ({ v: visible(state) }),
      },
      { hiddenVariables: ['h'], mode },
    ),
  );
  expect(result).toMatch(/^(?:passed|diverges|inconclusive: .*(?:takes no step|no transitions))/s);
  return result.startsWith('diverges');
}

it('agrees with a direct search, and accepts a program that has the hidden variable privately', async () => {
  const random = randomNumbers(1);
  const pick = (count: number): number => Math.floor(random() * count);
  const targets = (): readonly number[] => [...new Set(Array.from({ length: pick(3) }, () => pick(6)))];
  const verdicts: boolean[] = [];
  for (let run = 0; run < 24; run++) {
    const model = actions.map(() => states.map(targets));
    const mode = run % 2 === 0 ? 'equivalence' : 'refinement';
    const file = moduleOf(model, '');
    const context = JSON.stringify({ model, mode });
    expect(await diverges(file, model, mode), context).toBe(false);
    expect(await diverges(moduleOf(model, 'CONSTRAINT Small'), model, mode), context).toBe(false);
    for (let fault = 0; fault < 2; fault++) {
      const program = model.map((row) => row.map((own) => (pick(4) === 0 ? targets() : own)));
      const verdict = await diverges(file, program, mode);
      expect(verdict, context + JSON.stringify(program)).toBe(!conforms(model, program, mode));
      verdicts.push(verdict);
    }
  }
  expect(verdicts.filter(Boolean).length).toBeGreaterThan(8);
  expect(verdicts.filter((verdict) => !verdict).length).toBeGreaterThan(8);
});

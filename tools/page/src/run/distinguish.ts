import { key, TlaSet, type TlaValue } from '@synod/tla';
import { elementsOf, entriesOf, fieldsOf, parseCached } from '../state/values.js';
import type { EnabledStep } from '../types.js';

/** What tells a step from the others with its label, such as `maxBal[a3] = 1`. Empty if there are none. */
export function distinction(step: EnabledStep, steps: readonly EnabledStep[]): string {
  let rivals = steps.filter((other) => other !== step && other.label === step.label);
  const parts: string[] = [];
  for (const [name, text] of Object.entries(step.state)) {
    const others = rivals.map(({ state }) => parseCached(state[name] ?? ''));
    parts.push(...differences(name, parseCached(text), others));
    rivals = rivals.filter(({ state }) => state[name] === text);
  }
  return parts.join(', ');
}

function differences(
  path: string,
  value: TlaValue,
  all: readonly (TlaValue | undefined)[],
): readonly string[] {
  const others = all.filter((other) => other === undefined || key(other) !== key(value));
  if (others.length === 0) return [];
  const entries = others.map((other) => new Map(other === undefined ? [] : entriesOf(other)));
  const parts =
    entriesOf(value)?.flatMap(([argument, part]) =>
      differences(
        fieldsOf(value) ? `${path}.${argument}` : `${path}[${argument}]`,
        part,
        entries.map((entry) => entry.get(argument)),
      ),
    ) ??
    elementsOf(value)
      .filter((element) => !others.some((other) => other instanceof TlaSet && other.has(element)))
      .map((element) => `${key(element)} \\in ${path}`);
  return parts.length > 0 ? parts : [`${path} = ${key(value)}`];
}

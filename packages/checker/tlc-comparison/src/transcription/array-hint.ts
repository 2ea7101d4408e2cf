import type { StateValues } from '@synod/state-space/internal';
import { key } from '@synod/tla';
import type { Divergence } from '../divergence.js';

/** Names a variable that differs only because the code has an array where the module has a set, at any depth. */
export function arrayHint(divergences: readonly Divergence[]): readonly string[] {
  const [first] = divergences;
  const initial = (side: string): readonly StateValues[] =>
    divergences.flatMap((other) => (other.type === 'initial' && other.onlyIn === side ? [other.state] : []));
  const [[state], candidates] =
    first?.type === 'step'
      ? [first.actualTargets, first.expectedTargets]
      : [initial('actual'), initial('expected')];
  const [variable] =
    Object.entries(state ?? {}).find(([name, value]) =>
      candidates.some((expected) => hasArrayForSet(key(value), key(expected[name] ?? false))),
    ) ?? [];
  const where = first?.type === 'step' ? first.label.action : 'Init';
  const hint = `  ${where} gives ${variable} an array, which is a sequence, where the module has a set. Write set([…]), from synod/tla`;
  return variable === undefined ? [] : [hint];
}

const atoms = (text: string): string => [...new Set(text.match(/\w+/g))].toSorted().join();
const hasMore = (bracket: string, left: string, right: string): boolean =>
  left.split(bracket).length > right.split(bracket).length;

/** Compares the texts without brackets and order, because a set sorts its elements and drops duplicates. */
function hasArrayForSet(actual: string, expected: string): boolean {
  return (
    hasMore('<<', actual, expected) && hasMore('{', expected, actual) && atoms(actual) === atoms(expected)
  );
}

import { type ErrorKind, type EvalResult, formatResult } from './result.js';
import type { Behaviour, Verdict } from './verdict.js';

/** How the compiler's result differs from TLC's. */
export type Difference =
  | 'a different value'
  | 'a value instead of an error'
  | 'an error instead of a value'
  | 'a different error'
  | 'rejected';

/** Pairs of error kinds that can describe the same error: a value that is not a set also cannot be enumerated. */
const equivalentKinds: readonly (readonly [ErrorKind, ErrorKind])[] = [
  ['operand', 'not enumerable'],
  ['operand', 'pattern'],
  ['too large', 'not enumerable'],
];

export function difference(tlc: EvalResult, actual: EvalResult): Difference | undefined {
  if ('rejected' in actual) return 'rejected';
  if ('value' in tlc) {
    if ('error' in actual) return 'an error instead of a value';
    return isSame(tlc.value, actual.value) ? undefined : 'a different value';
  }
  if (!('error' in tlc) || 'value' in actual) return 'a value instead of an error';
  const same =
    tlc.error === 'unprinted' ||
    tlc.error === actual.error ||
    equivalentKinds.some((pair) => pair.includes(tlc.error) && pair.includes(actual.error));
  return same ? undefined : 'a different error';
}

/** Compares two results. The number of generated states is ignored if the compiler reports it as unknown (`?`). */
function isSame(tlc: string, actual: string): boolean {
  return tlc === actual || tlc.replace(/\d+(?= generated)/u, '?') === actual;
}

/**
 * Errors that only TLC reports (see FACTS.md): an error in the A of `[A]_v` on a stuttering step, where the formula is
 * TRUE anyway, and an action constraint that is constant and FALSE.
 */
const tlcOnlyErrors = /Evaluating action property|action constraint of \w+ is equal to FALSE/u;

/**
 * The differences between the verdicts of TLC and of an engine, as text.
 *
 * @param enclosingLabels the enclosing action's label, for each action that TLC does not label by name
 */
export function compareVerdicts(
  tlc: Verdict,
  actual: Verdict,
  enclosingLabels: ReadonlyMap<string, string>,
): string | undefined {
  if (!('steps' in tlc) || !('steps' in actual)) {
    const [a, b] = [resultOf(tlc), resultOf(actual)];
    // The compiler checks constant invariants in the first state, so an error in Init comes first.
    if ('isConstant' in tlc && tlc.isConstant && 'error' in b) return undefined;
    if ('error' in a && 'value' in b && tlcOnlyErrors.test(a.message)) return undefined;
    return difference(a, b) === undefined
      ? undefined
      : `  TLC: ${formatResult(a)}\n  here: ${formatResult(b)}`;
  }
  const lists = (['initial', 'steps', 'states', 'distinctStates'] as const).map(
    (part) => [part, tlc[part], actual[part]] as const,
  );
  // If the generated count is unknown, ignore duplicates.
  const isCounted = !actual.counts.startsWith('?');
  const counted = (list: readonly string[]): readonly string[] => (isCounted ? list : [...new Set(list)]);
  const lines = [...lists, ['labels', ...labels(tlc, actual, enclosingLabels)] as const].flatMap(
    ([part, a, b]) => [
      ...without(counted(a), counted(b))
        .slice(0, 3)
        .map((text) => `  ${part}: only TLC has ${text}`),
      ...without(counted(b), counted(a))
        .slice(0, 3)
        .map((text) => `  ${part}: only the compiler has ${text}`),
    ],
  );
  for (const part of ['ending', 'counts'] as const) {
    if (!isSame(tlc[part], actual[part])) lines.push(`  TLC: ${tlc[part]}\n  here: ${actual[part]}`);
  }
  return lines.length === 0 ? undefined : lines.join('\n');
}

/** The labelled edges of both sides. Where TLC labels a step with the enclosing action, that label is used. */
function labels(
  tlc: Behaviour,
  actual: Behaviour,
  enclosingLabels: ReadonlyMap<string, string>,
): readonly [readonly string[], readonly string[]] {
  const texts = (of: Behaviour): readonly string[] =>
    of.edges.map(({ endpoints, action }) => `${endpoints} ${action}`);
  const unmatched = new Set(without(texts(actual), texts(tlc)));
  const named = actual.edges.map(({ endpoints, action }) => {
    const text = `${endpoints} ${action}`;
    return unmatched.has(text) ? `${endpoints} ${enclosingLabels.get(action) ?? action}` : text;
  });
  return [texts(tlc), named];
}

function resultOf(verdict: Verdict): EvalResult {
  return 'ending' in verdict ? { value: verdict.ending } : verdict;
}

/** Multiset difference. */
function without(list: readonly string[], other: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const text of other) counts.set(text, (counts.get(text) ?? 0) + 1);
  return list.filter((text) => {
    const remaining = counts.get(text) ?? 0;
    counts.set(text, remaining - 1);
    return remaining <= 0;
  });
}

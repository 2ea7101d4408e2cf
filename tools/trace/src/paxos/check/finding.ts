import type { Divergence } from '@synod/conformance/internal';
import type { ExplainedDivergence, SideNames } from '@synod/conformance/text/internal';
import type { ModelEntry } from '@synod/models/internal';
import { labelKey } from '@synod/spec/internal';
import { difference, key, parseValue, type TlaSet, type TlaValue } from '@synod/tla';
import { formatDifference } from '@synod/tlc-comparison/text/internal';
import { colours } from '../../terminal/display.js';
import { divergenceJson } from '../../terminal/divergence-json.js';

/** A divergence in each form that a report needs. It is plain data, so it can be sent between threads. */
export interface Finding {
  readonly text: string;
  readonly coloured: string;
  /** For a report that already names the wrong line. */
  readonly brief: string;
  readonly json: unknown;
  /** The definition that diverges, without its instance and arguments. */
  readonly subject: string;
  /** Whether the TypeScript code is the side that disagrees with the others. */
  readonly isInCode: boolean;
  /** Whether it is a step that only the TypeScript code takes. */
  readonly isExtraStep: boolean;
}

interface FindingOptions {
  readonly color: boolean;
  readonly names: SideNames | undefined;
  /** The operators that have parameters. */
  readonly predicates: ReadonlySet<string>;
}

export function toFinding(
  explained: ExplainedDivergence,
  { name, sampled }: ModelEntry,
  options: FindingOptions,
): Finding {
  const { divergence } = explained;
  const format = (shown: ExplainedDivergence, color: boolean): string =>
    `${name}: ${formatDifference(shown, colours(color), options.names, sampled)}`;
  return {
    text: format(explained, false),
    coloured: format(explained, options.color),
    brief: format(abridged(explained, options.predicates), options.color),
    json: divergenceJson(explained),
    subject: subjectOf(divergence).replace(/.*!|\(.*/g, ''),
    isInCode: isInCode(divergence),
    isExtraStep: divergence.type === 'step' && divergence.onlyIn === 'actual',
  };
}

const calls = (text: string): TlaSet<readonly TlaValue[]> => parseValue(text) as TlaSet<readonly TlaValue[]>;

/** A predicate's value is the set of arguments for which it holds, so a brief report picks one call. */
function abridged(explained: ExplainedDivergence, predicates: ReadonlySet<string>): ExplainedDivergence {
  const { divergence, conjuncts } = explained;
  if (divergence.type !== 'operator') return { ...explained, conjuncts: conjuncts.slice(-1) };
  // The conjuncts that decide an operator's value are mostly in the correct definitions that it uses.
  if (!predicates.has(divergence.operator)) return { divergence, conjuncts: [] };
  const { operator, expected, actual, compiled = expected } = divergence;
  const [call = []] = [
    ...difference(calls(actual), calls(expected)),
    ...difference(calls(expected), calls(actual)),
  ];
  const valueIn = (text: string): string => key(calls(text).has(call));
  const values = { expected: valueIn(expected), actual: valueIn(actual), compiled: valueIn(compiled) };
  return { divergence: { ...divergence, operator: labelKey(operator, call), ...values }, conjuncts: [] };
}

function subjectOf(divergence: Divergence): string {
  switch (divergence.type) {
    case 'initial':
      return 'Init';
    case 'step':
      return divergence.label.action;
    case 'operator':
      return divergence.operator;
    case 'invariant':
      return divergence.invariant;
    case 'refinement':
      return divergence.refinement;
    case 'property':
      return divergence.property;
  }
}

function isInCode(divergence: Divergence): boolean {
  switch (divergence.type) {
    case 'initial':
    case 'step': {
      const { sides } = divergence;
      return sides === undefined || [sides.has.join(), sides.lacks.join()].includes('actual');
    }
    case 'operator':
      return divergence.actual !== divergence.expected && divergence.actual !== divergence.compiled;
    case 'invariant':
      return (divergence.side ?? 'actual') === 'actual';
    case 'refinement':
      return divergence.definition === undefined;
    case 'property':
      return false;
  }
}

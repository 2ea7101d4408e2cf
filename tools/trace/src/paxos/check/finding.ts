import type { Divergence } from '@synod/conformance/internal';
import type { ExplainedDivergence, SideNames } from '@synod/conformance/text';
import type { ModelEntry } from '@synod/models/internal';
import { difference, parseValue, TlaSet } from '@synod/tla';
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

export function toFinding(
  explained: ExplainedDivergence,
  { name, sampled }: ModelEntry,
  options: { readonly color: boolean; readonly names: SideNames | undefined },
): Finding {
  const { divergence } = explained;
  const start = sampled === true ? 'a sampled reachable state' : undefined;
  const format = (shown: ExplainedDivergence, color: boolean): string =>
    `${name}: ${formatDifference(shown, colours(color), options.names, start)}`;
  return {
    text: format(explained, false),
    coloured: format(explained, options.color),
    brief: format(abridged(explained), options.color),
    json: divergenceJson(explained),
    subject: subjectOf(divergence).replace(/.*!|\(.*/g, ''),
    isInCode: isInCode(divergence),
    isExtraStep: divergence.type === 'step' && divergence.onlyIn === 'actual',
  };
}

/** The most elements of a set that a brief report shows. */
const maxElements = 3;

function abridged(explained: ExplainedDivergence): ExplainedDivergence {
  const { divergence, conjuncts } = explained;
  if (divergence.type !== 'operator') return { ...explained, conjuncts: conjuncts.slice(0, 1) };
  const { expected, actual, compiled = expected } = divergence;
  const [ofTlc, ofCode] = [expected, actual].map((text) => parseValue(text));
  // The conjuncts that decide an operator's value are mostly in the correct definitions that it uses.
  if (!(ofTlc instanceof TlaSet && ofCode instanceof TlaSet) || compiled !== expected)
    return { divergence, conjuncts: [] };
  const only = (set: TlaSet, other: TlaSet): string => {
    const keys = difference(set, other).keys.slice(0, maxElements);
    return `{${[...keys, ...(keys.length < set.size ? ['…'] : [])].join(', ')}}`;
  };
  const values = {
    expected: only(ofTlc, ofCode),
    compiled: only(ofTlc, ofCode),
    actual: only(ofCode, ofTlc),
  };
  return { divergence: { ...divergence, ...values }, conjuncts: [] };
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

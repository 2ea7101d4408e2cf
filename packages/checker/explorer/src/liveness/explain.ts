import type { Temporal } from '@synod/compiler';

/** The truth value of a formula at each position of a lasso. */
type LassoEvaluator = (formula: Temporal) => readonly boolean[];

const maxQuoteLength = 80;

/**
 * Returns sentences that explain why a formula is false on a lasso. They use 1-based state numbers.
 *
 * @param loopStart the position that the lasso loops back to after its last state
 */
export function explainViolation(
  formula: Temporal,
  valuesOnLasso: LassoEvaluator,
  loopStart: number,
): readonly string[] {
  /** Explains why `part` has the truth value `value` at `position`. */
  const explain = (part: Temporal, value: boolean, position: number): readonly string[] => {
    const state = `state ${position + 1}`;
    const text = quote(part);
    switch (part.type) {
      case 'not':
        return explain(part.of, !value, position);
      case 'and':
      case 'or': {
        // One operand explains a true disjunction or a false conjunction. The other two cases need all operands.
        const decisive = part.items.filter((item) => valuesOnLasso(item)[position] === value);
        const shown = (part.type === 'or') === value ? decisive.slice(0, 1) : decisive;
        return shown.flatMap((item) => explain(item, value, position));
      }
      case 'always':
      case 'eventually': {
        if ((part.type === 'always') === value) return [describeSuffix(part.of, value, position)];
        // A single position is a witness. For a false `[]<>P`, it is a position from which P is never true again.
        const values = valuesOnLasso(part.of);
        const decisive = positionsFrom(position, loopStart, values.length).find(
          (index) => values[index] === value,
        );
        return explain(part.of, value, decisive ?? position);
      }
      case 'fair': {
        const frequency = part.kind === 'weak' ? 'continuously from some state on' : 'infinitely often';
        return [
          value
            ? `${text} is satisfied`
            : `${text} is violated: the action is enabled ${frequency}, but is taken only finitely often`,
        ];
      }
      case 'enabled':
        return [`${text} is ${value ? 'enabled' : 'disabled'} in ${state}`];
      case 'state':
      case 'step':
        return [`${text} is ${value ? 'true' : 'false'} in ${state}`];
    }
  };
  return [...new Set(explain(formula, false, 0))];
}

/** The positions that the behaviour visits from `position` on, in that order. */
function positionsFrom(position: number, loopStart: number, length: number): readonly number[] {
  const all = Array.from({ length }, (_, index) => index);
  return [...all.slice(position), ...all.slice(loopStart, position)];
}

/** Describes a formula that has the same truth value at every position from `position` on. */
function describeSuffix(formula: Temporal, value: boolean, position: number): string {
  if (formula.type === 'not') return describeSuffix(formula.of, !value, position);
  // `<>[]P` is false: P is false infinitely often.
  if (formula.type === 'always' && !value) return `${quote(formula.of)} is false infinitely often`;
  if (formula.type === 'eventually' && value) return `${quote(formula.of)} is true infinitely often`;
  const from = position === 0 ? '' : ` from state ${position + 1} on`;
  return value ? `${quote(formula)} is always true${from}` : `${quote(formula)} never becomes true${from}`;
}

function quote({ span }: Temporal): string {
  const line = span.text
    .replaceAll(/\s+/g, ' ')
    .replace(/^\((.*)\)$/, (whole, inner: string) => (/^[^()]*$/.test(inner) ? inner : whole));
  return `\`${line.length > maxQuoteLength ? `${line.slice(0, maxQuoteLength)}…` : line}\``;
}

// Reports the values that a false conjunct reads, and the steps that last changed them.
import type { StatePart, StateSpace } from '@synod/state-space/internal';
import { equal, key, TlaFunction, TlaSet, type TlaValue } from '@synod/tla';
import { lookUp } from '@synod/tla/internal';
import type { EventReport, ReadReport } from '../report/report.js';
import { shorten } from '../text/layout.js';
import { entriesOf, valueDifferences } from '../text/values.js';
import type { MatchedBehaviour, MatchedStep } from './behaviour.js';

const maxReads = 8;
const maxValueLength = 200;
const maxPreviousLength = 60;

/** Decoding every state of a behaviour whose variables grow would take quadratic time. */
const maxDecodedElements = 500_000;

/** The variables in the last states of a behaviour, latest first. */
export function* latestValues(
  space: StateSpace,
  { start, steps }: MatchedBehaviour,
): Iterable<readonly TlaValue[]> {
  let decoded = 0;
  for (let position = steps.length; position >= 0; position--) {
    const values = space.values(steps[position - 1]?.to ?? start);
    yield values;
    for (const value of values) decoded += sizeOf(value);
    if (decoded > maxDecodedElements && position < steps.length) return;
  }
}

function sizeOf(value: TlaValue): number {
  if (value instanceof TlaSet) return value.size;
  if (value instanceof TlaFunction) return value.domain.length;
  return Array.isArray(value) ? value.length : 1;
}

/** Reports parts of the last state of a behaviour. */
export function readReports(
  space: StateSpace,
  behaviour: MatchedBehaviour,
  parts: readonly StatePart[],
  report: (process: number, index: number) => EventReport,
): readonly ReadReport[] {
  const { start, steps } = behaviour;
  const last = space.values(steps.at(-1)?.to ?? start);
  const reads = parts
    .flatMap((part) => {
      const value = valueOf(space, last, part);
      return value === undefined ? [] : [{ part, value, expression: expressionOf(part) }];
    })
    .slice(0, maxReads);
  const changes = new Map<StatePart, Omit<ReadReport, 'expression' | 'value'>>();
  let position = steps.length + 1;
  for (const values of latestValues(space, behaviour)) {
    position -= 1;
    for (const { part, value, expression } of reads.filter((read) => !changes.has(read.part))) {
      const before = valueOf(space, values, part);
      if (before !== undefined && equal(before, value)) continue;
      const step = steps[position] as MatchedStep;
      const changed = step.isHidden ? 'by-hidden-step' : 'by-event';
      changes.set(part, {
        changed,
        event: report(step.process, step.index),
        ...changeOf(expression, before, value),
      });
    }
    if (changes.size === reads.length) break;
  }
  const oldest = steps[position];
  const unchanged =
    position === 0 && behaviour.isFromStart
      ? ({ changed: 'never' } as const)
      : ({ changed: 'unknown', ...(oldest && { event: report(oldest.process, oldest.index) }) } as const);
  return reads.map(({ part, value, expression }) => ({
    expression,
    value: shorten(key(value), maxValueLength),
    ...(changes.get(part) ?? unchanged),
  }));
}

function valueOf(
  { variables }: StateSpace,
  values: readonly TlaValue[],
  { variable, path, element }: StatePart,
): TlaValue | undefined {
  const value = path.reduce(lookUp, values[variables.indexOf(variable)]);
  return element === undefined ? value : value instanceof TlaSet && value.has(element);
}

function expressionOf({ variable, path, element }: StatePart): string {
  const entry = variable + path.map((argument) => `[${shorten(key(argument), maxValueLength)}]`).join('');
  return element === undefined ? entry : `(${shorten(key(element), maxValueLength)} \\in ${entry})`;
}

/** Two truncated values may look the same, so a large one is described by the entry or element that changed. */
function changeOf(
  expression: string,
  before: TlaValue | undefined,
  after: TlaValue,
): Pick<ReadReport, 'previous' | 'difference'> {
  if (before === undefined || (typeof before === 'boolean' && typeof after === 'boolean')) return {};
  if (key(before).length <= maxPreviousLength && key(after).length <= maxValueLength)
    return { previous: key(before) };
  const known = entriesOf(before);
  const added = [...entriesOf(after)]
    .filter(([argument]) => !known.has(argument))
    .map(([argument, value]) => `${expression}[${argument}] = ${key(value)}`);
  const differences = added.length > 0 ? added : valueDifferences(expression, before, after);
  return { difference: shorten(differences.join(', '), maxValueLength) };
}

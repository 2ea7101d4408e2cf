import { counted } from '@synod/tla/internal';
import type { RunRow } from '../components/run-list.js';
import { describeStep, messageSources, type StepDescription } from '../describe/step.js';
import { elementsOf, parseCached, plainText } from '../state/values.js';
import type { EnabledStep, Violation } from '../types.js';
import type { ExpressionValues, Level, Outline, StepExplanation, StepImage } from './types.js';

/** One for each state of a run, if it is known. */
type Explanations = readonly (StepExplanation | undefined)[];

const list = new Intl.ListFormat('en-GB');

/** The module's name, with the instance if that is needed to tell levels apart. */
export function levelTitle({ module, name }: Level, { levels, module: concrete }: Outline): string {
  const isAmbiguous = module === concrete || levels.filter((level) => level.module === module).length > 1;
  return isAmbiguous ? `${module} ${name}` : module;
}

export function imageText({ kind, label }: StepImage): string {
  const texts = {
    initial: 'initial state',
    step: label ?? '',
    stutter: 'stutters',
    unconstrained: 'not constrained',
    violation: 'no counterpart',
    unknown: 'cannot be evaluated',
  };
  return texts[kind];
}

/** The first step that has no counterpart or cannot be evaluated, as a sentence. */
export function firstFailure(
  outline: Outline,
  explanations: Explanations,
): { readonly isViolation: boolean; readonly text: string } | undefined {
  for (const kind of ['violation', 'unknown']) {
    for (const [index, { images = [] } = {}] of explanations.entries()) {
      const level = outline.levels[images.findIndex((image) => image.kind === kind)];
      if (level === undefined) continue;
      const isViolation = kind === 'violation';
      const subject = index === 0 ? 'The initial state' : `The step to state ${index + 1}`;
      const verb = isViolation ? 'has no counterpart in' : 'cannot be evaluated in';
      return { isViolation, text: `${subject} ${verb} ${levelTitle(level, outline)}.` };
    }
  }
  return undefined;
}

/** For example, "6 steps of Paxos are 4 steps of Voting and 1 step of Consensus." Undefined unless all are mapped. */
export function runSummary(outline: Outline, explanations: Explanations): string | undefined {
  const { module, levels } = outline;
  const steps = explanations.length - 1;
  if (steps < 1 || levels.length > 2 || explanations.some((step) => (step?.images.length ?? 0) === 0))
    return undefined;
  const counts = levels.map((level, index) => {
    const { length } = explanations.filter((step) => step?.images[index]?.kind === 'step');
    return `${counted(length, 'step')} of ${levelTitle(level, outline)}`;
  });
  return `${counted(steps, 'step')} of ${module} ${steps === 1 ? 'is' : 'are'} ${list.format(counts)}.`;
}

/** Says so if a level of the bundled Consensus has more than one chosen value. */
export function disagreement(
  consensus: readonly number[],
  explanation: StepExplanation | undefined,
): string | undefined {
  const values = consensus
    .map((level) => elementsOf(parseCached(explanation?.images[level]?.state?.['chosen'] ?? '{}')))
    .find(({ length }) => length > 1);
  return values && `${list.format(values.map(plainText))} are both chosen.`;
}

export function stepDescription(
  { label, state, description }: EnabledStep,
  index: number,
  explanation?: StepExplanation,
): StepDescription {
  return describeStep(
    label || (index === 0 ? 'initial state' : 'unnamed action'),
    state,
    description ?? explanation?.computed?.description,
  );
}

/** One row per state, numbered from 1 as in the terminal, and one more for the step that closes a loop. */
export function runRows(steps: readonly EnabledStep[], violation: Violation | undefined): readonly RunRow[] {
  const described = steps.map((step, index) => stepDescription(step, index));
  const reads = messageSources(described);
  const { loop } = violation ?? {};
  const firstFailing = violation === undefined ? steps.length : (loop?.start ?? steps.length - 2) + 1;
  const rows = described.map(
    (step, index): RunRow => ({
      ...step,
      number: index + 1,
      reads: reads[index] ?? [],
      ...(index >= firstFailing && { marker: 'rejected' }),
    }),
  );
  if (loop === undefined) return rows;
  const { start, stuttering, action = 'unnamed action' } = loop;
  const label = stuttering ? 'stuttering forever' : `${action}, back to state ${start + 1}`;
  return [...rows, { label, description: label, number: start + 1, lane: '', marker: 'rejected', reads: [] }];
}

/** What a row says besides its step: the guard that it bypassed, and its steps at the levels above. */
export function explanationNotes(
  outline: Outline,
  { bypassed, images }: StepExplanation,
): NonNullable<RunRow['notes']> {
  const guards = outline.guards.filter(({ id }) => bypassed.includes(id));
  return [
    ...guards.map(({ text }) => ({ text: `bypasses the guard ${text}`, isError: true })),
    ...images.flatMap((image, index) => {
      const text = `${levelTitle(outline.levels[index] as Level, outline)}: ${imageText(image)}`;
      return ['initial', 'stutter'].includes(image.kind)
        ? []
        : { text, isError: ['violation', 'unknown'].includes(image.kind) };
    }),
  ];
}

export function expressionNotes(
  expressions: readonly string[],
  results: readonly ExpressionValues[],
  index: number,
): NonNullable<RunRow['notes']> {
  return results.flatMap(({ values }, number) => {
    const { value, problem } = values?.[index] ?? {};
    const text = `${expressions[number]}: ${value ?? 'cannot be evaluated'}`;
    return (value ?? problem) === undefined ? [] : { text, isError: value === undefined };
  });
}

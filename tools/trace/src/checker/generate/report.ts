import type { Cover, Generated, Model, SpaceBehaviour, Uncovered } from '@synod/conformance';
import { counted, thousands } from '@synod/tla';
import { type Colours, wrapToTerminal } from '../../terminal/display.js';
import { doneJson } from '../../terminal/json-frame.js';
import type { GenerateCommandOptions } from './options.js';

/** How many behaviours are shown where none are written, how many steps of each, and how much of what is not covered. */
const mostShown = 3;
const mostSteps = 12;
const mostUncovered = 10;

/** Describes generated behaviours for people. */
export function generatedText(
  figures: Figures,
  behaviours: readonly SpaceBehaviour[],
  colours: Colours,
): string {
  const parts = [figuresText(figures, colours)];
  if (figures.uncovered.length > 0) parts.push(uncoveredText(figures));
  if (figures.out === undefined) parts.push(behavioursText(behaviours, colours));
  else parts.push(`written to ${figures.out}: ${files(figures.behaviours)}`);
  return wrapToTerminal(parts.join('\n\n'));
}

function figuresText(figures: Figures, colours: Colours): string {
  const { against, cover, covered, total, behaviours, events, longest, bound, ratio } = figures;
  const least = bound.behaviours === undefined ? '' : ` in ${counted(bound.behaviours, 'behaviour')}`;
  const reached = bound.exact ? 'nothing shorter exists' : `these are ${ratio.toFixed(3)} times as many`;
  const rows = [
    ['covered', `${thousands(covered)} of ${thousands(total)} ${cover}`],
    ['behaviours', `${thousands(behaviours)}, the longest with ${counted(longest, 'step')}`],
    ['events', thousands(events)],
    ['lower bound', `${counted(bound.events, 'event')}${least}: ${reached}`],
  ];
  return [colours.bold(against), ...rows.map(([head = '', row = '']) => `  ${head.padEnd(13)}${row}`)].join(
    '\n',
  );
}

function uncoveredText({ uncovered, maxLength, cover }: Figures): string {
  const far = uncovered.filter(({ needs }) => needs !== undefined);
  const never = uncovered.filter(({ needs }) => needs === undefined);
  const parts: string[] = [];
  if (far.length > 0)
    parts.push(
      `no behaviour with ${counted(maxLength ?? 0, 'step')} reaches these ${cover}:`,
      ...uncoveredLines(far),
    );
  if (never.length > 0) parts.push(`no behaviour reaches these ${cover}:`, ...uncoveredLines(never));
  return parts.join('\n');
}

function uncoveredLines(things: readonly Uncovered[]): readonly string[] {
  const more = things.length - mostUncovered;
  return [
    ...things.slice(0, mostUncovered).map((thing) => `  ${uncoveredLine(thing)}`),
    ...(more > 0 ? [`  and ${thousands(more)} more`] : []),
  ];
}

function uncoveredLine(thing: Uncovered): string {
  const needs = thing.needs === undefined ? '' : `, which needs ${thing.needs}`;
  switch (thing.type) {
    case 'action':
      return `${named(thing.action)}${needs}`;
    case 'state':
      return `state ${thing.state}${needs}`;
    case 'step':
      return `${named(thing.label.key)} from state ${thing.from} to ${thing.to}${needs}`;
  }
}

function behavioursText(behaviours: readonly SpaceBehaviour[], colours: Colours): string {
  const shown = behaviours.slice(0, mostShown).map(({ steps }, i) => {
    const labels = steps.slice(0, mostSteps).map(({ label }) => named(label.key));
    const more = steps.length > mostSteps ? [`and ${thousands(steps.length - mostSteps)} more`] : [];
    return `  ${i + 1}  ${labels.length === 0 ? '(no steps)' : [...labels, ...more].join(', ')}`;
  });
  const rest =
    behaviours.length > mostShown ? [`  and ${thousands(behaviours.length - mostShown)} more`] : [];
  const head = colours.bold('those that add most come first');
  return [head, ...shown, ...rest, '', '--out FOLDER writes all of them as traces.'].join('\n');
}

function files(behaviours: number): string {
  const digits = Math.max(4, String(behaviours).length);
  const first = `${'1'.padStart(digits, '0')}.ndjson`;
  return behaviours === 1 ? first : `${first} to ${String(behaviours).padStart(digits, '0')}.ndjson`;
}

function named(label: string): string {
  return label === '' ? '(no name)' : label;
}

/** The figures of generated behaviours. */
export interface Figures {
  /** The graph. */
  readonly against: string;
  readonly spec: string;
  readonly cover: Cover;
  readonly maxLength?: number;
  readonly total: number;
  readonly covered: number;
  readonly behaviours: number;
  readonly events: number;
  /** Steps of the longest behaviour. */
  readonly longest: number;
  readonly bound: Generated['bound'];
  /** Events for each one of the lower bound. */
  readonly ratio: number;
  readonly uncovered: readonly Uncovered[];
  /** The folder that was written. */
  readonly out?: string;
}

export function figuresOf(
  { name, spec }: Model,
  { behaviours, events, total, covered, bound, uncovered }: Generated,
  { cover, maxLength, out }: GenerateCommandOptions,
): Figures {
  return {
    against: name,
    spec,
    cover,
    ...(maxLength === undefined ? {} : { maxLength }),
    total,
    covered,
    behaviours: behaviours.length,
    events,
    longest: behaviours.reduce((most, { steps }) => Math.max(most, steps.length), 0),
    bound,
    // All there is to visit may be where behaviours begin.
    ratio: bound.events === 0 ? 1 : events / bound.events,
    uncovered,
    ...(out === undefined ? {} : { out }),
  };
}

/** The figures for a program. A step is its label, and the numbers of its states. */
export function figuresJson(figures: Figures): string {
  const uncovered = figures.uncovered.map((thing) =>
    thing.type === 'step'
      ? {
          type: thing.type,
          from: thing.from,
          step: thing.label.key,
          to: thing.to,
          needs: thing.needs ?? null,
        }
      : { ...thing, needs: thing.needs ?? null },
  );
  return doneJson({ ...figures, uncovered });
}

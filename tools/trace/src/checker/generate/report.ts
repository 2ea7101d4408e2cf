import { type Unchecked, uncheckedLines } from '@synod/checklist/internal';
import type { GeneratedSuite, Model, SpaceBehaviour, UncoveredGoal } from '@synod/conformance';
import type { CoverageCriterion } from '@synod/conformance/internal';
import { drivePolicy, listExcludedSteps, modelChecklist, type Safety } from '@synod/conformance/internal';
import { listDroppedGuards } from '@synod/state-space/internal';
import { counted, thousands } from '@synod/tla/internal';
import { type Colours, wrapToTerminal } from '../../terminal/display.js';
import { successJson } from '../../terminal/json-result.js';
import { coverNoun, type GenerateCommandOptions } from './options.js';

/** Limits for the terminal report. Behaviours are shown only without `--out`. */
const maxBehavioursShown = 3;
const maxStepsShown = 12;
const maxUncoveredShown = 10;

/** Formats the result of `synod generate` for the terminal. */
export function generatedText(
  statistics: GenerationStatistics,
  behaviours: readonly SpaceBehaviour[],
  colours: Colours,
): string {
  const parts = [statisticsText(statistics, colours)];
  if (statistics.uncovered.length > 0) parts.push(uncoveredText(statistics));
  if (statistics.unchecked !== undefined) parts.push(uncheckedLines(statistics.unchecked).join('\n'));
  if (statistics.out === undefined) parts.push(behavioursText(behaviours, colours));
  else parts.push(`written to ${statistics.out}: ${fileRange(statistics.behaviours)}`);
  return wrapToTerminal(parts.join('\n\n'));
}

function statisticsText(statistics: GenerationStatistics, colours: Colours): string {
  const {
    against: modelName,
    cover,
    covered,
    total,
    behaviours,
    events,
    longest: maxSteps,
    bound,
    ratio,
  } = statistics;
  const minBehaviours = bound.behaviours === undefined ? '' : ` in ${counted(bound.behaviours, 'behaviour')}`;
  const comparison = bound.exact
    ? 'the event count is optimal'
    : `the generated behaviours have ${ratio.toFixed(3)} times as many events`;
  const rows = [
    ['covered', `${thousands(covered)} of ${thousands(total)} ${coverNoun(cover)}`],
    ['behaviours', `${thousands(behaviours)}, longest ${counted(maxSteps, 'step')}`],
    ['events', thousands(events)],
    ['lower bound', `${counted(bound.events, 'event')}${minBehaviours}: ${comparison}`],
  ];
  return [
    colours.bold(modelName),
    ...rows.map(([heading = '', row = '']) => `  ${heading.padEnd(13)}${row}`),
  ].join('\n');
}

function uncoveredText({ uncovered, maxLength, cover }: GenerationStatistics): string {
  const tooDeep = uncovered.filter(({ needs: minSteps }) => minSteps !== undefined);
  const unreachable = uncovered.filter(({ needs: minSteps }) => minSteps === undefined);
  const parts: string[] = [];
  if (tooDeep.length > 0)
    parts.push(
      `${coverNoun(cover)} not reachable within ${counted(maxLength ?? 0, 'step')}:`,
      ...uncoveredLines(tooDeep),
    );
  if (unreachable.length > 0) parts.push(`unreachable ${coverNoun(cover)}:`, ...uncoveredLines(unreachable));
  return parts.join('\n');
}

function uncoveredLines(items: readonly UncoveredGoal[]): readonly string[] {
  const more = items.length - maxUncoveredShown;
  return [
    ...items.slice(0, maxUncoveredShown).map((item) => `  ${uncoveredLine(item)}`),
    ...(more > 0 ? [`  and ${thousands(more)} more`] : []),
  ];
}

function uncoveredLine(item: UncoveredGoal): string {
  const minStepsNote = item.needs === undefined ? '' : ` (needs ${counted(item.needs, 'step')})`;
  switch (item.type) {
    case 'action':
      return `${displayLabel(item.action)}${minStepsNote}`;
    case 'state':
      return `state ${item.state}${minStepsNote}`;
    case 'step':
      return `${displayLabel(item.label.key)} from state ${item.from} to ${item.to}${minStepsNote}`;
  }
}

function behavioursText(behaviours: readonly SpaceBehaviour[], colours: Colours): string {
  const shown = behaviours.slice(0, maxBehavioursShown).map(({ steps }, i) => {
    const labels = steps.slice(0, maxStepsShown).map(({ label }) => displayLabel(label.key));
    const more = steps.length > maxStepsShown ? [`and ${thousands(steps.length - maxStepsShown)} more`] : [];
    return `  ${i + 1}  ${labels.length === 0 ? '(no steps)' : [...labels, ...more].join(', ')}`;
  });
  const rest =
    behaviours.length > maxBehavioursShown
      ? [`  and ${thousands(behaviours.length - maxBehavioursShown)} more`]
      : [];
  const heading = colours.bold('behaviours, ordered by added coverage');
  return [heading, ...shown, ...rest, '', 'Use --out DIR to write all behaviours as traces.'].join('\n');
}

function fileRange(behaviours: number): string {
  const digits = Math.max(4, String(behaviours).length);
  const first = `${'1'.padStart(digits, '0')}.ndjson`;
  return behaviours === 1 ? first : `${first} to ${String(behaviours).padStart(digits, '0')}.ndjson`;
}

function displayLabel(label: string): string {
  return label === '' ? '(unnamed)' : label;
}

/** Statistics of the generated behaviours. The field names appear in the JSON output. */
export interface GenerationStatistics {
  /** The model's name. */
  readonly against: string;
  readonly spec: string;
  readonly cover: CoverageCriterion;
  readonly maxLength?: number;
  readonly total: number;
  readonly covered: number;
  readonly behaviours: number;
  /** The total number of steps in all behaviours. */
  readonly events: number;
  /** The number of steps in the longest behaviour. */
  readonly longest: number;
  /** A lower bound on the size of any suite with the same coverage. */
  readonly bound: GeneratedSuite['bound'];
  /** The number of events divided by the lower bound. */
  readonly ratio: number;
  readonly uncovered: readonly UncoveredGoal[];
  /** The output directory. */
  readonly out?: string;
  /** What the test cases leave out, or rely on unchecked. Absent if there is nothing. */
  readonly unchecked?: readonly Unchecked[];
}

/** Generating tests gives no verdict, so the checks that only a search can make are beside the point. */
function uncheckedOf(model: Model, safety: Safety): readonly Unchecked[] {
  const checklist = modelChecklist(model, drivePolicy);
  safety.decide(checklist);
  listExcludedSteps(checklist, model.space);
  listDroppedGuards(checklist, model.space, 'innermost');
  return checklist
    .conclude()
    .unchecked.filter(({ kind, status }) => status === 'undecided' || !unrelated.has(kind));
}

const unrelated = new Set(['property', 'deadlock', 'postcondition', 'reachability']);

export function toStatistics(
  model: Model,
  safety: Safety,
  { behaviours, events, total, covered, bound, uncovered }: GeneratedSuite,
  { cover, maxLength, out }: GenerateCommandOptions,
): GenerationStatistics {
  const { name, spec } = model;
  const unchecked = uncheckedOf(model, safety);
  return {
    against: name,
    spec,
    cover,
    ...(maxLength === undefined ? {} : { maxLength }),
    total,
    covered,
    behaviours: behaviours.length,
    events,
    longest: behaviours.reduce((max, { steps }) => Math.max(max, steps.length), 0),
    bound,
    // The bound is 0 if the initial states already cover everything.
    ratio: bound.events === 0 ? 1 : events / bound.events,
    uncovered,
    ...(out === undefined ? {} : { out }),
    ...(unchecked.length === 0 ? {} : { unchecked }),
  };
}

/** Formats the statistics as JSON. A step is identified by its label and its state numbers. */
export function statisticsJson(statistics: GenerationStatistics): string {
  const uncovered = statistics.uncovered.map((item) =>
    item.type === 'step'
      ? {
          type: item.type,
          from: item.from,
          step: item.label.key,
          to: item.to,
          needs: item.needs ?? null,
        }
      : { ...item, needs: item.needs ?? null },
  );
  return successJson({ ...statistics, uncovered });
}

import type { Conjunct, StateValues } from '@synod/state-space/internal';
import { type Colours, changesText, conjunctText, stateText } from '@synod/state-space/text/internal';
import { counted } from '@synod/tla/internal';
import type { Divergence, Path, Side, Sides } from '../divergence.js';
import { deadlockFreedom } from '../violation-names.js';

/** A divergence, and the conjuncts that cause it, where they could be found. */
export interface ExplainedDivergence {
  readonly divergence: Divergence;
  readonly conjuncts: readonly Conjunct[];
  /** For a violated refinement: the closest abstract action, and whether the step has its effect. */
  readonly abstractStep?: { readonly action: string; readonly hasEffect: boolean; readonly message: string };
}

/** For each side of a comparison, its name in sentences and its label in listings. */
export type SideNames = { readonly [side in Side]: readonly [name: string, label: string] };

/** The names that `synod conform` uses for the compared state graphs. */
const defaultNames: SideNames = {
  expected: ['TLC', 'TLC:       '],
  compiled: ['the compiled specification', 'compiled:  '],
  actual: ['the TypeScript code', 'TypeScript:'],
};

/** The names for a comparison of TLC's export with the compiled module. */
export const tlcSideNames: SideNames = {
  expected: defaultNames.expected,
  compiled: ['the module', 'TLA+:      '],
  actual: ['the module', 'TLA+:      '],
};

/** Formats a divergence: the path to it, the state, each side's transitions, and the failing conjunct. */
export function differenceText(
  explained: ExplainedDivergence,
  colours: Colours,
  names: SideNames = defaultNames,
): string {
  return formatDifference(explained, colours, names);
}

/** @param isSampled whether the path starts in a state of a sample */
export function formatDifference(
  explained: ExplainedDivergence,
  colours: Colours,
  names: SideNames = defaultNames,
  isSampled = false,
): string {
  const { title, path, details } = sections(explained.divergence, names);
  return [
    colours.bold(title),
    ...pathText(path, isSampled),
    ...details,
    ...(explained.abstractStep ? [`  ${explained.abstractStep.message}`] : []),
    ...explained.conjuncts.map((conjunct) => `  ${colours.bold('caused by:')} ${conjunctText(conjunct)}`),
  ].join('\n');
}

interface Sections {
  readonly title: string;
  readonly path: Path | undefined;
  readonly details: readonly string[];
}

/** The first line of {@link differenceText}. */
export function differenceTitle(divergence: Divergence, names: SideNames = defaultNames): string {
  return sections(divergence, names).title;
}

function sections(divergence: Divergence, names: SideNames): Sections {
  switch (divergence.type) {
    case 'initial': {
      const title = `${joinNames(sidesHaving(divergence), names)} ${verb(sidesHaving(divergence), 'has', 'have')} an initial state that ${joinNames(sidesLacking(divergence), names)} ${verb(sidesLacking(divergence), 'lacks', 'lack')}`;
      return {
        title,
        path: undefined,
        details: [
          '  state:',
          ...stateText(divergence.state),
          ...outlierHint(sidesHaving(divergence), sidesLacking(divergence)),
        ],
      };
    }
    case 'step':
      return stepSections(divergence, names);
    case 'operator':
      return operatorSections(divergence, names);
    case 'invariant':
      return {
        title: `${divergence.invariant === deadlockFreedom ? 'deadlock' : `invariant ${divergence.invariant} is violated`} in ${names[divergence.side ?? 'actual'][0]} (${counted(divergence.count, 'state')})`,
        path: divergence.path,
        details: [],
      };
    case 'refinement':
      return refinementSections(divergence);
    case 'property':
      return propertySections(divergence, names);
  }
}

/** The sides that have a state or transition. In a two-way comparison, the other side lacks it. */
function sidesHaving({ onlyIn, sides }: { readonly onlyIn: Side; readonly sides?: Sides }): readonly Side[] {
  return sides?.has ?? [onlyIn];
}

function sidesLacking({ onlyIn, sides }: { readonly onlyIn: Side; readonly sides?: Sides }): readonly Side[] {
  return sides?.lacks ?? [onlyIn === 'expected' ? 'actual' : 'expected'];
}

/** Joins the names of sides, as in `TLC and the compiled specification`. */
function joinNames(sides: readonly Side[], names: SideNames): string {
  return sides.map((side) => names[side][0]).join(' and ');
}

function verb(sides: readonly Side[], singular: string, plural: string): string {
  return sides.length === 1 ? singular : plural;
}

/** If two sides agree and the outlier is not the TypeScript specification, suggests the likely cause. */
function outlierHint(...groups: readonly (readonly Side[])[]): readonly string[] {
  const [outlier] = groups.find((group) => group.length === 1) ?? [];
  if (!groups.some((group) => group.length === 2)) return [];
  if (outlier === 'compiled')
    return ['  TLC and the TypeScript code agree, so this is probably a bug in the compiler'];
  if (outlier === 'expected')
    return [
      '  the compiled specification and the TypeScript code agree, so the TLC state graph was probably exported from a different specification',
    ];
  return [];
}

function operatorSections(divergence: Extract<Divergence, { type: 'operator' }>, names: SideNames): Sections {
  const { operator, count, path, expected, actual, compiled } = divergence;
  const differing: readonly Side[] = [
    ...(compiled === undefined || compiled === expected ? [] : (['compiled'] as const)),
    ...(actual === expected ? [] : (['actual'] as const)),
  ];
  const agreeing = (['expected', 'compiled', 'actual'] as const).filter(
    (side) => !differing.includes(side) && (side !== 'compiled' || compiled !== undefined),
  );
  const hint = differing.length === 2 && compiled !== actual ? [] : outlierHint(agreeing, differing);
  return {
    title: `${operator} has a different value in ${joinNames(differing, names)} than in ${joinNames(agreeing, names)} (${counted(count, 'state')})`,
    path,
    details: [
      `  ${names.expected[1]} ${expected}`,
      ...(compiled === undefined ? [] : [`  ${names.compiled[1]} ${compiled}`]),
      `  ${names.actual[1]} ${actual}`,
      ...hint,
    ],
  };
}

function stepSections(divergence: Extract<Divergence, { type: 'step' }>, names: SideNames): Sections {
  const { label, count, expectedTargets, compiledTargets, actualTargets, path } = divergence;
  const [has, lacks] = [sidesHaving(divergence), sidesLacking(divergence)];
  const from = path.steps.at(-1)?.state ?? path.initial;
  const printed = new Map<string, Side>();
  const side = (name: Side, targets: readonly StateValues[]): readonly string[] => {
    const lines =
      targets.length === 0
        ? [`${label.key} is disabled`]
        : targets.flatMap((target) => [`${label.key} leads to`, ...changesText(from, target)]);
    const identicalSide = printed.get(lines.join('\n'));
    if (identicalSide !== undefined) return [`  ${names[name][1]} same as ${names[identicalSide][0]}`];
    printed.set(lines.join('\n'), name);
    const [first, ...rest] = lines;
    return [
      `  ${names[name][1]} ${first}`,
      ...rest.map((line) => (line.startsWith(label.key) ? `  ${names[name][1]} ${line}` : line)),
    ];
  };
  return {
    title: `${joinNames(has, names)} ${verb(has, 'allows', 'allow')} the step ${label.key}, but ${joinNames(lacks, names)} ${verb(lacks, 'does', 'do')} not (${counted(count, 'such transition')} of ${label.action})`,
    path,
    details: [
      ...side('expected', expectedTargets),
      ...(compiledTargets === undefined ? [] : side('compiled', compiledTargets)),
      ...side('actual', actualTargets),
      ...outlierHint(has, lacks),
    ],
  };
}

function propertySections(
  { property, label, target, path, count }: Extract<Divergence, { type: 'property' }>,
  names: SideNames,
): Sections {
  const from = path.steps.at(-1)?.state ?? path.initial;
  const subject = label === undefined ? 'an initial state' : label.key;
  return {
    title: `property ${property} is violated by ${subject} in ${names.compiled[0]} (${counted(count, 'violation')})`,
    path,
    details: target === undefined ? [] : ['  leads to', ...changesText(from, target)],
  };
}

function refinementSections(divergence: Extract<Divergence, { type: 'refinement' }>): Sections {
  const { above: abstractSpec, refinement, label, count, mappedFrom, mappedTo } = divergence;
  if (label === undefined || mappedTo === undefined) {
    const title = `under the refinement mapping ${refinement}, an initial state is not an initial state of ${abstractSpec}`;
    return { title, path: divergence.path, details: [`  in ${abstractSpec}:`, ...stateText(mappedFrom)] };
  }
  return {
    title: `under the refinement mapping ${refinement}, ${label.key} is not a step of ${abstractSpec} (${counted(count, 'such transition')})`,
    path: divergence.path,
    details: [
      `  in ${abstractSpec}, from`,
      ...stateText(mappedFrom),
      '  to',
      ...changesText(mappedFrom, mappedTo),
    ],
  };
}

function pathText(path: Path | undefined, isSampled: boolean): readonly string[] {
  if (path === undefined) return [];
  const last = path.steps.at(-1)?.state ?? path.initial;
  const steps = path.steps.map(({ label }, index) => `    ${index + 1}. ${label.key}`);
  const head =
    steps.length === 0
      ? [isSampled ? '  in a sampled reachable state' : '  in the initial state']
      : [`  after ${counted(steps.length, 'step')}:`, ...steps, '  in the state'];
  return [...head, ...(isSampled ? packed(stateText(last)) : stateText(last))];
}

const packedWidth = 140;

/** Puts several elements of a set on one line. A sampled state has dozens of messages, and should fit on a screen. */
function packed(lines: readonly string[]): readonly string[] {
  const result: string[] = [];
  for (const line of lines) {
    const previous = result.at(-1) ?? '';
    const joined = `${previous} ${line.trimStart()}`;
    if (previous.endsWith(',') && joined.length <= packedWidth) result[result.length - 1] = joined;
    else result.push(line);
  }
  return result;
}

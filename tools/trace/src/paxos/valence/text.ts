import { stateValues } from '@synod/conformance/internal';
import type {
  BallotBound,
  CriticalState,
  Path,
  ValenceGraph,
  ValenceOutcome,
} from '@synod/explorer/internal';
import type { Lasso } from '@synod/liveness';
import { key, thousands } from '@synod/tla';
import { type Colours, wrapToTerminal } from '../../terminal/display.js';
import { describeChanges, wrap } from '../story/narrate.js';
import { type Report, stepLabels, type Variant } from './report.js';

const headlines: Readonly<Record<ValenceOutcome, string>> = {
  'two-answers': 'two answers are possible',
  undecided: 'it can stay undecided for ever',
  'last-ballot': 'it stays open as long as ballots go on',
  critical: 'the next step of one process can settle the outcome',
  unfair: 'it decides, unless a step waits for ever',
  settled: 'the outcome is settled from the start',
  none: 'no decision can ever be made',
};

/** The text output of `synod valence`. */
export function reportText(report: Report, paint: Colours): string {
  const { annotated, outcome, critical, bound, conflict, livelock, variant } = report;
  const { model, graph, valence, isConstrained } = annotated;
  const hasCutSteps = Array.from({ length: graph.size }, (_, state) => state).some(isConstrained);
  // A run with two decisions makes a livelock or a critical state irrelevant.
  const evidence =
    conflict === undefined
      ? [
          livelock && livelockLines(annotated, livelock, paint),
          critical && criticalLines(annotated, critical, paint),
        ]
      : [[paint.bold('The shortest run with two answers:'), ...runLines(annotated, conflict)]];
  const sections = [
    [paint.bold(`${model.engine.name}: ${headlines[outcome]}`)],
    countLines(annotated),
    hasCutSteps
      ? ['The constraints of the cfg file cut off steps. What lies behind them is not seen.']
      : undefined,
    ...evidence,
    bound && wrap(boundText(bound, valence.critical.length)),
    variant && critical && variantLines(variant, critical, paint),
  ];
  return wrapToTerminal(sections.flatMap((lines) => lines?.join('\n') ?? []).join('\n\n'));
}

function countLines({
  valence: { states, open, critical, answered },
  hasCrashes,
}: ValenceGraph): readonly string[] {
  return [
    countLine('states', states, hasCrashes ? 'reached without a crash' : 'reached; no action is a crash'),
    countLine('open', open.length, 'of them can still lead to different decisions'),
    countLine('critical', critical.length, 'of these are settled by the next step, whichever it is'),
    ...(answered.length === 0
      ? []
      : [countLine('answered', answered.length, 'have a decision, and can get another one')]),
  ];
}

function countLine(label: string, count: number, description: string): string {
  return `  ${label.padEnd(9)}${thousands(count).padStart(9)}  ${description}`;
}

function livelockLines(annotated: ValenceGraph, { prefix, cycle }: Lasso, paint: Colours): readonly string[] {
  const list = (steps: readonly number[]): string => stepLabels(annotated, steps).join(', ');
  return [
    paint.bold('A run that never decides, though no step waits for ever:'),
    ...wrap(`first ${list(prefix) || 'nothing'};`).map((line) => `  ${line}`),
    ...wrap(`then again and again ${list(cycle)}`).map((line) => `  ${line}`),
  ];
}

function criticalLines(annotated: ValenceGraph, critical: CriticalState, paint: Colours): readonly string[] {
  const { path, processes, steps } = critical;
  const subject = processes.length === 0 ? 'This next step' : `The next step of ${processes.join(' or ')}`;
  const width = Math.max(...steps.map(({ transition }) => transition.label.key.length));
  return [
    paint.bold('The nearest critical state:'),
    ...runLines(annotated, path),
    '',
    paint.bold(`${subject} settles the outcome:`),
    ...steps.map(
      ({ transition, decision }) =>
        `  ${transition.label.key.padEnd(width)}  then only ${decision ?? 'no answer'}`,
    ),
    '',
    ...withoutProcessLines(annotated, critical, paint),
  ];
}

function withoutProcessLines(
  annotated: ValenceGraph,
  { processes: [process], withoutProcess }: CriticalState,
  paint: Colours,
): readonly string[] {
  if (process === undefined)
    return ['The specification does not say whose step this is: name the processes with --process.'];
  if (withoutProcess === undefined)
    return [paint.bold(`Without ${process}, the others wait for ever: nobody can get an answer.`)];
  return [
    paint.bold(`Without ${process}, the others can still answer ${withoutProcess.decisions.join(' or ')}:`),
    ...pathLines(annotated, withoutProcess.path),
  ];
}

function boundText({ constant, last, stillCritical }: BallotBound, criticalCount: number): string {
  const cause = `Each critical state waits for the leader of ${last}, the last ballot in ${constant}.`;
  if (stillCritical === undefined)
    return `${cause} That the model ends there may be the cause: that was not checked.`;
  if (stillCritical === 0)
    return `${cause} That the model ends there is the cause: with one more ballot, none of them is critical.`;
  return `${cause} With one more ballot, ${stillCritical} of ${criticalCount} are still critical.`;
}

function variantLines(
  { name, annotated, firstDecision, secondDecision }: Variant,
  { processes: [slow] }: CriticalState,
  paint: Colours,
): readonly string[] {
  return [
    paint.bold(`${name} does not wait for ${slow}. It answers after the same steps:`),
    ...pathLines(annotated, firstDecision),
    paint.bold(`But ${slow} was only slow, and goes on. Now there are two answers:`),
    ...pathLines(annotated, secondDecision, firstDecision.transitions.length),
  ];
}

/** A path from an initial state, preceded by the proposed values. */
function runLines(annotated: ValenceGraph, path: Path): readonly string[] {
  const { proposed } = stateValues(annotated.graph, path.start);
  return [
    ...(proposed === undefined ? [] : [`     clients propose ${key(proposed)}`]),
    ...pathLines(annotated, path),
  ];
}

/** One numbered line per step, with the variables that it changes. */
function pathLines(
  { graph }: ValenceGraph,
  { start, transitions }: Path,
  stepsBefore = 0,
): readonly string[] {
  if (transitions.length === 0 && stepsBefore === 0) return ['     nothing has happened yet'];
  const width = Math.max(0, ...transitions.map(({ label }) => label.key.length));
  return transitions.map(({ label, to }, index) => {
    const from = transitions[index - 1]?.to ?? start;
    const changed = describeChanges(stateValues(graph, from), stateValues(graph, to)).join(', ');
    return `  ${`${stepsBefore + index + 1}.`.padStart(3)} ${label.key.padEnd(width)}  ${changed}`;
  });
}

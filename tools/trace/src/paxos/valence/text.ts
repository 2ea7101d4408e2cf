import { stateValues } from '@synod/conformance/internal';
import type {
  BallotBound,
  CriticalState,
  Path,
  ValenceGraph,
  ValenceOutcome,
} from '@synod/explorer/internal';
import type { Lasso } from '@synod/liveness';
import { key } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { type Colours, wrapToTerminal } from '../../terminal/display.js';
import { describeChanges, wrap } from '../story/narrate.js';
import { type Report, stepLabels, type Variant } from './report.js';

const headlines: Readonly<Record<ValenceOutcome, string>> = {
  'two-answers': 'two different values can be decided',
  undecided: 'it can remain undecided forever',
  'last-ballot': 'it remains bivalent as long as new ballots start',
  critical: "one process's next step can determine the outcome",
  unfair: 'it decides in every fair run',
  settled: 'the initial state determines the outcome',
  none: 'no decision is reachable',
};

/** The text output of `synod valence`. */
export function reportText(report: Report, paint: Colours): string {
  const { valenceGraph, outcome, critical, bound, conflict, livelock, variant } = report;
  const { model, graph, valence, isConstrained } = valenceGraph;
  const hasExcludedTransitions = Array.from({ length: graph.size }, (_, state) => state).some(isConstrained);
  // A run with two decisions makes a livelock or a critical state irrelevant.
  const evidence =
    conflict === undefined
      ? [
          livelock && livelockLines(valenceGraph, livelock, paint),
          critical && criticalLines(valenceGraph, critical, paint),
        ]
      : [[paint.bold('Shortest run with two different decisions:'), ...runLines(valenceGraph, conflict)]];
  const sections = [
    [paint.bold(`${model.engine.name}: ${headlines[outcome]}`)],
    countLines(valenceGraph),
    hasExcludedTransitions
      ? [
          'The constraints in the cfg file exclude some transitions; the states beyond them were not explored.',
        ]
      : undefined,
    ...evidence,
    bound && wrap(boundText(bound, valence.critical.length)),
    variant && critical && variantLines(variant, critical, paint),
  ];
  return wrapToTerminal(sections.flatMap((lines) => lines?.join('\n') ?? []).join('\n\n'));
}

function countLines({
  valence: { states, open: bivalent, critical, answered: decided },
  hasCrashes,
}: ValenceGraph): readonly string[] {
  return [
    countLine('states', states, hasCrashes ? 'reachable without a crash' : 'reachable (no crash actions)'),
    countLine('bivalent', bivalent.length, 'can still lead to different decisions'),
    countLine('critical', critical.length, 'are bivalent, but any next step determines the outcome'),
    ...(decided.length === 0
      ? []
      : [countLine('decided', decided.length, 'have a decision, but can reach another')]),
  ];
}

function countLine(label: string, count: number, description: string): string {
  return `  ${label.padEnd(9)}${thousands(count).padStart(9)}  ${description}`;
}

function livelockLines(
  valenceGraph: ValenceGraph,
  { prefix, cycle }: Lasso,
  paint: Colours,
): readonly string[] {
  const list = (steps: readonly number[]): string => stepLabels(valenceGraph, steps).join(', ');
  return [
    paint.bold('A fair run that never decides:'),
    ...wrap(`prefix: ${list(prefix) || 'none'}`).map((line) => `  ${line}`),
    ...wrap(`cycle: ${list(cycle)}`).map((line) => `  ${line}`),
  ];
}

function criticalLines(
  valenceGraph: ValenceGraph,
  critical: CriticalState,
  paint: Colours,
): readonly string[] {
  const { path, processes, steps } = critical;
  const subject = processes.length === 0 ? 'The next step' : `The next step of ${processes.join(' or ')}`;
  const width = Math.max(...steps.map(({ transition }) => transition.label.key.length));
  return [
    paint.bold('Nearest critical state:'),
    ...runLines(valenceGraph, path),
    '',
    paint.bold(`${subject} determines the outcome:`),
    ...steps.map(
      ({ transition, decision }) =>
        `  ${transition.label.key.padEnd(width)}  leads to ${decision ?? 'no decision'}`,
    ),
    '',
    ...withoutProcessLines(valenceGraph, critical, paint),
  ];
}

function withoutProcessLines(
  valenceGraph: ValenceGraph,
  { processes: [process], withoutProcess }: CriticalState,
  paint: Colours,
): readonly string[] {
  if (process === undefined)
    return ['Cannot determine which process takes this step. Specify the processes with --process.'];
  if (withoutProcess === undefined)
    return [paint.bold(`Without ${process}, the others wait forever: no decision is reachable.`)];
  return [
    paint.bold(`Without ${process}, the others can still decide ${withoutProcess.decisions.join(' or ')}:`),
    ...pathLines(valenceGraph, withoutProcess.path),
  ];
}

function boundText({ constant, last, stillCritical }: BallotBound, criticalCount: number): string {
  const cause = `In every critical state, the outcome depends on the leader of ballot ${last}, the highest ballot in ${constant}.`;
  if (stillCritical === undefined)
    return `${cause} This may be an artefact of the model's bound; that was not checked.`;
  if (stillCritical === 0)
    return `${cause} This is an artefact of the model's bound: with one more ballot, none of them is critical.`;
  return `${cause} With one more ballot, ${stillCritical} of ${criticalCount} are still critical.`;
}

function variantLines(
  { name, valenceGraph, firstDecision, secondDecision }: Variant,
  { processes: [slow] }: CriticalState,
  paint: Colours,
): readonly string[] {
  return [
    paint.bold(`${name} does not wait for ${slow}, and decides after the same steps:`),
    ...pathLines(valenceGraph, firstDecision),
    paint.bold(`But ${slow} was only slow. It resumes, and a second value is decided:`),
    ...pathLines(valenceGraph, secondDecision, firstDecision.transitions.length),
  ];
}

/** A path from an initial state, preceded by the proposed values. */
function runLines(valenceGraph: ValenceGraph, path: Path): readonly string[] {
  const { proposed } = stateValues(valenceGraph.graph, path.start);
  return [
    ...(proposed === undefined ? [] : [`     clients propose ${key(proposed)}`]),
    ...pathLines(valenceGraph, path),
  ];
}

/** One numbered line per step, with the variables that it changes. */
function pathLines(
  { graph }: ValenceGraph,
  { start, transitions }: Path,
  stepsBefore = 0,
): readonly string[] {
  if (transitions.length === 0 && stepsBefore === 0) return ['     (the initial state)'];
  const width = Math.max(0, ...transitions.map(({ label }) => label.key.length));
  return transitions.map(({ label, to }, index) => {
    const from = transitions[index - 1]?.to ?? start;
    const changed = describeChanges(stateValues(graph, from), stateValues(graph, to)).join(', ');
    return `  ${`${stepsBefore + index + 1}.`.padStart(3)} ${label.key.padEnd(width)}  ${changed}`;
  });
}

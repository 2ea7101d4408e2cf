// Compares a program with a TLA+ module, and decides each check of that comparison.

import type { Check, Checklist, Conclusion, Waiver } from '@synod/checklist/internal';
import type { Label } from '@synod/spec';
import { constraintNames, type NativeEvent, noColours } from '@synod/state-space/internal';
import { describeGrowth, type FileReference, inOneLine, pathOf } from '@synod/state-space/node/internal';
import { thousands } from '@synod/tla';
import { exploredChecklist, graphComparison } from '../checklist.js';
import { compareProjection, type StepDifference, targetsOf } from '../compare-graphs.js';
import { explainDivergences } from '../explain/failing-conjuncts.js';
import { differenceText, tlcSideNames } from '../explain/format.js';
import { type Explored, explainInitial, explainStep } from './explain.js';
import { acceptedOutsideRanges } from './outside-ranges.js';
import {
  checkArguments,
  type EquivalenceOptions,
  type EquivalenceReport,
  type Program,
  type UntakenSteps,
} from './program.js';
import { openReference, type Reference } from './reference.js';
import { ProgramRunner } from './runner.js';
import { ProgramSearch } from './search.js';
import { countUntaken } from './untaken.js';

export interface EquivalenceResult {
  readonly conclusion: Conclusion;
  readonly report: EquivalenceReport;
  /** A description of each violated check. */
  readonly failures: readonly string[];
}

/** @throws SynodError if an argument is invalid, or the model or the program cannot be explored */
export async function checkEquivalence<State, Event>(
  module: FileReference,
  program: Program<State, Event>,
  options: EquivalenceOptions,
): Promise<EquivalenceResult> {
  checkArguments(program, options);
  const reference = await openReference(pathOf(module), options);
  const { spec, compiled, graph } = reference;
  const checklist = exploredChecklist(spec, compiled, undefined, { waivesLiveness: true });
  decideExport(checklist, reference);
  waiveOutsideModel(checklist, reference);

  const runner = new ProgramRunner(program as Program<unknown, NativeEvent>);
  const search = new ProgramSearch(reference, runner, options);
  const explored = { reference, runner, search, projection: search.run() };
  const isRefinement = options.mode === 'refinement';
  const difference = firstDifference(explored, isRefinement);
  if (difference === undefined && search.failure !== undefined) throw search.failure;
  let untaken: readonly UntakenSteps[] = [];
  checklist.add(graphComparison);
  if (difference !== undefined) checklist.fail(graphComparison);
  else if (explored.projection.expanded < search.states.length)
    checklist.leaveUndecided(
      graphComparison,
      describeGrowth(search.found, runner.interner, (state) => runner.dataOf(search.states[state])),
    );
  else if (isRefinement) untaken = decideRefinement(checklist, explored);
  else checklist.pass(graphComparison, { unit: 'states', count: graph.size });
  if (difference === undefined) waiveOutsideRanges(checklist, explored);
  if (search.found.skippedVariants) waive(checklist, 'the other variants of the states', 'state-variants');

  const conclusion = checklist.conclude({ deny: options.deny });
  const passed = (...kinds: readonly Check['kind'][]): readonly string[] =>
    conclusion.passed.filter(({ kind }) => kinds.includes(kind)).map(({ name }) => name);
  const report = {
    states: graph.size,
    transitions: graph.targets.length,
    programStates: search.found.distinct,
    invariants: passed('invariant'),
    properties: passed('property', 'refinement'),
    untaken,
    unchecked: conclusion.unchecked,
  };
  const failures = [...(await modelFailures(reference)), ...(difference === undefined ? [] : [difference])];
  return { conclusion, report, failures };
}

function firstDifference(explored: Explored, isRefinement: boolean): string | undefined {
  const { initial, steps } = compareProjection(explored.reference.graph, explored.projection, (difference) =>
    isTolerated(explored, difference, isRefinement),
  );
  const wrongStart = initial.find(({ onlyIn }) => onlyIn === 'actual' || !isRefinement);
  if (wrongStart !== undefined) return explainInitial(explored, wrongStart);
  // A wrong step is also a missing one, but only its own target has a false conjunct.
  const step = steps.find(({ onlyIn }) => onlyIn === 'actual') ?? steps[0];
  return step && explainStep(explored, step);
}

/** A stuttering step on one side matches a disabled step on the other. A refinement may also stutter or omit any step. */
function isTolerated(
  { reference: { graph: expected }, projection: { graph: actual, views } }: Explored,
  { onlyIn, state, step }: StepDifference,
  isRefinement: boolean,
): boolean {
  const from = views[state] as number;
  if (onlyIn === 'expected') {
    const label = expected.labels[expected.stepLabels[step] as number] as Label;
    return (
      isRefinement || (expected.targets[step] === from && targetsOf(actual, state, label.key).length === 0)
    );
  }
  const label = actual.labels[actual.stepLabels[step] as number] as Label;
  const isStuttering = views[actual.targets[step] as number] === from;
  return isStuttering && (isRefinement || targetsOf(expected, from, label.key).length === 0);
}

function decideRefinement(
  checklist: Checklist,
  { reference, projection }: Explored,
): readonly UntakenSteps[] {
  const actions = countUntaken(reference.graph, projection);
  const taken = actions.reduce((sum, { total, count }) => sum + total - count, 0);
  if (taken > 0) checklist.pass(graphComparison, { unit: 'transitions', count: taken });
  else checklist.leaveUndecided(graphComparison, 'the program takes no step of the specification');
  const untaken = actions.filter(({ count }) => count > 0);
  for (const { action, count, total, example } of untaken) {
    const reason = `${thousands(count)} of ${thousands(total)}, such as the last of ${example.join(', ')}`;
    waive(checklist, `the steps of ${action} that the program never takes`, 'option', reason);
  }
  const { length } = reference.graph.initial;
  const lacking = length - new Set(projection.graph.initial.map((state) => projection.views[state])).size;
  if (lacking > 0)
    waive(checklist, 'the initial states that the program lacks', 'option', `${lacking} of ${length}`);
  if (reference.spec.config.checkDeadlock)
    checklist.waive(
      { kind: 'deadlock', name: 'deadlock' },
      'option',
      'a refinement may stop where its specification continues',
    );
  return untaken;
}

function decideExport(checklist: Checklist, { tlc, graph }: Reference): void {
  if (tlc === undefined) return;
  const check: Check = { kind: 'comparison', name: 'the export' };
  checklist.add(check);
  if (tlc.divergences.length > 0) checklist.fail(check);
  else checklist.pass(check, { unit: 'states', count: graph.size });
  for (const action of tlc.unparameterizedActions)
    waive(
      checklist,
      `the parameters of ${action} in the export`,
      'not-recorded',
      "TLC's labels have none, so only the compiled module decides them",
    );
}

function waiveOutsideModel(checklist: Checklist, { spec, engine, events, unenumerated }: Reference): void {
  for (const { name } of engine.actions)
    if (!events.some(({ type }) => type === name)) waive(checklist, `the steps of ${name}`, 'no-transition');
  for (const { action, reason } of unenumerated)
    waive(checklist, `the other parameters of ${action}`, 'no-transition', reason);
  const constraints = constraintNames(spec.config);
  if (constraints.length > 0) waive(checklist, `the steps beyond ${constraints.join(', ')}`, 'constraint');
}

function waive(checklist: Checklist, name: string, waiver: Waiver, reason?: string): void {
  const check: Check = { kind: 'transitions', name };
  checklist.add(check);
  checklist.waive(check, waiver, reason);
}

function waiveOutsideRanges(checklist: Checklist, explored: Explored): void {
  for (const event of acceptedOutsideRanges(explored)) {
    const reason = `the program accepts ${inOneLine(event)}. To forbid that, widen the range and add a guard to the action`;
    waive(
      checklist,
      `the parameters of ${event.type} that Next does not range over`,
      'no-transition',
      reason,
    );
  }
}

/** The violations that do not depend on the program. */
async function modelFailures({ spec: { text }, compiled, tlc }: Reference): Promise<readonly string[]> {
  const violations = [
    ...compiled.broken,
    ...(compiled.instances ?? []).flatMap(({ divergence }) => divergence ?? []),
  ];
  const explained =
    text === undefined
      ? violations.map((divergence) => ({ divergence, conjuncts: [] }))
      : await explainDivergences(violations, {
          text,
          above: () => text,
          guard: () => Promise.resolve(undefined),
        });
  const stale = (tlc?.divergences ?? []).slice(0, 1).map((divergence) => ({ divergence, conjuncts: [] }));
  return [...stale, ...explained].map((failure) => differenceText(failure, noColours, tlcSideNames));
}

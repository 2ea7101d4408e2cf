// Compares a program with a TLA+ module, and decides each check of that comparison.

import {
  type Check,
  type Checklist,
  type Conclusion,
  concludeRun,
  type Remark,
} from '@synod/checklist/internal';
import { syntaxWarnings, ViolationExplainer } from '@synod/compiler/internal';
import type { Label } from '@synod/spec';
import {
  constraintNames,
  interruptible,
  listDroppedGuards,
  listUnnamedSteps,
  listUnsentValues,
  type NativeEvent,
  noColours,
  withEvents,
} from '@synod/state-space/internal';
import {
  describeGrowth,
  type FileReference,
  type ModelSettings,
  modelSettings,
  pathOf,
} from '@synod/state-space/node/internal';
import { InputError } from '@synod/tla';
import { thousands } from '@synod/tla/internal';
import { asksForDeadlock, exploredChecklist, graphComparison } from '../checklist.js';
import type { Divergence } from '../divergence.js';
import { explainDivergences } from '../explain/failing-conjuncts.js';
import { differenceText, tlcSideNames } from '../explain/format.js';
import { eventAdvice } from './event-advice.js';
import type { Explored, Failure } from './explain.js';
import { firstDifference } from './first-difference.js';
import { decideLiveness } from './liveness.js';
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
import { uncomparedActions } from './uncompared-actions.js';
import { countUntaken } from './untaken.js';

export interface EquivalenceResult {
  readonly conclusion: Conclusion;
  readonly report: EquivalenceReport;
  /** A description of each violated check. */
  readonly failures: readonly string[];
  /** The events that lead to the program's difference, or else to the first violation in the model. */
  readonly events: readonly NativeEvent[];
}

/** @throws SynodError if an argument is invalid, or the model or the program cannot be explored */
export async function checkEquivalence<State, Event>(
  module: FileReference,
  program: Program<State, Event>,
  options: EquivalenceOptions,
): Promise<EquivalenceResult> {
  checkArguments(module, program, options);
  const settings = modelSettings(options);
  try {
    const reference = await openReference(pathOf(module), settings, options);
    for (const warning of syntaxWarnings(reference.spec.modules)) console.warn(`synod: warning: ${warning}`);
    return await compare(reference, program as Program<unknown, NativeEvent>, settings, options);
  } catch (error) {
    // Each phase reports the deadline as a limit, in the words of the command line.
    if (!(error instanceof InputError && error.code === 'limit' && settings.expired?.() === true))
      throw error;
    throw new InputError('inconclusive', `the result is inconclusive: ${timedOut}`, {}, { cause: error });
  }
}

const timedOut = 'the check timed out. Raise "timeoutMs", or use smaller constants';

async function compare(
  reference: Reference,
  program: Program<unknown, NativeEvent>,
  settings: ModelSettings,
  options: EquivalenceOptions,
): Promise<EquivalenceResult> {
  const { spec, compiled } = reference;
  const { maxStates, expired } = settings;
  const checklist = exploredChecklist(spec, compiled, undefined, { leavesTemporal: true });
  const temporalFailures = await decideLiveness(checklist, reference, settings, options);
  decideExport(checklist, reference);
  listOutsideModel(checklist, reference);

  const firstOutside = reference.events.length - reference.outside.sent.length;
  const runner = new ProgramRunner(program, new Set(reference.events.slice(firstOutside)));
  const search = new ProgramSearch(reference, runner, { maxStates, variants: options.variants });
  const explored = {
    reference,
    runner,
    search,
    projection: interruptible(expired, () => search.run(expired)),
  };
  const isRefinement = options.mode === 'refinement';
  const { difference, doubtful } = firstDifference(explored, isRefinement);
  const advice = await eventAdvice(explored, difference ?? search.failure ?? { events: [] }, expired);
  if (difference === undefined && search.failure !== undefined) {
    const { code, message, cause, events } = search.failure;
    throw withEvents(
      new InputError(code, message + advice, {}, cause === undefined ? {} : { cause }),
      events,
    );
  }
  let untaken: readonly UntakenSteps[] = [];
  checklist.add(graphComparison);
  if (difference !== undefined) checklist.fail(graphComparison);
  else if (explored.projection.expanded < search.states.length)
    checklist.leaveUndecided(graphComparison, expired?.() === true ? timedOut : growthText(explored));
  else if (isRefinement) untaken = decideRefinement(checklist, explored);
  else decideEquivalence(checklist, explored, doubtful);
  if (search.found.skippedVariants) note(checklist, 'the other variants of the states', 'state-variants');

  const conclusion = concludeRun(checklist, 'equivalence', options);
  const passed = (...kinds: readonly Check['kind'][]): readonly string[] =>
    conclusion.passed.filter(({ kind }) => kinds.includes(kind)).map(({ name }) => name);
  const report = {
    states: compiled.graph.size,
    transitions: compiled.graph.targets.length,
    programStates: search.distinct,
    invariants: passed('invariant'),
    properties: passed('property', 'refinement'),
    untaken,
    unchecked: conclusion.unchecked,
  };
  const failures = [
    ...(await modelFailures(reference)),
    ...temporalFailures,
    ...(difference === undefined ? [] : [{ ...difference, text: difference.text + advice }]),
  ];
  const events = (difference ?? failures.find((failure) => failure.events.length > 0))?.events ?? [];
  return { conclusion, report, failures: failures.map(({ text }) => text), events };
}

function growthText({ search, runner }: Explored): string {
  return describeGrowth(search.found, runner.interner, (state) => runner.dataOf(search.states[state]));
}

const noStep = 'the program takes no step of the specification';

function countTaken(actions: readonly UntakenSteps[]): number {
  return actions.reduce((sum, { total, count }) => sum + total - count, 0);
}

function decideEquivalence(
  checklist: Checklist,
  explored: Explored,
  doubtful: ReadonlyMap<string, string>,
): void {
  const { graph, spec } = explored.reference;
  if (graph.targets.length === 0) {
    const reason = 'the model has no transitions';
    // If the options have removed every step, they are wrong. Otherwise the constants may switch the actions off.
    if (graph.hidden.length > 0 || spec.config.events !== undefined)
      checklist.leaveUndecided(graphComparison, reason);
    else checklist.remark(graphComparison, 'no-steps', reason);
  } else if (graph.hidden.length > 0 && countTaken(countUntaken(explored)) === 0)
    checklist.leaveUndecided(graphComparison, `${noStep} that changes a compared variable`);
  else checklist.pass(graphComparison, { unit: 'states', count: graph.size });
  for (const [name, reason] of doubtful) note(checklist, name, 'hidden-by-option', reason);
}

function decideRefinement(checklist: Checklist, explored: Explored): readonly UntakenSteps[] {
  const { reference, projection } = explored;
  const actions = countUntaken(explored);
  const taken = countTaken(actions);
  if (taken > 0) checklist.pass(graphComparison, { unit: 'transitions', count: taken });
  else checklist.leaveUndecided(graphComparison, noStep);
  const untaken = actions.filter(({ count }) => count > 0);
  for (const { action, count, total, example } of untaken) {
    const reason = `${thousands(count)} of ${thousands(total)}, such as the last of ${example.join(', ')}`;
    note(checklist, `the steps of ${action} that the program never takes`, 'option', reason);
  }
  const { length } = reference.graph.initial;
  const lacking = length - new Set(projection.graph.initial.map((state) => projection.views[state])).size;
  if (lacking > 0)
    note(checklist, 'the initial states that the program lacks', 'option', `${lacking} of ${length}`);
  if (reference.spec.config.checkDeadlock)
    checklist.remark(
      { kind: 'deadlock', name: 'deadlock' },
      'option',
      'a refinement may stop where its specification continues',
    );
  return untaken;
}

function decideExport(checklist: Checklist, { tlc, compiled: { graph } }: Reference): void {
  if (tlc === undefined) return;
  const check: Check = { kind: 'comparison', name: 'the export' };
  checklist.add(check);
  if (tlc.divergences.length > 0) checklist.fail(check);
  else checklist.pass(check, { unit: 'states', count: graph.size });
  for (const action of tlc.unparameterizedActions)
    note(
      checklist,
      `the parameters of ${action} in the export`,
      'not-recorded',
      "TLC's labels have none, so only the compiled module decides them",
    );
}

function listOutsideModel(checklist: Checklist, reference: Reference): void {
  const { spec, engine, graph, events, unenumerated } = reference;
  listUnnamedSteps(checklist, { checks: spec });
  listDroppedGuards(checklist, { checks: spec }, 'no-helpers');
  listUnsentValues(checklist, { checks: spec }, 'no-helpers', reference);
  for (const name of graph.hidden) note(checklist, `the variable ${name}`, 'hidden-by-option');
  for (const { name, reason } of uncomparedActions(reference))
    note(checklist, name, 'uncompared-action', reason);
  for (const { name } of engine.actions)
    if (!events.some(({ type }) => type === name)) note(checklist, `the steps of ${name}`, 'no-transition');
  for (const { action, reason } of unenumerated)
    note(checklist, `the other parameters of ${action}`, 'no-transition', reason);
  const constraints = constraintNames(spec.config);
  if (constraints.length > 0) note(checklist, `the steps beyond ${constraints.join(', ')}`, 'excluded');
}

function note(checklist: Checklist, name: string, waiver: Remark, reason?: string): void {
  checklist.remark({ kind: 'transitions', name }, waiver, reason);
}

/** The violations that do not depend on the program. */
async function modelFailures({
  spec: { text, modules, root, config },
  compiled,
  tlc,
  eventsOf,
}: Reference): Promise<readonly Failure[]> {
  const violations = [
    ...compiled.broken,
    ...((asksForDeadlock(config) ? compiled.deadlocks : undefined) ?? []),
    ...(compiled.instances ?? []).flatMap(({ divergence }) => divergence ?? []),
  ];
  const explained =
    text === undefined
      ? violations.map((divergence) => ({ divergence, conjuncts: [] }))
      : await explainDivergences(violations, {
          text,
          above: () => text,
          explainer: (above) => (above ? undefined : new ViolationExplainer(modules, root, config)),
          guard: () => Promise.resolve(undefined),
        });
  const stale = (tlc?.divergences ?? []).slice(0, 1).map((divergence) => ({ divergence, conjuncts: [] }));
  return [...stale, ...explained].map((failure, i) => ({
    text: differenceText(failure, noColours, tlcSideNames),
    // An export's labels need not be events.
    events: i < stale.length ? [] : eventsOf(labelsOf(failure.divergence)),
  }));
}

function labelsOf(divergence: Divergence): readonly Label[] {
  const path = 'path' in divergence ? divergence.path.steps.map(({ label }) => label) : [];
  return 'label' in divergence ? [...path, divergence.label] : path;
}

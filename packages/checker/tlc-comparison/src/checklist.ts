// Decides the checks of a comparison, each from the result that shows that it ran.
import { type Check, Checklist, type Conclusion } from '@synod/checklist/internal';
import type { Engine, Lowered } from '@synod/compiler';
import { misplacedInvariant, type Policy } from '@synod/compiler/internal';
import { engineAssumptions, modelChecklist, type OpenedModule } from '@synod/state-space/internal';
import type { Verdict } from './compare-with-tlc.js';
import type { Divergence } from './divergence.js';
import { monitorProperties } from './sides/cfg-violations.js';
import type { CompiledResult, EvaluatedChecks, InstanceCheck } from './sides/result.js';
import type { TlcExport } from './sides/tlc-export.js';
import { deadlockFreedom } from './violation-names.js';

/** The policy of `synod conform`, `checkTranscription` and `toTranscribe`. */
export const checkPolicy: Policy = {
  constants: 'apply',
  specification: 'apply',
  init: 'apply',
  next: 'apply',
  invariants: 'check',
  properties: 'check',
  checkDeadlock: 'check',
  postconditions: { remark: 'needs-search' },
  possible: { remark: 'needs-search' },
  constraints: 'apply',
  actionConstraints: 'apply',
  // A transcription is compared without them. `stepGraphOf` rejects an engine that still has one.
  symmetry: 'ignore',
  view: 'ignore',
  alias: 'ignore',
  periodic: 'ignore',
};

const names = (list: readonly { readonly name: string }[]): readonly string[] => list.map(({ name }) => name);

export type EvaluatedResult = CompiledResult & { readonly evaluated: EvaluatedChecks };

/**
 * Evaluates the ASSUMEs, explores the compiled specification, and records which checks that covered.
 *
 * @throws InputError `assumption` if one is false
 */
export function evaluateChecks(
  {
    engine,
    lowered,
    spec,
  }: { readonly engine: Engine; readonly lowered: Lowered; readonly spec: OpenedModule },
  explore: () => CompiledResult,
): EvaluatedResult {
  const assumptions = engineAssumptions(engine, spec);
  const result = explore();
  const { violations, decided } = monitorProperties(engine, lowered, result);
  const statePredicates = lowered.properties.filter((property) => misplacedInvariant(property, lowered));
  const evaluated = {
    assumptions,
    invariants: names(engine.invariants),
    properties: names(engine.properties),
    temporal: [
      ...names(lowered.unchecked).filter((name) => !decided.includes(name)),
      ...(engine.queueProperties ?? []),
    ],
    statePredicates: names(statePredicates).filter((name) => result.falseSomewhere?.includes(name) ?? true),
  };
  return { ...result, broken: [...result.broken, ...violations], evaluated };
}

const wholeBehaviours = 'applies to whole behaviours, but only steps are compared';

/**
 * Lists the checks of a model, and decides those that the exploration of its compiled specification covered.
 *
 * @param tlc the export that the model is compared with, if any
 * @param except the properties that the user excluded
 * @param leavesTemporal whether the caller decides the temporal properties
 * @param waivesTemporal whether they are outside the scope if there is no export
 */
export function exploredChecklist(
  { modules, root, config, formulas: { ignoredConjuncts } }: OpenedModule,
  { evaluated, broken, deadlocks, graph, expanded, instances = [] }: EvaluatedResult,
  tlc: TlcExport | undefined,
  {
    except = [],
    leavesTemporal = false,
    waivesTemporal = false,
  }: {
    readonly except?: readonly string[];
    readonly leavesTemporal?: boolean;
    readonly waivesTemporal?: boolean;
  } = {},
): Checklist {
  const { assumptions, invariants, properties, temporal, statePredicates = [] } = evaluated;
  const checklist = modelChecklist(
    { space: { checks: { modules, root, config, assumptions, ignoredConjuncts } } },
    checkPolicy,
  );
  failDivergences(checklist, broken);
  for (const instance of instances)
    decideInstance(checklist, instance, expanded >= graph.size, graph.targets.length);
  if (expanded < graph.size) return checklist;
  for (const check of checklist.pending('invariant'))
    if (invariants.includes(check.name)) checklist.pass(check, { unit: 'states', count: graph.size });
  for (const check of checklist.pending('property')) {
    if (statePredicates.includes(check.name)) checklist.remark(check, 'initial-states-only');
    else if (!temporal.includes(check.name)) {
      if (properties.includes(check.name)) checklist.pass(check, { unit: 'states', count: graph.size });
    } else if (except.includes(check.name)) checklist.remark(check, 'option', excepted);
    else if (!leavesTemporal) decideTemporal(checklist, check, tlc, waivesTemporal);
  }
  for (const check of deadlocks === undefined ? [] : checklist.pending('deadlock')) {
    if (deadlocks?.length === 0) checklist.pass(check, { unit: 'states', count: graph.size });
    else if (tlc !== undefined || asksForDeadlock(config)) checklist.fail(check);
    // A specification that terminates can be transcribed correctly, and most cfg files leave this check on.
    else
      checklist.remark(
        check,
        'option',
        'the module can deadlock, which fails a comparison only if the cfg file says CHECK_DEADLOCK TRUE',
      );
  }
  return checklist;
}

/** Whether the cfg file says `CHECK_DEADLOCK TRUE`, and does not just leave that default on. */
export function asksForDeadlock(config: OpenedModule['config']): boolean {
  return config?.checkDeadlock === true && config.places.has('CHECK_DEADLOCK');
}

function decideInstance(
  checklist: Checklist,
  { request, divergence, error, onlyStutters }: InstanceCheck,
  isComplete: boolean,
  steps: number,
): void {
  const check = { kind: 'refinement', name: request.name } as const;
  checklist.add(check);
  if (divergence !== undefined) checklist.fail(check);
  else if (error === undefined) {
    if (isComplete)
      passRefinement(
        checklist,
        check.name,
        onlyStutters === true ? 0 : 1,
        request.startsAnywhere === true && steps === 0,
      );
  } else if (request.isOptional !== true) checklist.leaveUndecided(check, error);
  else
    checklist.remark(
      check,
      'not-in-module',
      `checked only against the abstract specification in TypeScript: ${error}`,
    );
}

/** @param listsOnlyStates whether the model enumerates states on purpose, without any transitions */
function passRefinement(
  checklist: Checklist,
  name: string,
  abstractSteps: number,
  listsOnlyStates: boolean,
): void {
  const check = { kind: 'refinement', name } as const;
  checklist.add(check);
  if (listsOnlyStates) checklist.remark(check, 'option', 'the model has no transitions');
  else if (abstractSteps === 0) checklist.remark(check, 'no-abstract-step');
  else checklist.pass(check, { unit: 'abstract steps', count: abstractSteps });
}

export const excepted = 'listed in "except"';

function decideTemporal(
  checklist: Checklist,
  check: Check,
  tlc: TlcExport | undefined,
  isWaived: boolean,
): void {
  if (tlc === undefined && !isWaived) checklist.leaveUndecided(check, wholeBehaviours);
  else if (tlc?.verifiedProperties === undefined)
    checklist.remark(check, 'needs-search', `${wholeBehaviours} ("synod check" checks it)`);
  else if (tlc.verifiedProperties.includes(check.name))
    checklist.pass(check, { unit: 'states', count: tlc.graph.size });
  else checklist.leaveUndecided(check, `${wholeBehaviours}, and TLC did not check it for this export`);
}

export const graphComparison: Check = { kind: 'comparison', name: 'the states and transitions' };

/** The conclusion of a comparison that an error ended. */
export function notComparedConclusion(reason: string): Conclusion {
  const checklist = new Checklist([graphComparison]);
  checklist.leaveUndecided(graphComparison, reason);
  return checklist.conclude();
}

function violatedCheck(divergence: Divergence): Check {
  switch (divergence.type) {
    case 'initial':
    case 'step':
      return graphComparison;
    case 'operator':
      return { kind: 'operator', name: divergence.operator };
    case 'refinement':
      return { kind: 'refinement', name: divergence.refinement };
    case 'property':
      return { kind: 'property', name: divergence.property };
    case 'invariant':
      return divergence.invariant === deadlockFreedom
        ? { kind: 'deadlock', name: 'deadlock' }
        : { kind: 'invariant', name: divergence.invariant };
  }
}

function failDivergences(checklist: Checklist, divergences: readonly Divergence[]): void {
  for (const check of divergences.map(violatedCheck)) {
    checklist.add(check);
    checklist.fail(check);
  }
}

/**
 * Adds the checks of the comparison itself: the graphs, and the operators, invariants and refinement mappings of the
 * TypeScript specification.
 *
 * @param operators the operators whose values were compared
 * @param startsAnywhere whether refinements were checked only on transitions, and not on initial states
 */
export function decideComparison(
  checklist: Checklist,
  {
    states,
    invariants,
    refinements,
    divergences,
  }: Pick<Verdict, 'states' | 'invariants' | 'refinements' | 'divergences'>,
  operators: readonly { readonly name: string }[] = [],
  startsAnywhere: boolean = false,
): void {
  failDivergences(checklist, divergences);
  const compared: readonly Check[] = [
    graphComparison,
    ...operators.map(({ name }) => ({ kind: 'operator', name }) as const),
    // Only the compiled specification decides the invariants of the cfg file.
    ...invariants.map((name) => ({ kind: 'comparison', name: `the TypeScript invariant ${name}` }) as const),
  ];
  for (const check of compared) {
    checklist.add(check);
    checklist.pass(check, { unit: 'states', count: states });
  }
  for (const { name, steps, changing } of refinements)
    passRefinement(checklist, name, changing, startsAnywhere && steps === 0);
}

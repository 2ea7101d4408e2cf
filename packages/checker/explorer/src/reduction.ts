// Confirms the pass of a search with a VIEW or a SYMMETRY, by searching without them.
import { allowanceFor, reasonFor } from '@synod/checklist/internal';
import {
  type Ending,
  type EngineExploration,
  type EngineExploreOptions,
  exploreEngine,
} from '@synod/compiler/explore/internal';
import {
  allowancesIn,
  asymmetricConstant,
  describeFormula,
  heapOf,
  hiddenVariable,
  isWholeView,
  readsTlcGet,
  usedBuiltins,
} from '@synod/compiler/internal';
import { limitOf, thousands } from '@synod/tla/internal';
import { bestEffort } from './best-effort.js';
import { type Doubt, fileWriter, type Job } from './job.js';

interface Reduction extends Doubt {
  readonly section: string;
  readonly isAllowed: boolean;
  /** Whether `reason` is evidence against it. */
  readonly isSuspect: boolean;
}

/** The parts of a search that a second one reads or changes. */
export interface Confirmable extends EngineExploration {
  /** Present if another program did the search, such as `TLC 2.18`. */
  readonly externalEngine?: string;
  /** Present after the search without VIEW and SYMMETRY: what it leaves open. */
  readonly reductions?: readonly Doubt[];
  /** A complete search that merged no different states, if the model has a reduction. */
  readonly unreduced?: EngineExploration;
  /** The reductions that hid `ending` from the first search. */
  readonly hiddenBy?: string;
}

/** A state with more successors or larger values than this counts as several. A hidden history grows without end. */
const perState = { successors: 100, bytes: 500 };
const minBytes = 2e8;

/** The reductions that may have merged different states. */
function reductionsOf({ model: { lowered }, config, options, deadline }: Job): readonly Reduction[] {
  const allow = [...allowancesIn(config), ...(options.allow ?? [])];
  const reduction = (
    section: string,
    waiver: 'hidden-variable' | 'asymmetric-constant',
    evidence?: string,
  ): Reduction => {
    const check = { kind: 'search', name: `the states that ${section} merges` } as const;
    const isAllowed = allowanceFor(check, waiver, { allow, deny: options.deny }) !== undefined;
    return {
      ...check,
      section,
      waiver,
      isAllowed,
      isSuspect: evidence !== undefined,
      reason: evidence ?? 'they may differ',
    };
  };
  const reductions: Reduction[] = [];
  if (lowered.view !== undefined && !isWholeView(lowered)) {
    // The level stands in for the cursor of a trace specification.
    const hidden = readsTlcGet(lowered.view.body, 'level') ? undefined : hiddenVariable(lowered);
    const evidence =
      hidden && `they may differ in ${describeFormula(hidden)}, on which a check or a step depends`;
    reductions.push(reduction(`VIEW ${config.view}`, 'hidden-variable', evidence));
  }
  if (lowered.symmetry !== undefined) {
    const found = bestEffort(deadline)(() => ({ moved: asymmetricConstant(lowered) }));
    const evidence =
      found === undefined
        ? 'its effect on the constants could not be evaluated'
        : found.moved && `it changes the constant ${describeFormula(found.moved)}`;
    reductions.push(
      reduction(
        config.symmetry === undefined ? 'symmetry' : `SYMMETRY ${config.symmetry}`,
        'asymmetric-constant',
        evidence,
      ),
    );
  }
  return reductions;
}

/** What a VIEW hides may outgrow the integers or the stack, and only TLC may be able to evaluate the model. */
function isOwnLimit(ending: Ending, { externalEngine }: Confirmable): boolean {
  if (ending.type !== 'error' || ending.assertion !== undefined) return false;
  return (limitOf(ending.error) ?? externalEngine) !== undefined || ending.error.cause instanceof RangeError;
}

/**
 * Adds to a complete search what a second one finds without its reductions. The counts stay those of the first.
 *
 * @param limits with `steps`, it also records the graph. A cycle in the reduced one need not be a behaviour.
 */
export async function searchUnreduced(
  job: Job,
  search: Confirmable,
  limits: EngineExploreOptions,
): Promise<Confirmable> {
  const { engine, lowered } = job.model;
  const { distinct, generated } = search;
  // If no state was generated twice, none were merged.
  const reductions = generated === distinct && search.uncounted === undefined ? [] : reductionsOf(job);
  const open = reductions.filter(({ isAllowed }) => !isAllowed);
  const obstacle = usedBuiltins(lowered).find(({ name }) => name.startsWith('TLCGet')) ?? fileWriter(job);
  const isChecked = open.length > 0 && obstacle === undefined;
  const remarks = (cause: string | undefined, isLate = false): readonly Doubt[] =>
    reductions.flatMap(({ kind, name, waiver, reason, isAllowed, isSuspect }): readonly Doubt[] => {
      if (isAllowed) return [{ kind, name, waiver, reason }];
      if (cause === undefined) return [];
      return isSuspect || isLate
        ? [{ kind, name, waiver, reason: `${reason}, and ${cause}` }]
        : [{ kind, name, waiver: 'reduction', reason: `${reasonFor('reduction')}; ${cause}` }];
    });
  const unsearched = obstacle && `a model that uses ${describeFormula(obstacle)} is not searched without it`;
  if (!isChecked && limits.steps !== true)
    return {
      ...search,
      reductions: remarks(unsearched),
      ...(reductions.length === 0 && { unreduced: search }),
    };
  const states = open.some(({ isSuspect }) => isSuspect)
    ? Math.max(1e6, 10 * distinct)
    : Math.max(1e5, distinct / 10);
  const share = Math.min(1, (perState.successors * distinct) / generated);
  const budget =
    limits.steps === true ? Math.max(states, 20_000 + 50 * distinct) : Math.max(states * share, states / 100);
  const keeps = (waiver: string): boolean =>
    limits.steps !== true && reductions.some((one) => one.isAllowed && one.waiver === waiver);
  const heapBytes = (): number => heapOf(engine)?.bytes ?? 0;
  const earlierBytes = heapBytes();
  const second = await exploreEngine(
    {
      ...engine,
      view: keeps('hidden-variable') ? engine.view : undefined,
      representative: keeps('asymmetric-constant') ? engine.representative : undefined,
    },
    {
      ...limits,
      limit: Math.min(limits.limit ?? Infinity, Math.ceil(budget)),
      memory: Math.min(
        limits.memory ?? Infinity,
        Math.max(minBytes, perState.bytes * Math.max(states, budget)),
      ),
      valueBytes: () => heapBytes() - earlierBytes,
      ...(!isChecked && { check: { invariants: false, properties: false, deadlock: false } }),
    },
  );
  const { ending, graph, left, memoryLimit, witnessed } = second;
  if (isChecked && 'path' in ending && !isOwnLimit(ending, search))
    return { ...search, ending, reductions: [], hiddenBy: open.map(({ section }) => section).join(' and ') };
  // TLCSet("exit", TRUE) leaves the graph incomplete.
  const isComplete = ending.type === 'complete' && left === undefined;
  const cause = `the search without it ${ending.type === 'cancelled' ? 'was stopped' : 'ended'} after ${thousands(second.distinct)} states`;
  return {
    ...search,
    ...(isComplete && !reductions.some(({ waiver }) => keeps(waiver)) && { unreduced: second }),
    ...(isComplete && graph && { graph }),
    ...(isComplete && witnessed && { witnessed }),
    ...(limits.steps === true && memoryLimit && { memoryLimit }),
    // No pass may rest on the clock.
    reductions: remarks(unsearched ?? (isComplete ? undefined : cause), ending.type === 'cancelled'),
  };
}

import type { CompiledModel, EngineExploration } from '@synod/compiler';
import type { Conjunct } from '@synod/conformance';
import type { Alias, PathStep } from './counterexample.js';
import type { Liveness, ToldEnding } from './liveness.js';
import type { Opened } from './open-module.js';
import type { Judged } from './postcondition.js';
import type { Unmatched } from './unmatched-line.js';

/** Whether something can still happen from each state: `--always-possible`. */
export interface Possible {
  /** The definition that is to be TRUE, or a set with elements. */
  readonly name: string;
  /** The actions that the way there must do without. */
  readonly without: readonly string[];
  readonly verdict: 'holds' | 'false' | 'could not tell';
  readonly why?: string;
  /** How many states have no way there, and the shortest way to the first of them. */
  readonly deadEnds: number;
  readonly path: readonly PathStep[];
}

/** An exploration that has ended, and all that is told of it. */
export interface Explored {
  readonly opened: Opened;
  readonly model: CompiledModel;
  readonly found: Omit<EngineExploration, 'ending'> & { readonly ending: ToldEnding };
  readonly check: Checked;
  /** Whether states without a step were looked for. */
  readonly deadlock: boolean;
  /** By SYMMETRY or otherwise, states stand for others, so that the figures are not those of the model as it is. */
  readonly symmetry: string | undefined;
  readonly seconds: number;
  /** The most memory that the process had, in bytes. */
  readonly memory: number;
  /** Whether somebody wanted it to end. */
  readonly interrupted: boolean;
  readonly timeout: number | undefined;
  /** Those of the cfg file, unless nothing was to be checked. */
  readonly postconditions: readonly Judged[];
  /** The definition that was looked for: `--until`. Nothing else was. */
  readonly until?: string | undefined;
  /** With `--simulate`: how many random walks there were, and the seed that repeats them. */
  readonly walked?: { readonly walks: number; readonly seed: number } | undefined;
  /** Where `--always-possible` asks for it. */
  readonly possible?: Possible | undefined;
  /** Where properties speak of whole behaviours. */
  readonly liveness?: Liveness | undefined;
}

/** The way to what is wrong, and why it is wrong. */
export interface Explanation {
  readonly steps: readonly PathStep[];
  readonly aliases: readonly Alias[] | undefined;
  readonly conjuncts: readonly Conjunct[];
  /** Where a log that the specification reads is not matched. */
  readonly unmatched?: Unmatched | undefined;
  /** The step that closes a loop. */
  readonly closing?: string | undefined;
}

/** A thing that the cfg file asks for and nobody could tell. */
export interface Unchecked {
  readonly type: 'property' | 'postcondition';
  readonly name: string;
  readonly why: string;
}

export function uncheckedOf({ liveness, postconditions }: Explored): readonly Unchecked[] {
  return [
    ...(liveness?.unchecked ?? []).map((one): Unchecked => ({ type: 'property', ...one })),
    ...postconditions.flatMap(({ name, why }): readonly Unchecked[] =>
      why === undefined ? [] : [{ type: 'postcondition', name, why }],
    ),
  ];
}

/** Whether a module has no variables, and so no states: its assumptions are all that is checked. */
export function isOfAssumptions({ lowered }: Explored['model']): boolean {
  return lowered.variables.length === 0;
}

/** Likely mistakes, in the text or as met in some state. */
export function warningsOf({ model, found, liveness }: Explored): readonly string[] {
  const isEmpty = found.ending.type === 'complete' && found.generated === 0 && !isOfAssumptions(model);
  return [
    ...(isEmpty ? ['there is no initial state, so that nothing was checked'] : []),
    ...model.warnings,
    ...(found.warnings ?? []),
    ...(liveness?.isCut === true
      ? ['what properties say of whole behaviours was checked within the constraints only']
      : []),
  ];
}

/** The message of the Assert that is false, if that ended the exploration. */
export function failedAssertion({ found: { ending } }: Explored): string | undefined {
  return ending.type === 'error' ? ending.assertion : undefined;
}

/** The POSTCONDITION that is false, if there is one. */
export function falsePostcondition({ postconditions }: Explored): Judged | undefined {
  return postconditions.find(({ verdict }) => verdict === 'false');
}

/** Describes figures that differ from those in models.json; undefined if they are equal or none are known. */
export function otherFigures({ opened: { expected }, found, symmetry }: Explored): string | undefined {
  if (expected === undefined || symmetry !== undefined || found.ending.type !== 'complete') return undefined;
  const { distinct, generated, depth } = expected;
  if (found.distinct === distinct && found.generated === generated && found.depth === depth) return undefined;
  return `specs/models.json says ${distinct} states, ${generated} generated and depth ${depth}, found are ${found.distinct}, ${found.generated} and ${found.depth}`;
}

/** 0: all that was checked holds, or what was looked for is there; 1: something does not; 2: could not tell; 130: somebody ended it. */
export function exitCodeOf(explored: Explored): 0 | 1 | 2 | 130 {
  if (explored.interrupted && explored.found.ending.type === 'cancelled') return 130;
  switch (explored.found.ending.type) {
    case 'complete':
      if (explored.until !== undefined) return (explored.found.left ?? 0) === 0 ? 1 : 2;
      if (falsePostcondition(explored) !== undefined || explored.possible?.verdict === 'false') return 1;
      if (explored.possible?.verdict === 'could not tell') return 2;
      return otherFigures(explored) === undefined && uncheckedOf(explored).length === 0 ? 0 : 2;
    case 'reached':
      return 0;
    case 'walked':
      return explored.until === undefined ? 0 : 2;
    case 'invariant':
    case 'property':
    case 'deadlock':
    case 'assumption':
      return 1;
    case 'error':
      return failedAssertion(explored) === undefined ? 2 : 1;
    case 'limit':
    case 'memory':
    case 'cancelled':
      return 2;
  }
}

export interface ExploreOptions {
  readonly config?: string;
  readonly library?: readonly string[];
  readonly check: Checked;
  /** Changes nothing: there is one way to hold states. */
  readonly tier?: 'packed' | 'values';
  readonly workers?: number;
  /** False with `--no-memo`. */
  readonly memo?: boolean;
  readonly symmetry?: boolean;
  readonly limit?: number;
  readonly timeout?: number;
  readonly alwaysPossible?: string;
  readonly without?: readonly string[];
  readonly unfair?: boolean;
  readonly until?: string;
  readonly simulate?: boolean;
  readonly seed?: number;
  readonly walks?: number;
  readonly depth?: number;
  readonly json?: boolean;
  /** Where a page with the result is written. */
  readonly html?: string;
  readonly color: boolean;
}

/**
 * The checks to make while exploring. Deadlock is checked too if the cfg file asks for it and there is any
 * other check.
 */
export interface Checked {
  readonly invariants: boolean;
  readonly refinement: boolean;
}

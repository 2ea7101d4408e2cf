import type { Conjunct } from '../explain/explainers.js';
import { contains } from '../ir/analysis.js';
import type { Formula } from '../ir/formula.js';
import { splitProperty } from '../lower/specification.js';
import type { Scope } from '../resolve/scope.js';
import { type AbstractStep, stepFinder } from './abstract-step.js';
import type { Change } from './changes.js';
import { either, entersInstance, LevelFinder, type StepObligation } from './levels.js';
import type { Inputs, Queries } from './queries.js';

/** Why a step or an initial state has no counterpart in an abstract specification. */
export interface Failure {
  readonly summary: { readonly action: string; readonly hasEffect: boolean; readonly message: string };
  /** The false conjuncts of the abstract action, followed by their causes. */
  readonly conjuncts: readonly Conjunct[];
}

/** @param claim a property, or the next-state relation or initial predicate of an abstract specification */
export function failureOf(claim: Formula, scope: Scope, queries: Queries, at: Inputs): Failure | undefined {
  const obligations = obligationsOf(claim, scope, queries, at.next !== undefined);
  const violated = obligations.find(({ allows }) => queries.compile(allows).value(at) === false);
  const step = violated && stepFinder(violated, queries)(at);
  return step?.holds === false ? describe(step, at.next !== undefined) : undefined;
}

const whole = (action: Formula): StepObligation => ({ action, allows: action });

function obligationsOf(body: Formula, scope: Scope, queries: Queries, isStep: boolean): StepObligation[] {
  if (!queries.lowering.facts.isTemporal(body)) return [whole(body)];
  const { initial, steps } = splitProperty({ name: '', body }, queries.lowering);
  // A specification needs no INSTANCE, but a plain action property is not a refinement.
  if (steps.length === 0 || (initial.length === 0 && !contains(body, entersInstance))) return [];
  if (!isStep) return initial.map(whole);
  const finder = new LevelFinder(queries, scope);
  finder.addProperty('', body);
  return [
    ...finder.finish().flatMap((level) => (level.properties.size > 0 ? level.steps : [])),
    ...steps.map(({ action, unchanged }) => ({ action, unchanged, allows: either([unchanged, action]) })),
  ];
}

function describe({ label, conditions, ties = [], changes }: AbstractStep, isStep: boolean): Failure {
  const hasEffect = isStep && conditions.every(({ isGuard }) => isGuard);
  const relation = hasEffect ? 'has the effect of' : 'is closest to the abstract action';
  const subject = isStep ? `this step ${relation} ${label}` : 'this must be an abstract initial state';
  const others = ties.length > 0 ? ` (other candidates: ${ties.slice(0, 3).join(', ')})` : '';
  const message = changes
    ? `no abstract action allows a step that changes ${changesText(changes)}; the closest is ${label}`
    : `${subject}, but \`${conditions[0]?.text ?? label}\` is false${isStep ? others : ''}`;
  const causes = conditions.flatMap(({ explanation }) => explanation.because);
  const conjuncts = [...conditions.map(({ explanation }) => ({ ...explanation, because: [] })), ...causes];
  return { summary: { action: label, hasEffect, message }, conjuncts };
}

function changesText(changes: readonly Change[]): string {
  const more = changes.length > 4 ? [`${changes.length - 4} more`] : [];
  return [...changes.slice(0, 4).map(changeText), ...more].join(', and ');
}

function changeText({ variable, at, from, to }: Change): string {
  const values = from.length + to.length > 200 ? '' : ` from ${from} to ${to}`;
  return `${variable}${at === undefined ? '' : `[${at}]`}${values}`;
}

import { changesText, conjunctText, stateText } from '@synod/conformance/text';
import { thousands } from '@synod/tla';
import { type Colours, colours } from '../../terminal/terminal.js';
import { type Alias, labelledLoop, type NamedState } from './counterexample.js';
import { type Explanation, type Explored, falsePostcondition, type Possible } from './explore-result.js';
import type { LivenessEnding, ToldEnding, UnfairLoop } from './liveness.js';
import type { Unmatched } from './unmatched-line.js';

/** All that is told before the figures of an exploration, and after them. @param told what is wrong, if anything is */
export function detailsText(
  explored: Explored,
  told: Explanation | undefined,
  color: boolean,
): { readonly before: string; readonly after: string } {
  const paint = colours(color);
  const { liveness, possible } = explored;
  const after = [
    ...(liveness?.unfair ?? []).map((loop) => unfairText(explored, loop, paint)),
    ...(possible === undefined ? [] : [possibleText(possible, paint)]),
  ];
  return {
    before: told === undefined ? '' : `${counterexampleText(explored, told, paint)}\n\n`,
    after: after.map((text) => `\n\n${text}`).join(''),
  };
}

/** Describes a violation and the shortest way there. Of each state, only the changes are shown. */
function counterexampleText(
  explored: Explored,
  { steps, aliases, conjuncts, closing, unmatched }: Explanation,
  paint: Colours,
): string {
  const { ending } = explored.found;
  const postcondition = falsePostcondition(explored);
  return [
    paint.bold(postcondition ? `POSTCONDITION ${postcondition.name} is false` : headline(ending)),
    ...steps.flatMap(({ label, state }, index) => {
      const alias = aliases?.[index];
      return alias === undefined
        ? stepText(index, label, state, steps[index - 1]?.state)
        : aliasText(index, label, alias);
    }),
    ...(unmatched === undefined ? [] : unmatchedText(unmatched)),
    ...('reasons' in ending ? loopText(ending, closing, paint) : []),
    ...conjuncts.map((conjunct) => `  ${paint.bold('false:')} ${conjunctText(conjunct)}`),
  ].join('\n');
}

function unmatchedText({ log, line, lines, event }: Unmatched): readonly string[] {
  return [
    `the log is matched up to line ${line - 1} of ${lines}: no step takes ${log}[${line}]`,
    `    ${event}`,
  ];
}

function headline(ending: ToldEnding): string {
  switch (ending.type) {
    case 'invariant':
      return `the invariant ${ending.name} does not hold in the last of these states`;
    case 'property':
      return {
        initial: `the property ${ending.name} does not allow this initial state`,
        always: `the property ${ending.name} does not hold in the last of these states`,
        step: `the property ${ending.name} does not allow the last of these steps`,
        behaviour: `the property ${ending.name} does not hold if things go on like this for ever`,
      }[ending.part];
    case 'reached':
      return `${ending.name} is TRUE in the last of these states`;
    case 'deadlock':
      return 'the last of these states has no next one: deadlock';
    case 'error':
      if (ending.assertion === undefined) {
        if (ending.assumption !== undefined) return `ASSUME ${ending.assumption} cannot be evaluated`;
        if (ending.path.length === 0) return 'the initial states cannot be computed';
        return 'the last of these states, or a step from it, cannot be evaluated';
      }
      return `an assertion fails${ending.path.length === 0 ? '' : ' in the last of these states, or in a step from it'}: ${ending.assertion}`;
    case 'assumption':
      return `ASSUME ${ending.name} is false`;
    case 'complete':
    case 'limit':
    case 'memory':
    case 'cancelled':
    case 'walked':
      return 'nothing is wrong';
  }
}

/** How a behaviour goes on for ever after the states that are told, and what never happens then. */
function loopText(
  { backTo, reasons }: LivenessEnding,
  closing: string | undefined,
  paint: Colours,
): readonly string[] {
  return [
    backTo === undefined
      ? '  and stays there for ever'
      : `  and back to state ${backTo + 1}${closing === undefined ? '' : ` by ${closing}`}`,
    ...reasons.map((reason) => `  ${paint.bold('because')} ${reason}`),
  ];
}

/** A step of a path: its label, and what it changes. */
function stepText(
  index: number,
  label: string | undefined,
  state: NamedState,
  before: NamedState | undefined,
): readonly string[] {
  if (before === undefined) return ['  1. in the initial state', ...stateText(state)];
  return [`  ${index + 1}. ${label ?? 'a step'}`, ...changesText(before, state)];
}

/** With ALIAS, each state is shown whole, as TLC shows it. */
function aliasText(index: number, label: string | undefined, { shown, error }: Alias): readonly string[] {
  return [
    `  ${index + 1}. ${index === 0 ? 'in the initial state' : (label ?? 'a step')}`,
    ...stateText(shown),
    ...(error === undefined ? [] : [`    ALIAS cannot be evaluated here: ${error}`]),
  ];
}

/** A loop that fairness rules out, for people. */
function unfairText(explored: Explored, loop: UnfairLoop, paint: Colours): string {
  const { steps, closing } = labelledLoop(explored.opened, explored.model, loop);
  return [
    paint.bold(`${loop.name} holds because of fairness: without it, things could go on like this for ever`),
    ...steps.flatMap(({ label, state }, index) => stepText(index, label, state, steps[index - 1]?.state)),
    ...loopText(loop, closing, paint),
    ...loop.unfair.map((condition) => `  ${paint.bold('unfair:')} ${condition} rules it out`),
    ...loop.alsoNeeded.map((condition) => `  ${paint.bold('needed, too:')} ${condition}`),
  ].join('\n');
}

/** Whether something can still happen from each state. */
function possibleText({ name, without, verdict, why, deadEnds, path }: Possible, paint: Colours): string {
  const way = without.length === 0 ? '' : ` without ${without.join(' or ')}`;
  if (verdict === 'holds') return `always possible: from each state, steps${way} lead to ${name}`;
  if (verdict === 'could not tell') return `always possible: could not tell whether ${name} is: ${why}`;
  const others = deadEnds === 1 ? '' : ` The same is true of ${thousands(deadEnds - 1)} other states.`;
  return [
    paint.bold(`${name} can become impossible: no steps${way} lead to it from the last of these states`),
    ...path.flatMap(({ label, state }, index) => stepText(index, label, state, path[index - 1]?.state)),
    `  ${paint.bold('out of reach:')} ${name}.${others}`,
  ].join('\n');
}

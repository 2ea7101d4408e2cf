import { changesText, conjunctText, stateText } from '@synod/conformance/text';
import type {
  AlwaysPossibleResult,
  Loop,
  Trace,
  TraceStep,
  UnfairLoop,
  UnmatchedLine,
} from '@synod/explorer';
import { thousands } from '@synod/tla';
import { type Colours, colours } from '../../terminal/display.js';
import { mainTrace, type Report } from './report.js';

/** Puts the counterexample before the summary, and the results of `--unfair` and `--always-possible` after it. */
export function withTraces(report: Report, summary: string): string {
  const paint = colours(report.flags.color);
  const { unfairLoops, alwaysPossible } = report.result;
  const trace = mainTrace(report.result);
  const sections = [
    ...(trace === undefined ? [] : [[paint.bold(headline(report)), ...traceLines(trace, paint)]]),
    [summary],
    ...unfairLoops.map((loop) => unfairLoopLines(loop, paint)),
    ...(alwaysPossible === undefined ? [] : [alwaysPossibleLines(alwaysPossible, paint)]),
  ];
  return sections.map((lines) => lines.join('\n')).join('\n\n');
}

function headline({ result, search: { ending }, flags }: Report): string {
  if (result.verdict === 'holds') return `${flags.until} is TRUE in the last of these states`;
  if (result.verdict === 'inconclusive') {
    if (ending.type === 'error' && ending.assumption !== undefined)
      return `ASSUME ${ending.assumption} cannot be evaluated`;
    if (result.errorTrace?.steps.length === 0) return 'the initial states cannot be computed';
    return 'the last of these states, or a step from it, cannot be evaluated';
  }
  const { violation, counterexample } = result;
  const { name } = violation;
  switch (violation.kind) {
    case 'invariant':
      return `the invariant ${name} does not hold in the last of these states`;
    case 'property':
      return {
        initial: `the property ${name} does not allow this initial state`,
        always: `the property ${name} does not hold in the last of these states`,
        step: `the property ${name} does not allow the last of these steps`,
      }[violation.part];
    case 'liveness':
      return `the property ${name} does not hold if things go on like this for ever`;
    case 'deadlock':
      return 'the last of these states has no next one: deadlock';
    case 'assertion':
      return `an assertion fails${counterexample.steps.length === 0 ? '' : ' in the last of these states, or in a step from it'}: ${violation.message}`;
    case 'assumption':
      return `ASSUME ${name} is false`;
    case 'postcondition':
      return `POSTCONDITION ${name} is false`;
    case 'dead-end':
    case 'unreachable':
      throw new Error(`a violation of kind ${violation.kind} has no main trace`);
  }
}

function traceLines({ steps, unmatched, loop, falseConditions }: Trace, paint: Colours): readonly string[] {
  return [
    ...steps.flatMap((step, index) => [
      `  ${index + 1}. ${index === 0 ? 'in the initial state' : (step.action ?? 'a step')}`,
      ...stateLines(step, steps[index - 1]),
    ]),
    ...(unmatched === undefined ? [] : unmatchedLines(unmatched)),
    ...(loop === undefined ? [] : loopLines(loop, paint)),
    ...falseConditions.map((condition) => `  ${paint.bold('false:')} ${conjunctText(condition)}`),
  ];
}

/** Shows only the changed variables. With ALIAS, it shows the whole state, as TLC does. */
function stateLines({ state, alias }: TraceStep, previous: TraceStep | undefined): readonly string[] {
  if (alias === undefined)
    return previous === undefined ? stateText(state) : changesText(previous.state, state);
  const error = alias.error === undefined ? [] : [`    ALIAS cannot be evaluated here: ${alias.error}`];
  return [...stateText(alias.state), ...error];
}

function unmatchedLines({ log, line, lines, event }: UnmatchedLine): readonly string[] {
  return [
    `the log is matched up to line ${line - 1} of ${lines}: no step takes ${log}[${line}]`,
    `    ${event}`,
  ];
}

function loopLines({ start, stuttering, action, reasons }: Loop, paint: Colours): readonly string[] {
  return [
    stuttering
      ? '  and stays there for ever'
      : `  and back to state ${start + 1}${action === undefined ? '' : ` by ${action}`}`,
    ...reasons.map((reason) => `  ${paint.bold('because')} ${reason}`),
  ];
}

function unfairLoopLines(
  { name, trace, excludedBy, alsoNeeded }: UnfairLoop,
  paint: Colours,
): readonly string[] {
  return [
    paint.bold(`${name} holds because of fairness: without it, things could go on like this for ever`),
    ...traceLines(trace, paint),
    ...excludedBy.map((condition) => `  ${paint.bold('unfair:')} ${condition} rules it out`),
    ...alsoNeeded.map((condition) => `  ${paint.bold('needed, too:')} ${condition}`),
  ];
}

function alwaysPossibleLines(result: AlwaysPossibleResult, paint: Colours): readonly string[] {
  const { name, without, verdict, reason, deadEnds, counterexample } = result;
  const excluding = without.length === 0 ? '' : ` without ${without.join(' or ')}`;
  if (verdict === 'holds') return [`always possible: from each state, steps${excluding} lead to ${name}`];
  if (counterexample === undefined) return [`always possible: could not tell whether ${name} is: ${reason}`];
  const others = deadEnds === 1 ? '' : ` The same is true of ${thousands(deadEnds - 1)} other states.`;
  return [
    paint.bold(
      `${name} can become impossible: no steps${excluding} lead to it from the last of these states`,
    ),
    ...traceLines(counterexample, paint),
    `  ${paint.bold('out of reach:')} ${name}.${others}`,
  ];
}

import { falsePremises } from '@synod/compiler/internal';
import { changesText, conjunctText, stateText } from '@synod/conformance/text/internal';
import type {
  AlwaysPossibleResult,
  Loop,
  Trace,
  TraceStep,
  UnfairLoop,
  UnmatchedLine,
} from '@synod/explorer';
import { counted, thousands } from '@synod/tla/internal';
import { type Colours, colours } from '../../terminal/display.js';
import { mainTrace, perViolation, type Report } from './report.js';

/** Puts the counterexamples before the summary, and the results of `--unfair` and `--always-possible` after it. */
export function withTraces(report: Report, summary: string): string {
  const style = colours(report.flags.color);
  const { unfairLoops, alwaysPossible } = report.result;
  const sections = [
    ...perViolation(report).flatMap((single) => {
      const trace = mainTrace(single.result);
      return trace === undefined ? [] : [[style.bold(headline(single)), ...traceLines(trace, style)]];
    }),
    [summary],
    ...unfairLoops.map((loop) => unfairLoopLines(loop, style)),
    ...(alwaysPossible === undefined ? [] : [alwaysPossibleLines(alwaysPossible, style)]),
  ];
  return sections.map((lines) => lines.join('\n')).join('\n\n');
}

function headline({ result, search: { outcome }, source, flags }: Report): string {
  if (result.verdict === 'holds') return `${flags.until} is TRUE in the last state of this behaviour`;
  if (result.verdict === 'inconclusive') {
    if (outcome.type === 'error' && outcome.assumption !== undefined)
      return `ASSUME ${outcome.assumption} cannot be evaluated`;
    if (result.errorTrace?.steps.length === 0) return 'the initial states cannot be computed';
    return 'evaluation failed in the last state of this behaviour, or in a step from it';
  }
  const { violation, counterexample } = result;
  const { name } = violation;
  switch (violation.kind) {
    case 'invariant':
      return `invariant ${name} is violated in the last state of this behaviour`;
    case 'property':
      return {
        initial: `property ${name} is violated by this initial state`,
        always: `property ${name} is violated in the last state of this behaviour`,
        step: `property ${name} is violated by the last step of this behaviour`,
      }[violation.part];
    case 'liveness':
      return `property ${name} is violated${counterexample.prefix === undefined ? ' by this infinite behaviour' : ': no behaviour matches more records than this one'}`;
    case 'deadlock':
      return 'deadlock: the last state of this behaviour has no successor';
    case 'assertion':
      return `assertion failed${counterexample.steps.length === 0 ? '' : ' in the last state of this behaviour, or in a step from it'}: ${violation.message}`;
    case 'assumption': {
      const premises = falsePremises(source.modules, source.root, source.config);
      const advice = premises.find((other) => other.name === name)?.advice;
      return `${name?.includes(' ') ? '' : 'ASSUME '}${name} is false${advice ? `: ${advice}` : ''}`;
    }
    case 'postcondition':
      return `POSTCONDITION ${name} is false`;
    case 'unmatched':
      return `no step matches the record ${name}: no behaviour matches more records than this one`;
    case 'dead-end':
    case 'unreachable':
      throw new Error(`a violation of kind ${violation.kind} has no main trace`);
  }
}

/** A log file already lists the earlier steps of a trace specification, and there can be millions. */
const maxLogSteps = 5;

function traceLines(trace: Trace, style: Colours): readonly string[] {
  const { prefix, loop, unmatched, lastMatched } = trace;
  const steps = prefix ?? trace.steps;
  const record = unmatched ?? lastMatched;
  const omitted =
    record === undefined || record.file?.endsWith('.tla') === true
      ? 0
      : Math.max(steps.length - maxLogSteps, 0);
  return [
    ...(omitted === 0 ? [] : [`  … ${counted(omitted, 'earlier state')}, which --json includes`]),
    ...steps
      .slice(omitted)
      .flatMap((step, index, shown) => [
        `  ${omitted + index + 1}. ${omitted + index === 0 ? 'initial state' : (step.action ?? 'unnamed action')}`,
        ...stateLines(step, shown[index - 1]),
      ]),
    ...(loop === undefined || prefix !== undefined ? [] : loopLines(loop, style)),
    ...causeLines(trace, style),
  ];
}

/** The records and the conditions at which a trace fails. */
export function causeLines(trace: Trace, style: Colours = colours(false)): readonly string[] {
  const { unmatched, lastMatched, nextRecords = [], alsoUnmatched = [] } = trace;
  const falseLines = ({ falseConditions }: Pick<Trace, 'falseConditions'>): readonly string[] =>
    falseConditions.map((condition) => `  ${style.bold('false:')} ${conjunctText(condition)}`);
  return [
    ...(unmatched === undefined ? [] : unmatchedLines(unmatched)),
    ...(lastMatched === undefined ? [] : recordLines('the last matched record is', lastMatched)),
    ...nextRecords.flatMap((record) => recordLines('the next record is', record)),
    ...(trace.abstractStep === undefined ? [] : [`  ${style.bold(trace.abstractStep.message)}`]),
    ...falseLines(trace),
    ...deadlockLines(trace, style),
    ...alsoUnmatched.flatMap((other) => [
      ...recordLines('nor does a step match', other),
      ...falseLines(other),
    ]),
  ];
}

function deadlockLines({ disabledActions, omittedActions = 0 }: Trace, style: Colours): readonly string[] {
  if (disabledActions === undefined) return [];
  return [
    ...disabledActions.flatMap(({ name, falseConditions }) =>
      falseConditions.length === 0
        ? [`  ${name} is disabled`]
        : falseConditions.map((guard) => `  ${style.bold(`false in ${name}:`)} ${conjunctText(guard)}`),
    ),
    ...(omittedActions === 0 ? [] : [`  … and ${counted(omittedActions, 'more action')}`]),
    '  If the model may stop here, pass --no-deadlock, or add CHECK_DEADLOCK FALSE to the cfg file.',
  ];
}

/** Shows only the changed variables. With ALIAS, it shows the whole state, as TLC does. */
function stateLines({ state, alias }: TraceStep, previous: TraceStep | undefined): readonly string[] {
  if (alias === undefined)
    return previous === undefined ? stateText(state) : changesText(previous.state, state);
  const error =
    alias.error === undefined ? [] : [`    ALIAS cannot be evaluated in this state: ${alias.error}`];
  return [...stateText(alias.state), ...error];
}

function unmatchedLines(record: UnmatchedLine): readonly string[] {
  const { file, line, lines, index = line } = record;
  const unit = file !== undefined && index === line ? 'line' : 'record';
  return recordLines(`the trace matches up to ${unit} ${index - 1} of ${lines}: no step matches`, record);
}

function recordLines(intro: string, { log, index, file, line, event }: UnmatchedLine): readonly string[] {
  return [`${intro} ${log}[${index}]${file === undefined ? '' : ` at ${file}:${line}`}`, `    ${event}`];
}

function loopLines({ start, stuttering, action, reasons }: Loop, style: Colours): readonly string[] {
  return [
    stuttering
      ? '  stuttering forever'
      : `  back to state ${start + 1}${action === undefined ? '' : ` via ${action}`}`,
    ...reasons.map((reason) => `  ${style.bold('because')} ${reason}`),
  ];
}

function unfairLoopLines(
  { name, trace, excludedBy, alsoNeeded }: UnfairLoop,
  style: Colours,
): readonly string[] {
  return [
    style.bold(`${name} holds only under fairness: this infinite behaviour would otherwise violate it`),
    ...traceLines(trace, style),
    ...excludedBy.map((condition) => `  ${style.bold('excluded by:')} ${condition}`),
    ...alsoNeeded.map((condition) => `  ${style.bold('also required:')} ${condition}`),
  ];
}

function alwaysPossibleLines(result: AlwaysPossibleResult, style: Colours): readonly string[] {
  const { name, without, verdict, reason, deadEnds, counterexample } = result;
  const excluding = without.length === 0 ? '' : ` without ${without.join(' or ')}`;
  if (verdict === 'holds') return [`always possible: ${name} is reachable from every state${excluding}`];
  if (counterexample === undefined) return [`always possible: inconclusive for ${name}: ${reason}`];
  const othersNote =
    deadEnds === 1
      ? ''
      : ` It is also unreachable from ${thousands(deadEnds - 1)} other ${deadEnds === 2 ? 'state' : 'states'}.`;
  return [
    style.bold(
      `${name} can become unreachable: no path${excluding} leads to it from the last state of this behaviour`,
    ),
    ...traceLines(counterexample, style),
    `  ${style.bold('unreachable:')} ${name}.${othersNote}`,
  ];
}

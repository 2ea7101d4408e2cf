import type { Check } from '@synod/explorer';
import { thousands } from '@synod/tla';
import { alternatives } from './alternatives.js';
import {
  countMismatch,
  evaluatedChecks,
  isUnreachable,
  namesBySection,
  type Report,
  undecidedChecks,
} from './report.js';

/** Below this many states, fixed overhead dominates the memory per state. */
const minStatesForSize = 10_000;

/** The outcome and the statistics of a check, one per line. */
export function summaryText(report: Report): string {
  const { result, search, flags, peakBytes } = report;
  const { states, generated, depth, walks, workers, stateBytes, durationMs } = result.stats;
  const seconds = durationMs / 1000;
  const generatedText = generated === undefined ? 'generated not known' : `${thousands(generated)} generated`;
  const size = states < minStatesForSize ? '' : `${Math.round(stateBytes / states)} bytes a state, `;
  const rate = seconds === 0 ? 0 : Math.round(states / seconds);
  const skipped =
    flags.until === undefined ? result.unchecked.filter(({ status }) => status === 'skipped') : [];
  const rows: readonly (readonly [string, string])[] = [
    walks === undefined
      ? ['states', `${thousands(states)}, ${generatedText}, depth ${depth}`]
      : [
          'walks',
          `${thousands(walks)}, the longest of ${depth} states; --seed ${flags.seed ?? 0} repeats them`,
        ],
    ...(search.uncounted ?? []).map((reason) => ['unknown', `generated states: ${reason}`] as const),
    [walks === undefined ? 'checked' : 'judged', checkedText(evaluatedChecks(report))],
    ...sectionTexts(skipped).map((text) => ['skipped', `${text} (--check)`] as const),
    ['time', `${seconds.toFixed(seconds < 10 ? 2 : 1)} s, ${thousands(rate)} states a second`],
    ['engine', workers === 1 ? 'one thread' : `${workers} threads`],
    ['memory', `${size}${thousands(Math.round(peakBytes / 1e6))} MB in all`],
    ...result.ignored.map((text) => ['ignored', text] as const),
    ...result.warnings.map((text) => ['warning', text] as const),
  ];
  const suggestions = alternatives(report).flatMap(({ command, does }) => [`  ${command}`, `    ${does}`]);
  return [
    outcomeLine(report),
    ...rows.map(([label, text]) => `  ${label.padEnd(9)}${text}`),
    ...undecidedChecks(result).map(({ kind, name, reason }) => `not checked: ${kind} ${name}: ${reason}`),
    ...(suggestions.length === 0 ? [] : ['what else can be done:', ...suggestions]),
  ].join('\n');
}

/** The first line of the summary. */
export function outcomeLine(report: Report): string {
  const { model, symmetry } = report.result;
  return `${symmetry === undefined ? model : `${model} with ${symmetry}`}: ${outcomeText(report)}`;
}

function outcomeText(report: Report): string {
  const { result, flags } = report;
  const { until } = flags;
  if (isUnreachable(report)) return `${until} is TRUE in no state: all were explored`;
  if (result.verdict === 'violated') {
    const { kind, name } = result.violation;
    return kind === 'dead-end' ? `${name} can become impossible` : 'does not hold';
  }
  if (result.witness !== undefined) return `found a state where ${until} is TRUE`;
  if (result.reason === 'max-states') return 'could not tell: there are more states than --limit';
  if (result.reason === 'memory') return 'could not tell: there is no memory for more states';
  if (result.reason === 'aborted') return 'could not tell: interrupted';
  if (result.reason === 'timeout') return `could not tell: not done after ${flags.timeout} seconds`;
  if (result.reason === 'error') return 'could not tell: a rule of TLA+ is broken';
  if (flags.simulate === true)
    return until === undefined
      ? 'met nothing wrong on random walks; the model was not checked'
      : `could not tell: ${until} is TRUE in no state of these random walks`;
  if (until !== undefined)
    return `could not tell: TLCSet("exit", TRUE) ended the search before ${until} was TRUE`;
  return noViolationText(report);
}

/** For a search that ran to its end. */
function noViolationText(report: Report): string {
  const { result, search } = report;
  const { alwaysPossible } = result;
  if (alwaysPossible?.verdict === 'inconclusive')
    return `could not tell whether ${alwaysPossible.name} is always possible: ${alwaysPossible.reason}`;
  if (!search.hasVariables) return 'all assumptions hold; there are no variables';
  const undecided = undecidedChecks(result).map(({ kind, name }) => `${kind} ${name}`);
  const text =
    undecided.length === 0
      ? 'nothing wrong'
      : `nothing wrong in what was checked; not checked: ${undecided.join(', ')}`;
  if (search.left !== undefined) return `ended by TLCSet("exit", TRUE), ${text}`;
  return countMismatch(report) ?? `all states explored, ${text}`;
}

function checkedText(checks: readonly Check[]): string {
  const deadlock = checks.some(({ kind }) => kind === 'deadlock') ? ['deadlock'] : [];
  return [...sectionTexts(checks), ...deadlock].join('; ') || 'nothing';
}

function sectionTexts(checks: readonly Check[]): readonly string[] {
  return Object.entries(namesBySection(checks)).flatMap(([section, names]) =>
    names.length === 0 ? [] : [`${section} ${names.join(', ')}`],
  );
}

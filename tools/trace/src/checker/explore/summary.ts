import { type Check, describeCheck, uncheckedLines } from '@synod/checklist/internal';
import { describeMemoryLimit, otherWarnings } from '@synod/explorer/internal';
import { thousands } from '@synod/tla/internal';
import { alternatives } from './alternatives.js';
import { countMismatch, isSampled, mainTrace, namesBySection, type Report } from './report.js';
import { TlcFailure } from './tlc/failure.js';

/** Below this many states, fixed overhead dominates the memory per state. */
const minStatesForBytesPerState = 1_000_000;

/** The outcome and the statistics of a check, one per line. */
export function summaryText(report: Report): string {
  const { conclusion, result, search, flags, peakBytes } = report;
  const { states, generated, depth, walks, records, workers, durationMs } = result.stats;
  const seconds = durationMs / 1000;
  const generatedText =
    generated === undefined ? 'generated count unknown' : `${thousands(generated)} generated`;
  const size =
    states < minStatesForBytesPerState || isSampled(result)
      ? ''
      : `${Math.round(peakBytes / states)} bytes per state, `;
  const rate = seconds === 0 ? 0 : Math.round(states / seconds);
  const skipped =
    flags.until === undefined ? result.unchecked.filter(({ status }) => status === 'skipped') : [];
  const rows: readonly (readonly [string, string])[] = [
    walks === undefined || !isSampled(result)
      ? [
          'states',
          `${thousands(states)} distinct, ${generatedText}, ${flags.depthFirst === true ? 'longest path' : 'depth'} ${depth}`,
        ]
      : ['walks', `${thousands(walks)}, longest ${depth} states; reproduce with ${reproduction(report)}`],
    ...stepRows(report),
    ...(flags.depthFirst === true ? [['order', orderText(report)] as const] : []),
    ...(search.uncounted ?? []).map((reason) => ['unknown', `generated states: ${reason}`] as const),
    ...(records === undefined
      ? []
      : [['records', `${thousands(records.matched)} of ${thousands(records.total)} matched`] as const]),
    ...checkRows(report),
    ...partlyChecked(report).map((text) => ['partly', text] as const),
    ...sectionTexts(skipped).map((text) => ['skipped', `${text} (--check)`] as const),
    ['time', `${seconds.toFixed(seconds < 10 ? 2 : 1)} s, ${thousands(rate)} states/s`],
    [
      'engine',
      [
        search.externalEngine ?? [],
        search.usedLearnedDeltas === true ? 'learned deltas' : [],
        workers === 1 ? '1 thread' : `${workers} threads`,
      ]
        .flat()
        .join(', '),
    ],
    ...(search.externalEngine === undefined
      ? [['memory', `${size}${thousands(Math.round(peakBytes / 1e6))} MB total`] as const]
      : []),
    ...(result.memoryLimit ? [['limit', describeMemoryLimit(result.memoryLimit)] as const] : []),
    ...result.ignored.map((text) => ['ignored', text] as const),
    ...otherWarnings(report).map((text) => ['warning', text] as const),
  ];
  const suggestions = alternatives(report).flatMap(({ command, does: description }) => [
    `  ${command}`,
    `    ${description}`,
  ]);
  return [
    outcomeLine(report),
    ...rows.map(([label, text]) => `  ${label.padEnd(9)}${text}`),
    ...uncheckedLines(conclusion.unchecked),
    ...conditionLines(report),
    ...coverageLines(report),
    ...(suggestions.length === 0 ? [] : ['alternatives:', ...suggestions]),
  ].join('\n');
}

/** The flags that repeat the walks: of the thread that found something, or else of all threads. */
function reproduction({ result, search, flags }: Report): string {
  const { simulation, workers } = result.stats;
  if (simulation === undefined) return `--seed ${flags.seed ?? 0}`;
  const isFound = result.verdict === 'violated' || 'path' in search.outcome;
  const seeds = new Set((result.violations ?? [simulation]).map(({ seed }) => seed));
  return Array.from(seeds, (seed) => `--seed ${seed} --workers ${isFound ? 1 : workers}`).join(' and ');
}

function stepRows({ result, source: { config } }: Report): readonly (readonly [string, string])[] {
  const { stats } = result;
  if (stats.simulation === undefined) return [];
  const { steps, neverTaken, search, unguided } = stats.simulation;
  const isReduced = (config.view ?? config.symmetry ?? result.symmetry) !== undefined;
  if (search?.end === 'verdict')
    return [['search', 'the exhaustive search beside the walks decided the run']];
  const actions = neverTaken.length === 0 ? '' : `; actions never taken: ${neverTaken.join(', ')}`;
  const rows: [string, string][] = [['steps', `${thousands(steps)}${actions}`]];
  if (search !== undefined && search.depth > 0 && result.verdict !== 'violated') {
    const limit = { depth: '; it reached --depth', memory: '; it reached its share of memory', stopped: '' };
    const premise = isReduced ? ', if the VIEW or SYMMETRY is sound' : '';
    const extent = `the checked invariants and action properties hold on every behaviour of up to ${search.depth} states${premise}`;
    rows.push(['search', `${thousands(search.states)} distinct states, ${extent}${limit[search.end]}`]);
  }
  if (unguided !== undefined) {
    const { operator, place } = unguided;
    rows.push([
      'unguided',
      `${operator} (${place.file}, line ${place.line}) rules out guidance, threads and the exhaustive search`,
    ]);
  }
  return rows;
}

/** What a folder check, which prints no summary of a model that passed, says about a simulation with a duration. */
export function simulationNotes(report: Report): readonly string[] {
  return (isSampled(report.result) ? stepRows(report) : []).map(([label, text]) =>
    label === 'steps' ? `${label}: ${text}; reproduce with ${reproduction(report)}` : `${label}: ${text}`,
  );
}

/** The checks that failed, and those that passed or, in a simulation, did not fail. */
function checkRows({ conclusion, result }: Report): readonly (readonly [string, string])[] {
  const violated = checkedText(conclusion.violated);
  const [label, others] = !isSampled(result)
    ? ['checked', checkedText(conclusion.passed)]
    : ['sampled', checkedText(result.unchecked.filter(({ status }) => status === 'partial'))];
  if (violated === '') return [[label, others || 'nothing']];
  return [['violated', violated], ...(others === '' ? [] : [[label, others] as const])];
}

/** The checks that were evaluated until a limit or a signal stopped the search. */
function partlyChecked({ result, search }: Report): readonly string[] {
  const isStopped = ['limit', 'memory', 'cancelled'].includes(search.outcome.type);
  const checks = checkedText(result.unchecked.filter(({ status }) => status === 'partial'));
  if (!isStopped || result.stats.walks !== undefined || result.stats.states === 0 || checks === '') return [];
  return [`${checks} (no violation so far)`];
}

/** The untested conditions themselves are among the unchecked lines. */
export function conditionLines({ result: { conditions } }: Report): readonly string[] {
  if (conditions === undefined) return [];
  const { total, untested, undecided, reason } = conditions;
  const open = reason === undefined ? '' : `, ${undecided} undecided (${reason})`;
  const counts = `${total - untested.length - undecided} tested, ${untested.length} untested${open}`;
  return [`conditions: ${counts}; even an empty list does not prove that the model is large enough`];
}

function coverageLines({ result: { coverage = [] } }: Report): readonly string[] {
  if (coverage.length === 0) return [];
  const width = Math.max(...coverage.map(({ steps }) => thousands(steps).length));
  return [
    'steps per action:',
    ...coverage.map(({ name, steps }) => `  ${thousands(steps).padStart(width)}  ${name}`),
  ];
}

function orderText({ result }: Report): string {
  return (mainTrace(result)?.steps.length ?? 0) > 1
    ? 'depth-first; a shorter behaviour may exist'
    : 'depth-first';
}

/** The first line of the summary. */
export function outcomeLine(report: Report): string {
  const { model, symmetry } = report.result;
  return `${symmetry === undefined ? model : `${model} with ${symmetry}`}: ${outcomeText(report)}`;
}

export function outcomeText(report: Report): string {
  const { conclusion, result, search, flags } = report;
  const { until } = flags;
  if (conclusion.violated.some(({ kind }) => kind === 'reachability'))
    return `${until} is FALSE in every reachable state`;
  if (result.verdict === 'violated') {
    const { length: count } = result.violations ?? [];
    if (count > 1) return `${count} violations found`;
    const { kind, name } = result.violation;
    if (kind === 'unreachable') return `_POSSIBLE ${name} is TRUE in no state or step of the model`;
    return kind === 'dead-end' ? `${name} can become unreachable` : 'violation found';
  }
  if (result.witness !== undefined) return `found a state where ${until} is TRUE`;
  if (result.reason === 'no-initial-state')
    return 'inconclusive: the model has no states, so nothing was checked';
  if (result.reason === 'max-states') return 'inconclusive: the number of states exceeds --limit';
  if (result.reason === 'memory') return 'inconclusive: out of memory';
  if (result.reason === 'aborted') return 'inconclusive: interrupted';
  if (result.reason === 'timeout') return `inconclusive: timed out after ${flags.timeout} seconds`;
  if (result.reason === 'error')
    return `inconclusive: ${result.error instanceof TlcFailure ? 'TLC gave no usable result' : 'evaluation error'}`;
  if (search.outcome.type === 'reached')
    return `inconclusive: found a state where ${until} is TRUE${undecidedText(report)}`;
  if (result.reason === 'simulated')
    return `inconclusive: no random walk reached a state where ${until} is TRUE`;
  if (until !== undefined)
    return `inconclusive: TLCSet("exit", TRUE) stopped the search before ${until} was TRUE`;
  const { alwaysPossible } = result;
  if (alwaysPossible?.verdict === 'inconclusive')
    return `inconclusive: cannot determine whether ${alwaysPossible.name} is always possible: ${alwaysPossible.reason}`;
  const text = countMismatch(report) ?? `${noViolationText(report)}${undecidedText(report)}`;
  return result.verdict === 'holds' ? text : `inconclusive: ${text}`;
}

/** Describes the outcome of a search that ended without a violation and without hitting a limit. */
function noViolationText({ result, search }: Report): string {
  if (isSampled(result)) return 'no violation found on random walks; the search was not exhaustive';
  if (!search.hasVariables)
    return `${result.verdict === 'holds' ? 'all assumptions hold' : 'no assumption is false'}; the specification has no variables`;
  if (search.left !== undefined) return 'stopped by TLCSet("exit", TRUE), no violation found';
  return result.stats.states === 0 ? 'the model has no states' : 'all states explored, no violation found';
}

/** Names the checks that keep the run from passing. */
function undecidedText({ conclusion }: Report): string {
  const undecided = conclusion.unchecked.filter(({ status }) => status === 'undecided');
  return undecided.length === 0
    ? ''
    : `; not checked: ${[...new Set(undecided.map(describeCheck))].join(', ')}`;
}

function checkedText(checks: readonly Check[]): string {
  const deadlock = checks.some(({ kind }) => kind === 'deadlock') ? ['deadlock'] : [];
  return [...sectionTexts(checks), ...deadlock].join('; ');
}

/** Lists the names of the checks, grouped by cfg file section. */
function sectionTexts(checks: readonly Check[]): readonly string[] {
  return Object.entries(namesBySection(checks)).flatMap(([section, names]) =>
    names.length === 0 ? [] : [`${section} ${names.join(', ')}`],
  );
}

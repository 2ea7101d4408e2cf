import { type Colours, noColours } from '@synod/state-space/text/internal';
import { counted, thousands } from '@synod/tla/internal';
import type {
  DivergenceReport,
  InvariantReport,
  MismatchReport,
  PrefixReport,
  RuleReport,
  ShrunkReport,
  StateReport,
  SuggestionReport,
  TraceReport,
} from '../report/report.js';
import { causalText } from './causal.js';
import { conjunctsText } from './failure.js';
import {
  contradictsInit,
  divergencePlaceText,
  eventText,
  headline,
  mismatchLabels,
  orderedPrefixes,
  placeText,
} from './headline.js';
import { listedRuns } from './instances.js';
import { lanesText } from './lanes.js';
import { escapeInvisible, formatList, shorten, truncateList } from './layout.js';
import { labelledMismatchText } from './mismatch.js';
import { reportedStateText, stateDifferences } from './values.js';

/** The number of longest matching prefixes shown in full, and the number summarized in one line each. */
const [maxFullPrefixes, maxSummaryPrefixes] = [2, 5];

/** Formats a trace's divergence for a terminal. Returns undefined if the trace does not diverge. */
export function divergenceText(rawReport: TraceReport, colours: Colours = noColours): string | undefined {
  if (rawReport.verdict === 'diverges' && rawReport.instances !== undefined) {
    const texts = listedRuns(rawReport).flatMap((run) => divergenceText(run, colours) ?? []);
    const rest = rawReport.instances.diverging - texts.length;
    return [...texts, ...(rest > 0 ? [`and ${counted(rest, 'more diverging instance')}`] : [])].join('\n\n');
  }
  const report = escapeInvisible(rawReport);
  const title = headline(report);
  if (title === undefined) return undefined;
  const prefixes = report.divergence === undefined ? [] : prefixesText(report.divergence, colours);
  // Without a divergence, the headline is about the first violation.
  const others = [...(report.invariants ?? [])];
  const first = report.divergence === undefined ? others.shift() : undefined;
  const lines = [
    ...prefixes,
    ...(first ? violationText(first, colours) : []),
    ...remediesText(report, colours),
  ];
  return [
    [colours.bold(title), ...lines].join('\n'),
    ...violationsText({ invariants: others }, colours),
  ].join('\n\n');
}

/** Formats each violated invariant or property with its explanation, even if it is only a warning. */
export function violationsText(
  { invariants = [] }: Pick<TraceReport, 'invariants'>,
  colours: Colours,
): readonly string[] {
  return escapeInvisible(invariants)
    .filter(({ explanation }) => explanation !== undefined)
    .map((problem) => [colours.bold(problem.message), ...violationText(problem, colours)].join('\n'));
}

/** Formats why an invariant or a property is violated: the event, the false conjuncts, what they read, and the state. */
export function violationText(
  { explanation, file, line }: InvariantReport,
  colours: Colours,
): readonly string[] {
  if (explanation === undefined) return [];
  const { event, hiddenStep, state, unexplained } = explanation;
  const hidden = hiddenStep === undefined ? '' : `the hidden step ${shorten(hiddenStep, 80)} before `;
  const isLocated = line !== undefined && event?.line === line && event.file === file;
  const step = event && `${hidden}${eventText(event)}${isLocated ? '' : ` at ${placeText(event)}`}`;
  return [
    ...(step === undefined ? [] : [`  ${colours.red('violated by')}: ${step}`]),
    ...(unexplained === undefined
      ? []
      : [`  false conjunct unknown: ${shorten(unexplained, maxLineLength)}`]),
    ...conjunctsText(explanation, colours),
    ...causalText(event, explanation.causal, colours),
    ...statesText({ states: state === undefined ? [] : [state], stateCount: 1 }, undefined),
  ];
}

/** Only a few mismatches are shown, so the likeliest cause comes first. */
function ledByEarliest(divergence: DivergenceReport): DivergenceReport {
  return { ...divergence, first: divergence.earliest ?? divergence.first };
}

function prefixesText(divergence: DivergenceReport, colours: Colours): readonly string[] {
  const { prefixCount } = divergence;
  const ordered = orderedPrefixes(ledByEarliest(divergence));
  const heading = (index: number): string => colours.bold(`longest prefix ${index + 1} of ${prefixCount}:`);
  const lines = ordered.slice(0, maxFullPrefixes + maxSummaryPrefixes).flatMap((prefix, index) => {
    const cut = cutText(divergence, prefix);
    const reference = index === 0 ? undefined : ordered[0]?.states[0];
    const text = index < maxFullPrefixes ? prefixText(divergence, prefix, reference, colours) : [];
    if (prefixCount === 1) return text;
    const next = prefix.next.map(({ event }) => eventText(event)).join(' or ');
    return [
      `  ${heading(index)} ${cut}${index < maxFullPrefixes || next === '' ? '' : `, cannot continue with ${next}`}`,
      ...text,
    ];
  });
  const rest = prefixCount - Math.min(ordered.length, maxFullPrefixes + maxSummaryPrefixes);
  return rest > 0 ? [...lines, `  and ${rest} more longest ${rest === 1 ? 'prefix' : 'prefixes'}`] : lines;
}

/** Display limits for the suggestions and for the shrunk trace's events. */
const [maxSuggestions, maxEvents] = [6, 20];

/**
 * Formats the debugging hints: the lines that led to a violated rule, possible causes of the divergence (an exceeded model bound, a repeated step or a missing
 * event), and a shorter trace that diverges in the same way.
 */
export function remediesText(report: TraceReport, colours: Colours): readonly string[] {
  const { divergence } = report;
  const hint = divergence?.hint === undefined ? [] : [`  ${colours.bold('hint:')} ${divergence.hint}`];
  // Neither a missing event nor a shorter trace can explain a mismatch of the header's `init`.
  if (divergence === undefined || contradictsInit(divergence)) return hint;
  return [
    ...(divergence.rule === undefined ? [] : ruleText(divergence.rule, colours)),
    ...(divergence.bound === undefined ? [] : [`  ${colours.bold('model bound?')} ${divergence.bound}`]),
    ...(divergence.repeated === undefined
      ? []
      : [`  ${colours.bold('repeated step?')} ${divergence.repeated}`]),
    ...hint,
    ...(divergence.deviation === undefined
      ? []
      : [`  ${colours.bold('safe deviation?')} ${divergence.deviation}`]),
    ...suggestionsText(divergence, report.events, colours),
    ...(divergence.shrunk === undefined ? [] : shrunkText(divergence.shrunk, report.events, colours)),
  ];
}

export function ruleText(
  { name, requirement, evidence, safety, loggingHint }: RuleReport,
  colours: Colours,
): readonly string[] {
  const property = safety?.property ?? 'safety';
  const lines = evidence.map(
    ({ file, line, note }) => `      ${file}:${line}: ${shorten(note, maxLineLength)}`,
  );
  return [
    `  ${colours.bold(`${name}:`)} ${requirement}`,
    ...truncateList(lines, maxEvents, '      ', 'lines'),
    ...(safety === undefined
      ? []
      : [
          `  ${colours.bold(safety.lost ? `${property} was lost:` : `no loss of ${property} found:`)} ${safety.reason}`,
        ]),
    ...(loggingHint === undefined ? [] : [`  ${colours.bold('usual logging mistakes:')}`]),
    ...(loggingHint?.split('; ') ?? []).map((mistake) => `      ${mistake}`),
  ];
}

function suggestionsText(divergence: DivergenceReport, events: number, colours: Colours): readonly string[] {
  const { suggestions } = divergence;
  if (suggestions === undefined) return [];
  const head = `  ${colours.bold('missing event?')}`;
  if (suggestions.length === 0) return [`${head} no single missing event explains the divergence`];
  const lines = suggestions.map((suggestion) => `      ${suggestionText(suggestion, divergence, events)}`);
  return [head, ...truncateList(lines, maxSuggestions, '      ', 'suggestions')];
}

/**
 * Formats a suggestion, such as `if Phase1a(1) is inserted before trace.ndjson:7, the whole trace conforms`.
 */
export function suggestionText(
  { type, step, matched, conforms }: SuggestionReport,
  divergence: DivergenceReport,
  events: number,
): string {
  const name = shorten(step, 60);
  const cause =
    type === 'once'
      ? `if ${name} is inserted before ${divergencePlaceText(divergence)}`
      : `if ${name} is declared hidden (never logged)`;
  const effect = conforms
    ? 'the whole trace conforms'
    : `${thousands(matched)} of ${thousands(events)} events match`;
  return `${cause}, ${effect}`;
}

/** A one-line summary of the shrunk trace. */
export function shrunkTitle({ shortest, events }: ShrunkReport, total: number): string {
  const size = `${thousands(events.length)} of ${thousands(total)} ${total === 1 ? 'event' : 'events'}`;
  return shortest
    ? `shortest sub-trace with the same divergence: ${size}`
    : `minimized sub-trace with the same divergence (no single event can be removed): ${size}`;
}

function shrunkText(shrunk: ShrunkReport, total: number, colours: Colours): readonly string[] {
  const locations = shrunk.events.map(placeText);
  const shown = shrunk.events.slice(-maxEvents);
  const width = Math.max(0, ...locations.slice(-maxEvents).map((location) => location.length));
  const omitted = shrunk.events.length - shown.length;
  return [
    `  ${colours.bold(shrunkTitle(shrunk, total))}`,
    ...(omitted > 0 ? [`      ... ${thousands(omitted)} earlier events`] : []),
    ...shown.map((event, index) => {
      const last = index === shown.length - 1;
      const text = `${last ? 'x' : '+'} ${placeText(event).padEnd(width)}  ${eventText(event)}`;
      return `      ${last ? colours.red(text) : text}`;
    }),
  ];
}

/** Display limits per prefix: the number of mismatches, and the number of lines that list enabled steps. */
const [maxMismatches, maxEnabledLines] = [4, 3];

/**
 * Formats a longest matching prefix of the trace: the mismatches that follow it, the events of each process (its lane),
 * the enabled steps and the possible states.
 *
 * @param reference a state that has already been shown
 */
function prefixText(
  divergence: DivergenceReport,
  prefix: PrefixReport,
  reference: StateReport | undefined,
  colours: Colours,
): readonly string[] {
  const mismatches = orderedMismatches(ledByEarliest(divergence), prefix);
  const inHeadline = mismatches.length === 1 && mismatches[0]?.event.index === divergence.first.index;
  const explanations = mismatches.map((mismatch) => [
    ...(inHeadline
      ? []
      : [`  ${colours.red('x')} ${colours.bold(placeText(mismatch.event))}: ${eventText(mismatch.event)}`]),
    ...labelledMismatchText(divergence.rule ? 'reason' : mismatchLabels[mismatch.kind], mismatch, colours),
  ]);
  const isInit = contradictsInit(divergence);
  return [
    ...truncateList(explanations, maxMismatches, '  ', 'mismatches'),
    ...(isInit ? [] : causalText(divergence.first, divergence.causal, colours)),
    ...(isInit ? [] : lanesText(divergence, prefix, colours)),
    ...(isInit ? [] : enabledText(prefix)),
    ...statesText(prefix, reference),
  ];
}

/** The mismatches after a prefix, with the first unmatched event's mismatch first. */
function orderedMismatches(
  { first: { index } }: DivergenceReport,
  { next }: PrefixReport,
): readonly MismatchReport[] {
  const isFirst = ({ event }: MismatchReport): number => (event.index === index ? 0 : 1);
  return next.toSorted((a, b) => isFirst(a) - isFirst(b));
}

function enabledText({ enabled, enabledMore }: PrefixReport): readonly string[] {
  if (enabled === undefined) return [];
  const none = enabledMore === true ? 'too many steps to list' : 'none';
  if (enabled.length === 0) return [`  enabled here: ${none}`];
  const heading = enabledMore === true ? 'enabled here (partial list):' : 'enabled here:';
  return formatList(heading, enabled, 'step', maxEnabledLines);
}

/** Formats the size of a prefix, in total and per process (its cut): `21 events (a1 7, a2 7, p0 7)`. */
export function cutText({ lanes }: DivergenceReport, { matched, cut }: PrefixReport): string {
  const events = counted(matched, 'event');
  const parts = lanes.flatMap(({ process }, lane) =>
    process === undefined ? [] : [`${shorten(process, 20)} ${thousands(cut[lane] ?? 0)}`],
  );
  if (parts.length === 0) return events;
  const shown = parts.length > 8 ? [...parts.slice(0, 8), `and ${parts.length - 8} more`] : parts;
  return `${events} (${shown.join(', ')})`;
}

/** Display limits for states shown as diffs against the first state: the number of states, and lines per diff. */
const [maxStates, maxDiffLines] = [4, 6];
/** The maximum number of lines for a full state, and of characters per line. */
const [maxStateLines, maxLineLength] = [30, 400];

/**
 * Formats the possible states after a prefix: the first in full, some as differences from it, and the rest as a count.
 *
 * @param reference a state that has already been shown; if given, the first state is shown as a diff against it
 */
function statesText(
  { states, stateCount }: Pick<PrefixReport, 'states' | 'stateCount'>,
  reference: StateReport | undefined,
): readonly string[] {
  const [firstState, ...otherStates] = states;
  if (firstState === undefined) return [];
  const fullState = reportedStateText(firstState).map((line) => shorten(line, maxLineLength));
  const shown = otherStates.slice(0, maxStates);
  const rest = stateCount - 1 - shown.length;
  const candidateHeading = `state 1 of ${thousands(stateCount)} candidates`;
  return [
    ...(reference === undefined
      ? [
          `  ${stateCount === 1 ? 'state' : candidateHeading}:`,
          ...truncateList(fullState, maxStateLines, '      ', 'lines'),
        ]
      : [
          `  ${stateCount === 1 ? 'state' : candidateHeading}, compared with prefix 1:`,
          ...differencesText(reference, firstState),
        ]),
    ...shown.flatMap((state, index) => [
      `  state ${index + 2}, compared with state 1:`,
      ...differencesText(firstState, state),
    ]),
    ...(rest > 0 ? [`  and ${thousands(rest)} more ${rest === 1 ? 'state' : 'states'}`] : []),
  ];
}

function differencesText(from: StateReport, to: StateReport): readonly string[] {
  const lines = stateDifferences(from, to).map((line) => `      ${shorten(line, maxLineLength)}`);
  return lines.length === 0
    ? ['      no differences']
    : truncateList(lines, maxDiffLines, '      ', 'differences');
}

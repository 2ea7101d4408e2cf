import { counted, thousands } from '@synod/tla';
import type {
  DivergenceReport,
  MismatchReport,
  PrefixReport,
  ShrunkReport,
  StateReport,
  SuggestionReport,
  TraceReport,
} from '../trace-report.js';
import { chiefFirst, contradictsInit, eventText, headline, placeText, whereText } from './headline.js';
import { lanesText } from './lanes-text.js';
import { mismatchText } from './mismatch-text.js';
import { type Colours, noColours, stateDifferences, wholeState } from './shown-values.js';
import { first, listed, shorten, visible } from './wrap-text.js';

/** Of several longest prefixes, so many are told whole, and so many in a line each. */
const [inFull, inALine] = [2, 5];

/** A divergence for somebody who has a minute. Nothing if the execution does not diverge. */
export function divergenceText(told: TraceReport, colours: Colours = noColours): string | undefined {
  const report = visible(told);
  const title = headline(report);
  if (title === undefined) return undefined;
  const prefixes = report.divergence === undefined ? [] : prefixesText(report.divergence, colours);
  return [colours.bold(title), ...prefixes, ...remediesText(report, colours)].join('\n');
}

function prefixesText(divergence: DivergenceReport, colours: Colours): readonly string[] {
  const { prefixCount } = divergence;
  const ordered = chiefFirst(divergence);
  const heading = (index: number): string => colours.bold(`longest prefix ${index + 1} of ${prefixCount}:`);
  const lines = ordered.slice(0, inFull + inALine).flatMap((prefix, index) => {
    const cut = cutText(divergence, prefix);
    const reference = index === 0 ? undefined : ordered[0]?.states[0];
    const text = index < inFull ? prefixText(divergence, prefix, reference, colours) : [];
    if (prefixCount === 1) return text;
    const next = prefix.next.map(({ event }) => eventText(event)).join(' nor ');
    return [
      `  ${heading(index)} ${cut}${index < inFull || next === '' ? '' : `, then not ${next}`}`,
      ...text,
    ];
  });
  const rest = prefixCount - Math.min(ordered.length, inFull + inALine);
  return rest > 0 ? [...lines, `  and ${rest} more longest prefixes`] : lines;
}

/** So many suggestions, and so many events of the shrunk trace. */
const [mostSuggestions, mostEvents] = [6, 20];

/**
 * Describes lost log lines that would explain the divergence, and a shorter trace that diverges in the same
 * way.
 */
export function remediesText(report: TraceReport, colours: Colours): readonly string[] {
  const { divergence } = report;
  // Neither a lost line nor a shorter trace changes what init says.
  if (divergence === undefined || contradictsInit(divergence)) return [];
  return [
    ...(divergence.bound === undefined ? [] : [`  ${colours.bold('the bound?')} ${divergence.bound}`]),
    ...suggestionsText(divergence, report.events, colours),
    ...(divergence.shrunk === undefined ? [] : shrunkText(divergence.shrunk, report.events, colours)),
  ];
}

function suggestionsText(divergence: DivergenceReport, events: number, colours: Colours): readonly string[] {
  const { suggestions } = divergence;
  if (suggestions === undefined) return [];
  const head = `  ${colours.bold('is a line missing?')}`;
  if (suggestions.length === 0) return [`${head} no single missing line explains this`];
  const lines = suggestions.map((suggestion) => `      ${suggestionText(suggestion, divergence, events)}`);
  return [head, ...first(lines, mostSuggestions, '      ', 'such steps')];
}

/** `if one step Phase1a(1) was not logged before trace.ndjson:7, the whole trace conforms`. */
export function suggestionText(
  { type, step, matched, conforms }: SuggestionReport,
  divergence: DivergenceReport,
  events: number,
): string {
  const name = shorten(step, 60);
  const cause =
    type === 'once'
      ? `if the log lacks a step ${name} before ${whereText(divergence)}`
      : `if ${name} is an action that is never logged (hidden)`;
  const effect = conforms
    ? 'the whole trace conforms'
    : `${thousands(matched)} of ${thousands(events)} events match`;
  return `${cause}, ${effect}`;
}

/** Describes the shrunk trace in a few words. */
export function shrunkTitle({ shortest, events }: ShrunkReport, all: number): string {
  const size = `${thousands(events.length)} of ${thousands(all)} ${all === 1 ? 'event' : 'events'}`;
  return shortest
    ? `a shortest sub-trace that diverges in the same way: ${size}`
    : `a sub-trace that diverges in the same way and needs each of its events: ${size}`;
}

function shrunkText(shrunk: ShrunkReport, all: number, colours: Colours): readonly string[] {
  const places = shrunk.events.map(placeText);
  const shown = shrunk.events.slice(-mostEvents);
  const width = Math.max(0, ...places.slice(-mostEvents).map((place) => place.length));
  const left = shrunk.events.length - shown.length;
  return [
    `  ${colours.bold(shrunkTitle(shrunk, all))}`,
    ...(left > 0 ? [`      ... ${thousands(left)} earlier events`] : []),
    ...shown.map((event, index) => {
      const last = index === shown.length - 1;
      const text = `${last ? 'x' : '+'} ${placeText(event).padEnd(width)}  ${eventText(event)}`;
      return `      ${last ? colours.red(text) : text}`;
    }),
  ];
}

/** So many mismatches of a prefix are told, and so many lines of enabled steps. */
const [mostMismatches, enabledLines] = [4, 3];

/**
 * A longest prefix: why nothing goes on, the lanes, what was enabled, the states.
 *
 * @param reference a state that has been shown already
 */
function prefixText(
  divergence: DivergenceReport,
  prefix: PrefixReport,
  reference: StateReport | undefined,
  colours: Colours,
): readonly string[] {
  const mismatches = firstFirst(divergence, prefix);
  const inHeadline = mismatches.length === 1 && mismatches[0]?.event.index === divergence.first.index;
  const whys = mismatches.map((mismatch) => [
    ...(inHeadline
      ? []
      : [`  ${colours.red('x')} ${colours.bold(placeText(mismatch.event))}: ${eventText(mismatch.event)}`]),
    ...mismatchText(mismatch, colours),
  ]);
  const isInit = contradictsInit(divergence);
  return [
    ...first(whys, mostMismatches, '  ', 'events that do not match'),
    ...(isInit ? [] : lanesText(divergence, prefix, colours)),
    ...(isInit ? [] : enabledText(prefix)),
    ...statesText(prefix, reference),
  ];
}

/** The mismatches after a prefix, that of the first unmatched event before the others. */
export function firstFirst(
  { first: { index } }: DivergenceReport,
  { next }: PrefixReport,
): readonly MismatchReport[] {
  const isFirst = ({ event }: MismatchReport): number => (event.index === index ? 0 : 1);
  return next.toSorted((one, other) => isFirst(one) - isFirst(other));
}

function enabledText({ enabled, enabledMore }: PrefixReport): readonly string[] {
  if (enabled === undefined) return [];
  const none = enabledMore === true ? 'too many steps to look at' : 'no step at all';
  if (enabled.length === 0) return [`  possible here: ${none}`];
  const heading = enabledMore === true ? 'possible here, among others:' : 'possible here:';
  return listed(heading, enabled, 'step', enabledLines);
}

/** `21 events (a1 7, a2 7, p0 7)`. */
export function cutText({ lanes }: DivergenceReport, { matched, cut }: PrefixReport): string {
  const events = counted(matched, 'event');
  const parts = lanes.flatMap(({ process }, lane) =>
    process === undefined ? [] : [`${shorten(process, 20)} ${thousands(cut[lane] ?? 0)}`],
  );
  if (parts.length === 0) return events;
  const shown = parts.length > 8 ? [...parts.slice(0, 8), `and ${parts.length - 8} more`] : parts;
  return `${events} (${shown.join(', ')})`;
}

/** So many states are told as differences to the first, with so many lines each. */
const [mostStates, mostLines] = [4, 6];
/** A set with an element a line, or a value, has no more than this. */
const [mostElements, longest] = [30, 400];

/**
 * The states that are possible after a prefix: the first whole, some others as differences to it, the rest counted.
 *
 * @param reference a state that has been shown already: then the first is told as differences to it
 */
function statesText(
  { states, stateCount }: PrefixReport,
  reference: StateReport | undefined,
): readonly string[] {
  const [one, ...others] = states;
  if (one === undefined) return [];
  const whole = wholeState(one).map((line) => shorten(line, longest));
  const shown = others.slice(0, mostStates);
  const rest = stateCount - 1 - shown.length;
  const many = `in one of ${thousands(stateCount)} states; the first is`;
  return [
    ...(reference === undefined
      ? [`  ${stateCount === 1 ? 'in the state' : many}`, ...first(whole, mostElements, '      ', 'lines')]
      : [
          `  ${stateCount === 1 ? 'in the state' : many} of the first prefix, but`,
          ...differencesText(reference, one),
        ]),
    ...shown.flatMap((state, index) => [
      `  state ${index + 2}: like the first, but`,
      ...differencesText(one, state),
    ]),
    ...(rest > 0 ? [`  and ${thousands(rest)} more ${rest === 1 ? 'state' : 'states'}`] : []),
  ];
}

function differencesText(from: StateReport, to: StateReport): readonly string[] {
  const lines = stateDifferences(from, to).map((line) => `      ${shorten(line, longest)}`);
  return lines.length === 0 ? ['      nothing differs'] : first(lines, mostLines, '      ', 'differences');
}

import { thousands } from '@synod/tla';
import type { Conjunct } from '../../divergence.js';
import type { Difference } from '../pattern.js';
import type { MismatchReport, NearestReport } from '../trace-report.js';
import { kinds } from './headline.js';
import type { Colours } from './shown-values.js';
import { conjunctText, setDifference, traceText } from './shown-values.js';
import { columns, first, listed, shorten } from './wrap-text.js';

/** A value that is bound is cut after this many characters. */
const longest = 200;

/** Why an event does not match: the kind, the sentence, the false conjuncts, the nearest miss, what else is possible. */
export function mismatchText(mismatch: MismatchReport, colours: Colours): readonly string[] {
  const { kind, message, conjuncts, nearest, possible, event } = mismatch;
  return [
    `  ${colours.red(kinds[kind])}: ${shorten(message, 4 * longest)}`,
    ...first(
      conjuncts.map((conjunct) => `  ${colours.bold('false:')} ${conjunctText(shortened(conjunct))}`),
      4,
      '  ',
      'false conjuncts',
    ),
    ...(nearest === undefined ? [] : nearestText(nearest)),
    ...(possible.length === 0
      ? []
      : listed(`possible steps of ${shorten(event.action ?? 'any action', 40)}:`, possible, 'step', 2)),
  ];
}

function shortened(conjunct: Conjunct): Conjunct {
  const bindings = Object.entries(conjunct.bindings ?? {}).map(
    ([name, value]) => [name, shorten(value, longest)] as const,
  );
  return { ...conjunct, text: shorten(conjunct.text, longest), bindings: Object.fromEntries(bindings) };
}

/** A difference in one line is no longer than this. */
const oneLine = columns - 6;
/** A value longer than this is cut: `--json` has all of it. */
const longestValue = 300;

/** Where the nearest miss is not as observed, as a diff; at most a few differences. */
function nearestText({ label, differences }: NearestReport): readonly string[] {
  const head =
    label === undefined
      ? '  closest possible state:'
      : `  closest possible step: ${shorten(label, oneLine - 25)}`;
  return [head, ...first(differences.map(differenceText), 8, '      ', 'differences')];
}

function differenceText(difference: Difference): readonly string[] {
  const { path, trace, specification } = difference;
  const short = `${path}: the trace says ${traceText(trace)}, the specification has ${specification ?? 'nothing there'}`;
  if (short.length <= oneLine) return [`      ${short}`];
  return [`      ${path}`, ...sidesText(difference)];
}

function sidesText(difference: Difference): readonly string[] {
  const sets = setDifference(difference);
  if (sets?.type === 'contains') {
    return [
      side('the trace says that it contains:', sets.missing),
      sets.closest === undefined
        ? `        the specification has ${thousands(sets.size)} elements there, none like it`
        : side('the closest element there is:   ', sets.closest),
    ];
  }
  if (sets !== undefined && sets.onlyTrace.length + sets.onlySpecification.length > 0) {
    return [
      ...elements('only the trace has:        ', sets.onlyTrace),
      ...elements('only the specification has:', sets.onlySpecification),
    ];
  }
  return [
    side('the trace says:        ', traceText(difference.trace)),
    side('the specification has: ', difference.specification ?? 'nothing there'),
  ];
}

function elements(head: string, texts: readonly string[]): readonly string[] {
  const lines = texts.map((text) => side(head, text));
  return first(lines, 6, '        ', 'elements');
}

function side(head: string, text: string): string {
  return `        ${head} ${shorten(text, longestValue)}`;
}

import type { Difference } from '@synod/state-space/core/internal';
import type { Colours } from '@synod/state-space/text/internal';
import { thousands } from '@synod/tla/internal';
import type { MismatchReport, NearestReport } from '../report/report.js';
import { conjunctsText, maxTextLength } from './failure.js';
import { mismatchLabels } from './headline.js';
import { columns, formatList, shorten, truncateList } from './layout.js';
import { setDifference, traceText } from './values.js';

/** Formats a mismatch: its kind and message, the false conjuncts, the closest step, and the other enabled steps. */
export function mismatchText(mismatch: MismatchReport, colours: Colours): readonly string[] {
  return labelledMismatchText(mismatchLabels[mismatch.kind], mismatch, colours);
}

export function labelledMismatchText(
  label: string,
  mismatch: MismatchReport,
  colours: Colours,
): readonly string[] {
  const { message, nearest, possible: enabledLabels, event } = mismatch;
  return [
    `  ${colours.red(label)}: ${shorten(message, 4 * maxTextLength)}`,
    ...conjunctsText(mismatch, colours),
    ...(nearest === undefined ? [] : nearestText(nearest)),
    ...(enabledLabels.length === 0
      ? []
      : formatList(
          `enabled steps of ${shorten(event.action ?? 'any action', 40)}:`,
          enabledLabels,
          'step',
          2,
        )),
  ];
}

/** The maximum length of a difference that is shown on one line. */
const maxInlineLength = columns - 6;
/** Longer values are truncated. `--json` has them in full. */
const maxValueLength = 300;

/** Formats the first few differences between the closest enabled step and the trace event. */
function nearestText({ label, differences }: NearestReport): readonly string[] {
  const head =
    label === undefined
      ? '  closest state:'
      : `  closest enabled step: ${shorten(label, maxInlineLength - 25)}`;
  return [head, ...truncateList(differences.map(differenceText), 8, '      ', 'differences')];
}

function differenceText(difference: Difference): readonly string[] {
  const { path, trace, specification } = difference;
  const short = `${path}: the trace has ${traceText(trace)}, the specification has ${specification ?? 'no value'}`;
  if (short.length <= maxInlineLength) return [`      ${short}`];
  return [`      ${path}`, ...multilineDifferenceText(difference)];
}

function multilineDifferenceText(difference: Difference): readonly string[] {
  const sets = setDifference(difference);
  if (sets?.type === 'contains') {
    return [
      valueLine('missing element:', sets.missing),
      sets.closest === undefined
        ? `        none of the ${thousands(sets.size)} elements in the specification is similar`
        : valueLine('closest element:', sets.closest),
    ];
  }
  if (sets !== undefined && sets.onlyTrace.length + sets.onlySpecification.length > 0) {
    return [
      ...elementLines('only in the trace:        ', sets.onlyTrace),
      ...elementLines('only in the specification:', sets.onlySpecification),
    ];
  }
  return [
    valueLine('trace:        ', traceText(difference.trace)),
    valueLine('specification:', difference.specification ?? 'no value'),
  ];
}

function elementLines(head: string, texts: readonly string[]): readonly string[] {
  const lines = texts.map((text) => valueLine(head, text));
  return truncateList(lines, 6, '        ', 'elements');
}

function valueLine(head: string, text: string): string {
  return `        ${head} ${shorten(text, maxValueLength)}`;
}

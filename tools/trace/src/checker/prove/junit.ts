import { uncheckedLines } from '@synod/checklist/internal';
import { noColours } from '@synod/conformance/text';
import type { JunitCase } from '../../terminal/junit-xml.js';
import { verdictCase } from '../reports/publish.js';
import type { ModuleReport } from './report.js';
import { findingsText, theoremRowText } from './text.js';

/** One test case for each theorem that was attempted, and one for the module if anything else was not checked. */
export function junitCases({ module, file, theorems, conclusion }: ModuleReport): readonly JunitCase[] {
  const cases = theorems
    .filter(({ outcome }) => outcome !== 'not attempted')
    .map((row): JunitCase => {
      const test = {
        name: `${module}!${row.name}`,
        seconds: row.seconds,
        place: row.at ?? row.place,
      };
      const text = [...findingsText([row], noColours), theoremRowText(row, noColours)].join('\n');
      if (row.outcome === 'proved') return { ...test, output: text };
      const message = row.reason ?? row.outcome;
      return row.outcome === 'failed'
        ? { ...test, failure: { message, text } }
        : { ...test, error: `${message}\n${text}` };
    });
  const text = uncheckedLines(conclusion.unchecked).join('\n');
  if (text === '' && cases.length > 0) return cases;
  const isShown = cases.some(({ failure, error }) => (failure ?? error) !== undefined);
  return [
    ...cases,
    isShown
      ? { name: module, seconds: 0, output: text }
      : verdictCase(module, conclusion, { place: { file } }),
  ];
}

import type { Place } from '@synod/tla';

/** The result of one test case. */
export interface JunitCase {
  readonly name: string;
  readonly seconds: number;
  readonly failure?: { readonly message: string; readonly text: string };
  /** Why the result is inconclusive. */
  readonly error?: string;
  /** Why it was not run. */
  readonly skipped?: string;
  /** Additional output, written as `system-err`. */
  readonly output?: string;
  /** The line that GitHub annotates. JUnit does not use it. */
  readonly place?: Place;
}

/**
 * Formats a JUnit XML report. A violation is a failure; an inconclusive result is an error.
 *
 * @param command the name of the suite and the class, such as `check`
 */
export function junitXml(command: string, cases: readonly JunitCase[]): string {
  const failures = cases.filter(({ failure }) => failure !== undefined).length;
  const errors = cases.filter(({ error }) => error !== undefined).length;
  const total = cases.reduce((sum, { seconds }) => sum + seconds, 0).toFixed(3);
  const attributes = `tests="${cases.length}" failures="${failures}" errors="${errors}" time="${total}"`;
  const body = cases.map((test) => caseXml(command, test)).join('');
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n  <testsuite name="synod ${command}" ${attributes}>\n${body}  </testsuite>\n</testsuites>\n`;
}

function caseXml(command: string, { name, seconds, failure, error, skipped, output }: JunitCase): string {
  const head = `    <testcase classname="synod.${command}" name="${escapeXml(name)}" time="${seconds.toFixed(3)}"`;
  const inner = [
    failure === undefined
      ? ''
      : `      <failure message="${escapeXml(failure.message)}">${escapeXml(failure.text)}</failure>\n`,
    error === undefined ? '' : errorXml(error),
    skipped === undefined ? '' : `      <skipped message="${escapeXml(skipped)}"/>\n`,
    output === undefined ? '' : `      <system-err>${escapeXml(output)}</system-err>\n`,
  ].join('');
  return inner === '' ? `${head}/>\n` : `${head}>\n${inner}    </testcase>\n`;
}

/** A parser turns the newlines of an attribute into spaces, so a longer reason is also the element's text. */
function errorXml(error: string): string {
  const [message = '', ...rest] = error.split('\n');
  const start = `      <error message="${escapeXml(message)}"`;
  return rest.length === 0 ? `${start}/>\n` : `${start}>${escapeXml(error)}</error>\n`;
}

const entities: { readonly [character: string]: string } = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

export function escapeXml(text: string): string {
  // Drop characters that XML cannot represent.
  return text
    .replace(/[&<>"]/g, (c) => entities[c] ?? c)
    .replace(/[^\t\n\r\x20-\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu, '');
}

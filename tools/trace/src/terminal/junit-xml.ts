/** The result of one test case. */
export interface JunitCase {
  readonly name: string;
  readonly seconds: number;
  readonly failure?: { readonly message: string; readonly text: string };
  /** Why the result is inconclusive. */
  readonly error?: string;
  /** Additional output, written as `system-err`. */
  readonly output?: string;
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

function caseXml(command: string, { name, seconds, failure, error, output }: JunitCase): string {
  const head = `    <testcase classname="synod.${command}" name="${escape(name)}" time="${seconds.toFixed(3)}"`;
  const inner = [
    failure === undefined
      ? ''
      : `      <failure message="${escape(failure.message)}">${escape(failure.text)}</failure>\n`,
    error === undefined ? '' : `      <error message="${escape(error)}"/>\n`,
    output === undefined ? '' : `      <system-err>${escape(output)}</system-err>\n`,
  ].join('');
  return inner === '' ? `${head}/>\n` : `${head}>\n${inner}    </testcase>\n`;
}

const entities: { readonly [character: string]: string } = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
};

function escape(text: string): string {
  // Drop characters that XML cannot represent.
  return text.replace(/[&<>"]/g, (c) => entities[c] ?? c).replace(/[^\t\n\r\x20-\ud7ff\ue000-\ufffd]/g, '');
}

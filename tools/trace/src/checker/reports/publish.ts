// Sends a command's result to the JUnit report, the HTML report and GitHub.
import { writeFile } from 'node:fs/promises';
import { type Conclusion, describeCheck, uncheckedLines } from '@synod/checklist/internal';
import { InputError, type Place } from '@synod/tla';
import { type JunitCase, junitXml } from '../../terminal/junit-xml.js';
import { commandRemarks } from '../../terminal/left-out.js';
import { isGitHub } from './request.js';

export interface ReportOptions {
  readonly junit?: string | undefined;
  readonly html?: string | undefined;
}

/** A command's result. Each part is formatted only if it is needed. */
export interface ReportContent {
  readonly cases: () => readonly JunitCase[] | Promise<readonly JunitCase[]>;
  /** Workflow commands, if one for each case that did not pass is not enough. */
  readonly annotations?: () => Promise<readonly string[]>;
  readonly html?: () => Promise<string>;
  /** Writes the command's other files, such as a counterexample. */
  readonly writeOthers?: () => Promise<void>;
}

/** @throws InputError `report` if a file cannot be written, after all other reports have been */
export async function publishResult(
  command: string,
  conclusion: Conclusion,
  { junit, html }: ReportOptions,
  content: ReportContent,
): Promise<void> {
  const errors: InputError[] = [];
  const write = (file: string, text: string): Promise<unknown> =>
    writeFile(file, text).catch((cause: Error) =>
      errors.push(new InputError('report', `cannot write the report: ${cause.message}`, { file }, { cause })),
    );
  await content.writeOthers?.().catch((error: unknown) => {
    if (!(error instanceof InputError)) throw error;
    errors.push(new InputError('report', error.message, error.place, { cause: error.cause }));
  });
  if (html !== undefined && content.html !== undefined) await write(html, await content.html());
  if (junit !== undefined || isGitHub()) {
    const own = await content.cases();
    const added = missingCases(conclusion, own);
    const unwritten = errors.map(({ message, place }) => ({
      name: place.file ?? '',
      seconds: 0,
      error: message,
    }));
    if (junit !== undefined) await write(junit, junitXml(command, [...own, ...added, ...unwritten]));
    if (isGitHub()) {
      const { caseAnnotations, publishToGitHub } = await import('./github.js');
      const annotations = (await content.annotations?.()) ?? caseAnnotations(command, own);
      publishToGitHub(command, [...own, ...added], [...annotations, ...caseAnnotations(command, added)]);
    }
  }
  if (errors[0] !== undefined) throw errors[0];
}

/** What concerns the whole command is in no case of its parts, but the reports must not look better than the exit code. */
function missingCases(conclusion: Conclusion, cases: readonly JunitCase[]): readonly JunitCase[] {
  const isShown = {
    passed: true,
    violated: cases.some(({ failure }) => failure !== undefined),
    inconclusive: cases.some(({ error }) => error !== undefined),
  }[conclusion.verdict];
  if (!isShown) return [verdictCase('the whole run', conclusion)];
  const remarks = commandRemarks(conclusion);
  const text = uncheckedLines(remarks).join('\n');
  if (text === '' || cases.some((test) => test.output?.includes(text))) return [];
  const outcome = remarks.every(({ status }) => status === 'waived') ? { skipped: text } : { error: text };
  return [{ name: 'the arguments', seconds: 0, ...outcome }];
}

/** The test case that a conclusion amounts to. By default, its text names the checks that failed or were not made. */
export function verdictCase(
  name: string,
  { verdict, violated, unchecked }: Conclusion,
  details: { readonly text?: string; readonly seconds?: number; readonly place?: Place | undefined } = {},
): JunitCase {
  const failed = verdict === 'violated' ? [`failed: ${violated.map(describeCheck).join(', ')}`] : [];
  const { text = [...failed, ...uncheckedLines(unchecked)].join('\n'), seconds = 0, place = {} } = details;
  const test = { name, seconds, place };
  if (verdict === 'passed') return text === '' ? test : { ...test, output: text };
  if (verdict === 'inconclusive') return { ...test, error: text };
  return { ...test, failure: { message: text.split('\n', 1)[0] ?? '', text } };
}

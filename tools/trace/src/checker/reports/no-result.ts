// The reports of a command that has no result. Without them, those of an earlier run would stand in for it.
import { writeFileSync } from 'node:fs';
import type { Place } from '@synod/tla';
import { failureJson } from '../../terminal/json-result.js';
import { type JunitCase, junitXml } from '../../terminal/junit-xml.js';
import { publishToGitHub } from './github.js';
import { createDirectoryOf, isInput, isNamedTwice, isSpecialFile } from './output-files.js';
import { plainPage, preformatted } from './plain-page.js';
import type { OutputFlag, ReportRequest } from './request.js';

/** Replaces the reports before the command starts its work, because a process that is killed cannot do so afterwards. */
export function beginReports(request: ReportRequest, pending: 'started' | 'finished'): void {
  const { command } = request;
  const error = `synod ${command} has not ${pending}: its process is still running, or was killed`;
  // A pipe or a device keeps whatever is written to it, and has nothing stale.
  const files = request.files.filter(({ file }) => !isSpecialFile(file));
  writeFiles({ ...request, files }, { name: command, seconds: 0, error });
}

/**
 * Reports why a command ended without a result of its own.
 *
 * @param isViolation whether the command had found a violation by then
 */
export function reportNoResult(
  request: ReportRequest,
  text: string,
  place: Place = {},
  isViolation = false,
): void {
  const { command } = request;
  const outcome = isViolation ? { failure: { message: 'violation found', text } } : { error: text };
  const test = { name: command, seconds: 0, place, ...outcome };
  writeFiles(request, test);
  publishToGitHub(command, [test]);
}

function writeFiles({ command, words, files }: ReportRequest, test: JunitCase): void {
  const text = test.failure?.text ?? test.error ?? '';
  const formats: Partial<Record<OutputFlag, () => string>> = {
    '--junit': () => junitXml(command, [test]),
    '--html': () =>
      plainPage(
        `synod ${command}: ${test.failure?.message ?? 'no verdict'}`,
        preformatted(text, ' role="alert"'),
      ),
    '--out': () => `${failureJson(text)}\n`,
  };
  for (const { flag, file } of files) {
    const format = formats[flag];
    if (format === undefined || isInput({ flag, file })) continue;
    if (flag === '--out' && isNamedTwice(file, words)) continue;
    try {
      createDirectoryOf(file);
      writeFileSync(file, format());
    } catch {
      // The command fails when it writes its result there, or has failed already.
    }
  }
}

// Reports to GitHub Actions: annotations on standard error, and the job summary. GitHub documents only standard output, but
// its runner reads both streams, and standard output may hold JSON or be redirected.
import { appendFileSync, statSync } from 'node:fs';
import { counted } from '@synod/tla/internal';
import type { JunitCase } from '../../terminal/junit-xml.js';
import { workflowCommand, workspace } from './annotations.js';
import { isGitHub } from './request.js';

/** GitHub drops the whole summary of a step if it exceeds 1 MiB. The rest is left for the step's other commands. */
const maxStepBytes = 1_000_000;
const maxCommandBytes = 200_000;
const maxCaseLength = 16_000;

/** @param annotations workflow commands; by default, one for each case that did not pass */
export function publishToGitHub(
  command: string,
  cases: readonly JunitCase[],
  annotations?: readonly string[],
): void {
  if (!isGitHub()) return;
  for (const line of annotations ?? caseAnnotations(command, cases))
    process.stderr.write(Buffer.from(`${line}\n`));
  const file = process.env['GITHUB_STEP_SUMMARY'];
  if (!file) return;
  try {
    const room = maxStepBytes - (statSync(file, { throwIfNoEntry: false })?.size ?? 0);
    if (room > 0) appendFileSync(file, jobSummary(command, cases, Math.min(room, maxCommandBytes)));
  } catch (error) {
    // Nobody asked for the summary, so it cannot fail the job.
    console.error(`synod: warning: cannot write the job summary: ${(error as Error).message}`);
  }
}

/**
 * GitHub obeys a line of the log that starts with `::` or contains `##[`, and users' text can do both. This escapes
 * all strings that are written to the stream, so our own workflow commands are written as bytes. JSON keeps its value.
 */
export function escapeWorkflowCommands(stream: NodeJS.WriteStream): void {
  const write = stream.write.bind(stream);
  stream.write = (chunk: string | Uint8Array, ...rest: never[]) =>
    write(typeof chunk === 'string' ? withoutCommands(chunk) : chunk, ...rest);
}

function withoutCommands(text: string): string {
  return text.replaceAll(/^([^\S\r\n]*):(?=:)/gm, '$1\\u003a').replaceAll('##[', '#\\u0023[');
}

export function caseAnnotations(command: string, cases: readonly JunitCase[]): readonly string[] {
  return cases.flatMap(({ place = {}, name, failure, error, skipped }) => {
    if (skipped !== undefined) return [workflowCommand('warning', place, name, skipped, workspace())];
    const text = failure?.text ?? error;
    const title = `synod ${command}: ${failure === undefined ? 'inconclusive' : 'failed'}`;
    return text === undefined ? [] : [workflowCommand('error', place, title, text, workspace())];
  });
}

/** Formats the cases as Markdown, failures first. The users' text is only in code blocks, where nothing is markup. */
function jobSummary(command: string, cases: readonly JunitCase[], maxBytes: number): string {
  const groups = {
    failed: cases.filter(({ failure }) => failure !== undefined),
    inconclusive: cases.filter(({ failure, error }) => failure === undefined && error !== undefined),
    skipped: cases.filter(({ skipped }) => skipped !== undefined),
    passed: cases.filter(({ failure, error, skipped }) => (failure ?? error ?? skipped) === undefined),
  };
  const counts = Object.entries(groups)
    .filter(([, group]) => group.length > 0)
    .map(([outcome, group]) => `${group.length} ${outcome}`);
  const blocks = [
    ...groups.failed.map((test) => codeBlock([caseText('failed', test)])),
    ...groups.inconclusive.map((test) => codeBlock([caseText('inconclusive', test)])),
    ...groups.skipped.map(({ skipped = '' }) => codeBlock([skipped])),
    ...passedBlocks(groups.passed),
  ];
  let summary = `\n### synod ${command}: ${counts.join(', ')}\n\n`;
  for (const [index, block] of blocks.entries()) {
    if (Buffer.byteLength(summary + block) > maxBytes)
      return `${summary}Not shown: ${counted(blocks.length - index, 'more section')}. See the step's log.\n`;
    summary += block;
  }
  return summary;
}

/** If the details of the cases that passed do not fit a block, their names may. */
function passedBlocks(cases: readonly JunitCase[]): readonly string[] {
  const texts = cases.map((test) => caseText('passed', test));
  const names =
    cases.length > 1 && texts.join('\n').length > maxCaseLength
      ? [codeBlock(cases.map(({ name }) => `passed: ${name}`))]
      : [];
  return cases.length === 0 ? [] : [...names, codeBlock(texts)];
}

function caseText(outcome: string, { name, failure, error, output }: JunitCase): string {
  return [`${outcome}: ${name}`, failure?.text, error, output].filter(Boolean).join('\n');
}

function codeBlock(parts: readonly string[]): string {
  const whole = parts.join('\n');
  const text =
    whole.length > maxCaseLength ? `${whole.slice(0, maxCaseLength)}\n… see the step's log` : whole;
  // Only a fence that is at least as long as the opening one closes the block.
  const longestRun = Math.max(2, ...Array.from(text.matchAll(/`+/g), ([run]) => run.length));
  const fence = '`'.repeat(longestRun + 1);
  return `${fence}text\n${text}\n${fence}\n\n`;
}

import { type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import {
  graphBytes,
  type ReplayReport,
  readExecution,
  replayCounterexample,
} from '@synod/conformance/internal';
import { type Colours, noColours } from '@synod/conformance/text';
import { escapeInvisible, shorten } from '@synod/conformance/text/internal';
import type { Project } from '@synod/models/internal';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours } from '../../terminal/display.js';
import { writeToStandardOutput } from '../../terminal/write-output.js';
import { openFromOptions } from '../open/specification.js';
import { publishResult, verdictCase } from '../reports/publish.js';
import type { DriveCommandOptions } from './command.js';
import { openImplementation } from './implementation.js';

/**
 * `synod drive --replay FILE -- COMMAND…`: finds out whether a program follows a counterexample of its specification.
 *
 * @throws InputError if the file is not a behaviour of the specification
 */
export async function replayCommand(
  openProject: () => Promise<Project>,
  command: readonly string[],
  file: string,
  options: DriveCommandOptions,
): Promise<Conclusion> {
  const trace = await readExecution({ chunks: graphBytes(file), file });
  const model = await openFromOptions(openProject, options);
  const implementation = await openImplementation(openProject, command, options);
  const replayed = await replayCounterexample(model, implementation.adapter, trace, options).finally(() =>
    implementation.close(),
  );
  const { conclusion } = replayed;
  const outcome = conclusion.verdict === 'inconclusive' ? 'inconclusive' : replayed.report.outcome;
  const report = { ...replayed.report, outcome, unchecked: conclusion.unchecked };
  for (const warning of report.warnings) console.error(`synod: warning: ${warning}`);
  const printable = escapeInvisible({ file, ...report });
  const text =
    options.json === true
      ? conclusionJson(conclusion, { replay: file, ...report })
      : replayText(conclusion, printable, colours(options.color));
  await writeToStandardOutput([`${text}\n`]);
  await publishResult('drive', conclusion, options, {
    cases: () => [
      verdictCase(file, conclusion, { text: replayText(conclusion, printable, noColours), place: { file } }),
    ],
  });
  return conclusion;
}

/** The number of steps shown up to the one at which the replay ended, and the maximum length of each. */
const [maxShownSteps, maxLabelLength] = [20, 200];

function replayText(
  { verdict, unchecked }: Conclusion,
  { file, against, outcome, violation, message, labels, steps }: ReplayReport & { readonly file: string },
  { red, green, yellow }: Colours,
): string {
  const colour = { violated: red, passed: green, inconclusive: yellow }[verdict];
  const end = Math.min(steps + 1, labels.length);
  const first = Math.max(0, end - maxShownSteps);
  const rows = labels.slice(first, end).map((label, i) => {
    const number = String(first + i + 1).padStart(String(end).length);
    return `  ${number}  ${first + i < steps ? '+' : 'x'} ${shorten(label, maxLabelLength)}`;
  });
  return [
    `${file} (${violation === undefined ? against : `${violation} of ${against}`}): ${colour(outcome)}`,
    `  ${message}.`,
    ...rows,
    ...uncheckedLines(unchecked.filter(({ reason }) => reason !== message)).map((line) => `  ${line}`),
  ].join('\n');
}

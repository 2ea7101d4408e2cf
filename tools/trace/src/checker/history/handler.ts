import { statSync } from 'node:fs';
import { Checklist, type Conclusion, settle, uncheckedLines } from '@synod/checklist/internal';
import { noColours } from '@synod/conformance/text';
import { drawSvg } from '@synod/linearizable';
import { formatError, InputError } from '@synod/tla';
import { readInputText } from '@synod/tla/node/internal';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours } from '../../terminal/display.js';
import type { JunitCase } from '../../terminal/junit-xml.js';
import { writeToFile } from '../../terminal/write-output.js';
import { publishResult, verdictCase } from '../reports/publish.js';
import { checkHistory, type HistoryOptions, type HistoryResult } from './check-file.js';
import { loadCustomModel } from './custom-model.js';
import { findConflicts, type Part, partOf } from './one-run.js';
import { type HistoryFile, nameOf } from './read-files.js';
import { formatResult, resultToJson, verdictName } from './report.js';
import { Suite } from './suite.js';

interface CheckedFile {
  readonly file: string;
  /** The fields of its JSON result. */
  readonly fields: object;
  /** Its result as plain text, and the line that this is about. */
  readonly text: string;
  readonly line?: number | undefined;
}

/** `synod history FILE...`: checks histories for linearizability. */
export async function historyCommand(files: readonly string[], options: HistoryOptions): Promise<Conclusion> {
  const { json = false, picture, color, together = false, separately = false } = options;
  if (together && separately)
    throw new InputError('options', '--together and --separately exclude each other');
  const runs = together ? [files] : files.map((file) => [file]);
  if (picture !== undefined && runs.length > 1)
    throw new InputError('options', '--picture requires exactly one history file, or --together');
  const customModel = await loadCustomModel(options.object);
  let checked: CheckedFile[] = [];
  const suite = new Suite();
  const parts: Part[] = [];
  let pictured: HistoryResult | undefined;
  for (const run of runs) {
    const sources = await Promise.all(run.map(keptIfStream));
    const result = await checkHistory(sources, customModel, options);
    if (result instanceof InputError && runs.length === 1) throw result;
    const name = nameOf(run);
    suite.add(name, result);
    checked.push(describe(name, result));
    if (result instanceof InputError) {
      console.error(`synod: ${formatError(result)}`);
      continue;
    }
    if (!json) console.log(formatResult(result, colours(color)));
    if (picture !== undefined) pictured = result;
    if (runs.length > 1 && !separately)
      parts.push(...sources.flatMap((source) => partOf(source, result) ?? []));
  }
  const { conflicts, hasUnjoined } = await findConflicts(parts, customModel, options);
  for (const conflict of conflicts) {
    const { reason } = conflict;
    const file = nameOf(conflict.files);
    const text = `${file}: inconclusive: ${reason}\n${describe(file, conflict.together).text}`;
    suite.add(file, new Error(reason));
    checked = [
      ...checked.filter((own) => !conflict.files.includes(own.file)),
      { file, fields: { reason }, text },
    ];
    if (!json) console.log(text);
  }
  const checklist = new Checklist();
  if (hasUnjoined) checklist.remark({ kind: 'comparison', name: 'the files as one run' }, 'unjoined-files');
  const results: object[] = [];
  const amended = checked.map((entry) => ({ ...entry, conclusion: suite.conclude(entry.file, options) }));
  for (const { file, conclusion, fields } of amended) {
    checklist.include(conclusion, file);
    results.push({ file, verdict: verdictName(conclusion), ...fields });
  }
  const overall = settle(checklist.conclude(), options);
  if (json) console.log(conclusionJson(overall, { verdict: verdictName(overall), histories: results }));
  else for (const line of remarkLines(overall)) console.log(line);
  await publishResult('history', overall, options, {
    cases: () => amended.map(junitCase),
    writeOthers: () => writePicture(pictured, picture),
  });
  return overall;
}

/** An undecided history has already been reported with its reason. */
function remarkLines({ unchecked }: Conclusion): readonly string[] {
  return uncheckedLines(
    unchecked.filter(({ waiver, status }) => waiver !== undefined || status === 'waived'),
  );
}

function junitCase({
  file,
  conclusion,
  text,
  line,
}: CheckedFile & { readonly conclusion: Conclusion }): JunitCase {
  return verdictCase(file, conclusion, {
    text: [text, ...remarkLines(conclusion)].join('\n'),
    place: { file, line },
  });
}

function describe(file: string, result: HistoryResult | InputError): CheckedFile {
  if (result instanceof InputError)
    return { file, fields: { reason: result.message }, text: formatError(result), line: result.place.line };
  const isInFile = result.verdict.type === 'not-linearizable' && result.file === file;
  const line = isInFile ? result.verdict.operation.line : undefined;
  return { file, fields: resultToJson(result), text: formatResult(result, noColours), line };
}

/** A joint reading needs the text again. */
async function keptIfStream(file: string): Promise<HistoryFile> {
  const stats = statSync(file, { throwIfNoEntry: false });
  const isStream = file === '-' || stats?.isFIFO() === true;
  return { file, text: isStream ? await readInputText(file) : undefined };
}

async function writePicture(result: HistoryResult | undefined, picture: string | undefined): Promise<void> {
  if (result === undefined || picture === undefined) return;
  const { verdict } = result;
  if (verdict.type === 'not-linearizable') await writeToFile(picture, [drawSvg(verdict)]);
  else console.error(`synod: ${picture} was not written: there is no counterexample to draw`);
}

import { Checklist, type Conclusion, settle, uncheckedLines } from '@synod/checklist/internal';
import { noColours } from '@synod/conformance/text';
import { drawSvg, type Model } from '@synod/linearizable';
import { formatError, InputError } from '@synod/tla';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours } from '../../terminal/display.js';
import type { JunitCase } from '../../terminal/junit-xml.js';
import { writeToFile } from '../../terminal/write-output.js';
import { publishResult, verdictCase } from '../reports/publish.js';
import { checkHistoryFile, type HistoryOptions, type HistoryResult } from './check-file.js';
import { loadCustomModel } from './custom-model.js';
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
  const { json = false, picture, color } = options;
  if (picture !== undefined && files.length > 1) {
    throw new InputError('options', '--picture requires exactly one history file');
  }
  const customModel = await loadCustomModel(options.object);
  const checked: CheckedFile[] = [];
  const suite = new Suite();
  let pictured: HistoryResult | undefined;
  for (const file of files) {
    const result =
      files.length === 1
        ? await checkHistoryFile(file, customModel, options)
        : await tryCheckFile(file, customModel, options);
    suite.add(file, result);
    if (result instanceof InputError) {
      console.error(`synod: ${formatError(result)}`);
      checked.push({
        file,
        fields: { reason: result.message },
        text: formatError(result),
        line: result.place.line,
      });
    } else {
      const line = result.verdict.type === 'not-linearizable' ? result.verdict.operation.line : undefined;
      checked.push({
        file,
        fields: resultToJson(result),
        text: formatResult(result, noColours),
        line,
      });
      if (!json) console.log(formatResult(result, colours(color)));
      if (picture !== undefined) pictured = result;
    }
  }
  const checklist = new Checklist();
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

/** Returns input errors instead of throwing them, so that the remaining files are still checked. */
async function tryCheckFile(
  file: string,
  customModel: Model | undefined,
  options: HistoryOptions,
): Promise<HistoryResult | InputError> {
  try {
    return await checkHistoryFile(file, customModel, options);
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

async function writePicture(result: HistoryResult | undefined, picture: string | undefined): Promise<void> {
  if (result === undefined || picture === undefined) return;
  const { verdict } = result;
  if (verdict.type === 'not-linearizable') await writeToFile(picture, [drawSvg(verdict)]);
  else console.error(`synod: ${picture} was not written: there is no counterexample to draw`);
}

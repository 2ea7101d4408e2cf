import { Checklist, type Conclusion, uncheckedLines } from '@synod/checklist/internal';
import { drawSvg, type Model } from '@synod/linearizable';
import { formatError, InputError } from '@synod/tla';
import { conclusionJson } from '../../terminal/conclusion.js';
import { colours } from '../../terminal/display.js';
import { writeToFile } from '../../terminal/write-output.js';
import { checkHistoryFile, type HistoryOptions, type HistoryResult } from './check-file.js';
import { concludeHistory } from './checklist.js';
import { loadCustomModel } from './custom-model.js';
import { formatResult, resultToJson, verdictName } from './report.js';
import { Suite } from './suite.js';

/** `synod history FILE...`: checks histories for linearizability. */
export async function historyCommand(files: readonly string[], options: HistoryOptions): Promise<Conclusion> {
  const { json = false, picture, color } = options;
  if (picture !== undefined && files.length > 1) {
    throw new InputError('options', '--picture requires exactly one history file');
  }
  const customModel = await loadCustomModel(options.object);
  const checked: { file: string; conclusion: Conclusion; fields: object }[] = [];
  const suite = new Suite();
  for (const file of files) {
    const result =
      files.length === 1
        ? await checkHistoryFile(file, customModel, options)
        : await tryCheckFile(file, customModel, options);
    const conclusion = concludeHistory(file, result, options);
    if (result instanceof InputError) {
      console.error(`synod: ${formatError(result)}`);
      checked.push({ file, conclusion, fields: { reason: result.message } });
    } else {
      checked.push({ file, conclusion, fields: resultToJson(result) });
      suite.add(result);
      if (!json) console.log(formatResult(result, colours(color)));
      if (picture !== undefined) await writePicture(result, picture);
    }
  }
  const checklist = new Checklist();
  const results: object[] = [];
  for (const { file, conclusion, fields } of suite.amend(checked, options)) {
    checklist.include(conclusion, file);
    results.push({ file, verdict: verdictName(conclusion), ...fields });
  }
  const overall = checklist.conclude();
  if (json) console.log(conclusionJson(overall, { verdict: verdictName(overall), histories: results }));
  // An undecided history has already been reported with its reason.
  else
    for (const line of uncheckedLines(
      overall.unchecked.filter(({ waiver, deniedWaiver }) => (waiver ?? deniedWaiver) !== undefined),
    ))
      console.log(line);
  return overall;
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

async function writePicture({ verdict }: HistoryResult, picture: string): Promise<void> {
  if (verdict.type === 'not-linearizable') await writeToFile(picture, [drawSvg(verdict)]);
  else console.error(`synod: ${picture} was not written: there is no counterexample to draw`);
}

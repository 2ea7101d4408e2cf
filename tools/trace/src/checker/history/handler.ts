import { drawSvg } from '@synod/linearizable';
import { describe, InputError } from '@synod/tla';
import { colours } from '../../terminal/display.js';
import { resultJson } from '../../terminal/json-frame.js';
import { writeToFile } from '../../terminal/write-output.js';
import { type HistoryOptions, type JudgedFile, judgeFile, type OwnModel, ownModel } from './check-file.js';
import { exitCodeOf, jsonOf, outOfOrder, reportOf, wordsOf } from './report.js';

/**
 * `synod history FILE...`: whether histories are linearizable.
 *
 * @returns the exit code: 1 if one is not, else 2 if one could not be judged, else 0
 */
export async function historyCommand(files: readonly string[], options: HistoryOptions): Promise<number> {
  const { json = false, picture, color } = options;
  if (picture !== undefined && files.length > 1) {
    throw new InputError('options', '--picture draws one history: name one file');
  }
  const own = await ownModel(options.model);
  const results: object[] = [];
  const codes = new Set<number>();
  for (const file of files) {
    const judged = files.length === 1 ? judgeFile(file, own, options) : judgeOne(file, own, options);
    const isUnreadable = judged instanceof InputError;
    codes.add(isUnreadable ? 2 : exitCodeOf(judged));
    if (isUnreadable) {
      console.error(`synod: ${describe(judged)}`);
      results.push({ file, verdict: wordsOf(2), reason: judged.message });
    } else {
      const misplaced = outOfOrder(judged.history.events);
      if (misplaced !== undefined) {
        const place = misplaced.line === undefined ? file : `${file}:${misplaced.line}`;
        console.error(
          `synod: ${place}: by its time, this came before what stands above it: if these are logs of many clients, sort them by time first`,
        );
      }
      results.push(jsonOf(judged));
      if (!json) console.log(reportOf(judged, colours(color)));
      if (picture !== undefined) await draw(judged, picture);
    }
  }
  const exitCode = codes.has(1) ? 1 : codes.has(2) ? 2 : 0;
  if (json) console.log(resultJson(exitCode, { verdict: wordsOf(exitCode), histories: results }));
  return exitCode;
}

/** One of many files: the others are judged too if it cannot be read. */
function judgeOne(file: string, own: OwnModel, options: HistoryOptions): JudgedFile | InputError {
  try {
    return judgeFile(file, own, options);
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

async function draw({ verdict }: JudgedFile, picture: string): Promise<void> {
  if (verdict.type === 'not-linearizable') await writeToFile(picture, [drawSvg(verdict)]);
  else console.error(`synod: ${picture} is not written: there is nothing wrong to draw`);
}

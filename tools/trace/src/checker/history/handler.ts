import { drawSvg } from '@synod/linearizable';
import { formatError, InputError } from '@synod/tla';
import { colours } from '../../terminal/display.js';
import { resultJson } from '../../terminal/json-result.js';
import { writeToFile } from '../../terminal/write-output.js';
import {
  type CustomModel,
  checkHistoryFile,
  type HistoryOptions,
  type HistoryResult,
  loadCustomModel,
} from './check-file.js';
import { exitCodeOf, findOutOfOrder, formatResult, resultToJson, verdictName } from './report.js';

/**
 * `synod history FILE...`: checks histories for linearizability.
 *
 * @returns the exit code: 1 if a history is not linearizable, else 2 if one is inconclusive or unreadable, else 0
 */
export async function historyCommand(files: readonly string[], options: HistoryOptions): Promise<number> {
  const { json = false, picture, color } = options;
  if (picture !== undefined && files.length > 1) {
    throw new InputError('options', '--picture requires exactly one history file');
  }
  const customModel = await loadCustomModel(options.object);
  const results: object[] = [];
  const exitCodes = new Set<number>();
  for (const file of files) {
    const result =
      files.length === 1
        ? checkHistoryFile(file, customModel, options)
        : tryCheckFile(file, customModel, options);
    const isUnreadable = result instanceof InputError;
    exitCodes.add(isUnreadable ? 2 : exitCodeOf(result));
    if (isUnreadable) {
      console.error(`synod: ${formatError(result)}`);
      results.push({ file, verdict: verdictName(2), reason: result.message });
    } else {
      const outOfOrder = findOutOfOrder(result.history.events);
      if (outOfOrder !== undefined) {
        const location = outOfOrder.line === undefined ? file : `${file}:${outOfOrder.line}`;
        console.error(
          `synod: ${location}: this operation's timestamps are earlier than those of preceding lines; if the file combines the logs of several clients, sort it by time first`,
        );
      }
      results.push(resultToJson(result));
      if (!json) console.log(formatResult(result, colours(color)));
      if (picture !== undefined) await writePicture(result, picture);
    }
  }
  const exitCode = exitCodes.has(1) ? 1 : exitCodes.has(2) ? 2 : 0;
  if (json) console.log(resultJson(exitCode, { verdict: verdictName(exitCode), histories: results }));
  return exitCode;
}

/** Returns input errors instead of throwing them, so that the remaining files are still checked. */
function tryCheckFile(
  file: string,
  customModel: CustomModel,
  options: HistoryOptions,
): HistoryResult | InputError {
  try {
    return checkHistoryFile(file, customModel, options);
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

async function writePicture({ verdict }: HistoryResult, picture: string): Promise<void> {
  if (verdict.type === 'not-linearizable') await writeToFile(picture, [drawSvg(verdict)]);
  else console.error(`synod: ${picture} was not written: there is no counterexample to draw`);
}

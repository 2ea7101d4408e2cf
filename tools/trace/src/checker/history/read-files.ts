import { HistoryError, type HistoryEvent, type HistoryText, readHistory } from '@synod/linearizable';
import { mergeHistories } from '@synod/linearizable/internal';
import { InputError } from '@synod/tla';
import { isStackOverflow } from '@synod/tla/internal';
import { readInputText } from '@synod/tla/node/internal';

export interface HistoryFile {
  readonly file: string;
  /** Set if the file cannot be read twice. */
  readonly text?: string | undefined;
}

interface FileHistory {
  readonly history: HistoryText;
  /** The file of the event with this index. */
  readonly fileOf: (event: number) => string;
  /** For merged files: the history in which equal timestamps imply no order. */
  readonly overlapping?: () => readonly HistoryEvent[];
}

/**
 * Reads one file, or merges those of one run.
 *
 * @throws InputError if a file cannot be read or is invalid
 */
export async function readFiles(
  files: readonly HistoryFile[],
  { independent }: { readonly independent?: boolean },
): Promise<FileHistory> {
  const parts: { readonly file: string; readonly text: string; readonly start: number }[] = [];
  const unusedFields: NonNullable<HistoryText['unusedFields']>[number][] = [];
  for (const { file, text = await readInputText(file) } of files) {
    const history = inFile(file, () => readHistory(text, { independent }));
    if (files.length === 1) return { history, fileOf: () => file };
    if (history.timeRange === undefined || history.unusedFields?.some(({ field }) => field === 'time')) {
      const message =
        'to be merged with other files, each event needs a "time" that never decreases in its process';
      throw new InputError('syntax', message, { file });
    }
    parts.push({ file, text, start: history.timeRange.start });
    unusedFields.push(...(history.unusedFields ?? []));
  }
  parts.sort((a, b) => a.start - b.start);
  const texts = parts.map(({ text }) => text);
  const { sources, overlapping, ...merged } = inFile(undefined, () => mergeHistories(texts, { independent }));
  return {
    history: { ...merged, unusedFields },
    overlapping,
    fileOf: (event) => parts[sources[event] ?? 0]?.file ?? '',
  };
}

/** What reports call the history in these files. */
export function nameOf(files: readonly string[]): string {
  return files.length > 5 ? `${files.slice(0, 3).join(', ')} and ${files.length - 3} more` : files.join(', ');
}

/** Gives an error about a history the place that the command reports. */
export function inFile<Result>(file: string | undefined, work: () => Result): Result {
  try {
    return work();
  } catch (error) {
    if (isStackOverflow(error))
      throw new InputError('syntax', 'values are nested too deeply', { file }, { cause: error });
    if (!(error instanceof HistoryError)) throw error;
    throw new InputError(error.code, error.message, { file, line: error.line }, { cause: error });
  }
}

import { readLogsIn } from '@synod/log';
import { readLedgerIn } from '@synod/runtime';
import { InputError } from '@synod/tla';
import { colours, terminalProgress } from '../../terminal/display.js';
import { doneJson, resultJson } from '../../terminal/json-result.js';
import { plainTable } from '../../terminal/table.js';
import { withUserErrors } from '../user-errors.js';
import type { LedgerOptions } from './command.js';
import { ledgerText, logJson, logText } from './text.js';
import { isFile, verify } from './verify.js';

/**
 * Runs `synod ledger`.
 *
 * @returns the exit code: 1 if `--crash-test` or `--verify` finds a problem, 2 if the printed ledger is corrupt
 * @throws InputError if there is no ledger
 */
export async function ledgerCommand(folder: string | undefined, options: LedgerOptions): Promise<number> {
  const { trial = false, everyValue = false, check: shouldVerify = false, json = false } = options;
  if ((folder === undefined) !== trial) {
    throw new InputError('options', 'specify either a data directory or --crash-test, but not both');
  }
  if (everyValue && !trial) throw new InputError('options', '--every-value requires --crash-test');
  if (folder === undefined) {
    if (shouldVerify)
      throw new InputError(
        'options',
        '--verify checks a data directory or a backup, and cannot be used with --crash-test',
      );
    return runCrashTest(options);
  }
  return withUserErrors(async () =>
    shouldVerify || (await isFile(folder)) ? verify(folder, json) : printRecords(folder, options),
  );
}

async function printRecords(folder: string, { json = false }: LedgerOptions): Promise<number> {
  const { logs, damage } = await readLogsIn(folder);
  if (damage[0] !== undefined) throw damage[0];
  const [log, ...earlier] = logs.toReversed();
  if (log !== undefined) {
    const earlierField = earlier.length === 0 ? {} : { earlier: earlier.map(logJson) };
    console.log(
      json
        ? doneJson({ ...logJson(log), ...earlierField })
        : logs.map((each) => logText(folder, each)).join('\n\n'),
    );
    return 0;
  }
  const ledger = await readLedgerIn(folder);
  const { file, length, reading } = ledger;
  // A ledger is renamed into place only after its header is durable, so a crash cannot explain a missing header.
  const isIntact = reading.rest !== 'damaged' && reading.head !== undefined;
  const fields = { file, length, ...reading };
  console.log(
    json
      ? isIntact
        ? doneJson(fields)
        : resultJson(2, { verdict: 'damaged', ...fields })
      : ledgerText(ledger),
  );
  if (isIntact) return 0;
  const reason = reading.reason ?? 'the header is incomplete';
  console.error(`synod: ${file} is corrupt at byte ${reading.at}: ${reason}. The node will refuse to start.`);
  return 2;
}

async function runCrashTest({ json = false, everyValue = false, color }: LedgerOptions): Promise<number> {
  const { storageText, tryStorage } = await import('@synod/trials');
  const progress = terminalProgress();
  const trials = await tryStorage({ everyValue, progress });
  progress.done();
  const exitCode = trials.some(({ wrong }) => wrong > 0) ? 1 : 0;
  const paint = colours(color);
  const text = (): string => storageText(trials, (heads, rows) => plainTable(heads, rows, paint), paint.red);
  console.log(json ? resultJson(exitCode, { trials }) : text());
  return exitCode;
}
